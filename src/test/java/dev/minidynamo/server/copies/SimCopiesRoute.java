package dev.minidynamo.server.copies;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Key;

import java.util.function.Consumer;

/** What {@code POST /copies} answers, for a simulated node. */
public final class SimCopiesRoute {
    private final LocalCopiesReader reader;

    public SimCopiesRoute(Node node) {
        this.reader = new LocalCopiesReader(node);
    }

    public void report(LocalCopiesReport.Query query, Consumer<LocalCopiesReport> done) {
        reader.report(query.keys().stream().map(Key::of).toList(), done);
    }
}
