package dev.minidynamo.simulation.mutants;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.coordinator.BatchLine;
import dev.minidynamo.store.coordinator.BatchListener;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.generator.BulkPlanGenerator;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Bugs of lists and batches. */
final class ListMutants {

    private ListMutants() {}

    static void addTo(List<Mutant> all) {
        add(all, "a node that fills a page says that no keys follow", pages(ListMutants::last));
        add(all, "a node lists its tombstones", MutantSeams.replica(ListMutants::listTombstones));
        add(
                all,
                "a list takes the first answer for a quorum",
                MutantSeams.coordinatedBy(ListingWithoutQuorum::new));
        add(
                all,
                "one copy decides about a key on which the owners of a list differ",
                MutantSeams.coordinatedBy(ConfirmingWithoutQuorum::new));
        add(
                all,
                "a batch runs the lines of a key side by side",
                MutantSeams.coordinatedBy(RunningAllLinesAtOnce::new));
    }

    private static void add(List<Mutant> all, String name, SimNodeFactory nodes) {
        all.add(new Mutant(name, nodes, plan -> plan.seed() >= BulkPlanGenerator.FIRST_SEED));
    }

    private static SimNodeFactory pages(UnaryOperator<Reply.Page> change) {
        return MutantSeams.replica((parts, from, request, onReply) ->
                parts.real()
                        .handle(
                                from,
                                request,
                                reply ->
                                        onReply.accept(
                                                reply instanceof Reply.Page page
                                                        ? change.apply(page)
                                                        : reply)));
    }

    private static Reply.Page last(Reply.Page page) {
        return new Reply.Page(page.entries(), false);
    }

    private static void listTombstones(
            MutantSeams.Parts parts, NodeId from, Request request, Consumer<Reply> onReply) {
        if (!(request instanceof Request.Scan scan)) {
            parts.real().handle(from, request, onReply);
            return;
        }
        List<Reply.PageEntry> entries =
                IntStream.range(0, 1_000)
                        .mapToObj(SimClusterSpec::key)
                        .filter(key -> key.startsWith(scan.prefix()))
                        .filter(key -> scan.after() == null || scan.after().compareTo(key) < 0)
                        .sorted()
                        .map(parts.store()::entry)
                        .filter(Objects::nonNull)
                        .map(entry ->
                                entry.entry(
                                        entry.tombstone()
                                                ? Long.MAX_VALUE
                                                : entry.deadSinceMillis()))
                        .toList();
        parts.real()
                .handle(
                        from,
                        request,
                        reply ->
                                onReply.accept(
                                        reply instanceof Reply.Page
                                                ? new Reply.Page(entries, false)
                                                : reply));
    }

    private static OperationOptions oneAnswer(OperationOptions options) {
        return new OperationOptions(1, QuorumMode.SLOPPY, options.timeoutMillis());
    }

    private static final class ListingWithoutQuorum extends ForwardingCoordinator {

        ListingWithoutQuorum(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public void list(
                Request.Scan page,
                boolean withValues,
                OperationOptions options,
                Consumer<ListOutcome> done) {
            real.list(page, withValues, oneAnswer(options), done);
        }
    }

    private static final class ConfirmingWithoutQuorum extends ForwardingCoordinator {

        ConfirmingWithoutQuorum(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        /** In a plan, only the reads of a list repair nothing. */
        @Override
        public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
            real.get(key, options.repairs() ? options : oneAnswer(options), done);
        }
    }

    private static final class RunningAllLinesAtOnce extends ForwardingCoordinator {

        RunningAllLinesAtOnce(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public void batch(List<BatchLine> lines, BatchListener listener) {
            Runnable ended = Scheduler.countdown(lines.size(), listener::onEnd);
            for (int i = 0; i < lines.size(); i++) {
                real.batch(List.of(lines.get(i)), asLine(i, listener, ended));
            }
        }

        private static BatchListener asLine(int index, BatchListener listener, Runnable ended) {
            return new BatchListener() {
                @Override
                public void onWritten(int first, WriteOutcome outcome) {
                    listener.onWritten(index, outcome);
                }

                @Override
                public void onRead(int first, ReadOutcome outcome) {
                    listener.onRead(index, outcome);
                }

                @Override
                public void onSkipped(int first, Skip reason) {
                    listener.onSkipped(index, reason);
                }

                @Override
                public void onEnd() {
                    ended.run();
                }
            };
        }
    }
}
