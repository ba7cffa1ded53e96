package dev.minidynamo.server.copies;

import dev.minidynamo.api.HintPage;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.index.KeyFolderPage;
import dev.minidynamo.store.storage.index.KeyFolderQuery;
import dev.minidynamo.web.ProblemException;

import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * {@code /copies}: what this node has on its own disk. The answers contain keys and the beginnings
 * of values, so they are protected as keys are.
 */
@RestController
public final class LocalCopiesController {

    /** The maximum number of concurrent reads, so that reads do not pile up if the disk hangs. */
    static final int MAX_READS = 8;

    /**
     * The highest valid cursor of a page of hints. A cursor is the number of a leaf of the index.
     */
    private static final int MAX_CURSOR = 0xffff;

    private final EventLoopCaller loopCaller;
    private final Node node;
    private final LocalCopiesReader reader;
    private final Semaphore readPermits = new Semaphore(MAX_READS);

    LocalCopiesController(EventLoopCaller loopCaller, Node node) {
        this.loopCaller = loopCaller;
        this.node = node;
        this.reader = loopCaller.call(() -> new LocalCopiesReader(node));
    }

    /** Changes nothing. The method is POST because several long keys do not fit into a URL. */
    @PostMapping("/copies")
    ResponseEntity<String> copies(@RequestBody LocalCopiesReport.Query query) {
        List<Key> keys = keys(query);
        return this.<LocalCopiesReport>read(done -> reader.report(keys, done));
    }

    private static List<Key> keys(LocalCopiesReport.Query query) {
        var keys = query.keys();
        if (keys == null || keys.size() > LocalCopiesReport.Query.MAX_KEYS) {
            throw ProblemException.badRequest(
                    "keys must be a list of at most %d keys in Base64"
                            .formatted(LocalCopiesReport.Query.MAX_KEYS));
        }
        try {
            return keys.stream()
                    .map(bytes -> Key.of(Objects.requireNonNullElse(bytes, new byte[0])))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    @GetMapping("/copies/hints")
    ResponseEntity<String> hints(
            @RequestParam String target, @RequestParam(defaultValue = "0") int cursor) {
        if (cursor < 0 || cursor > MAX_CURSOR) {
            throw ProblemException.badRequest("cursor must be the cursor of the page before");
        }
        NodeId id = node(target);
        return this.<HintPage>read(done -> reader.hints(id, cursor, done));
    }

    /**
     * Returns a page of the folders and keys below a prefix, and changes nothing. The method is
     * POST because the query can contain a long prefix twice, as the prefix and in the name of the
     * last row, which would not fit into a URL.
     */
    @PostMapping("/copies/folders")
    ResponseEntity<String> folders(
            @RequestBody KeyFolderQuery query, @RequestParam(defaultValue = "0") long since) {
        return this.<KeyFolderPage>read(done ->
                node.store()
                        .queries()
                        .countFolders(
                                node.ring(),
                                query,
                                node.failureDetector().clusterMillis(),
                                since,
                                done));
    }

    private static NodeId node(String name) {
        try {
            return new NodeId(name);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("target must be the id of a node");
        }
    }

    private <T> ResponseEntity<String> read(Consumer<Consumer<T>> read) {
        if (!readPermits.tryAcquire()) {
            throw new ProblemException(503, "too many reads of copies wait for the disk");
        }
        T result =
                loopCaller.<T>await(done -> {
                    try {
                        read.accept(found -> {
                            readPermits.release();
                            done.accept(found);
                        });
                    } catch (RuntimeException bug) {
                        readPermits.release();
                        throw bug;
                    }
                });
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .body(JsonMapping.MAPPER.writeValueAsString(result));
    }
}
