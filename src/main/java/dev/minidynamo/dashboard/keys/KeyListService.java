package dev.minidynamo.dashboard.keys;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.storage.KeyFolderPage;
import dev.minidynamo.store.storage.KeyFolderQuery;

import org.springframework.stereotype.Service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Makes the list of the page Keys from what each node counts of its own copies. */
@Service
public class KeyListService {

    /** About one screen. */
    static final int ROWS_PER_PAGE = 25;

    /** Enough for the largest index, and short enough to do without a node that has just hung. */
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(5);

    /** The time for reading the keys of a page on which the nodes disagree. */
    private static final Duration CHECK_TIME = Duration.ofSeconds(1);

    private static final String NOT_COUNTED =
            "Too few nodes can count their keys, perhaps because they have an older version, so the"
                    + " list has no folders.";

    private final ClusterPoller poller;
    private final NodeClient http;
    private final KeysService keys;

    KeyListService(ClusterPoller poller, NodeClient http, KeysService keys) {
        this.poller = poller;
        this.http = http;
        this.keys = keys;
    }

    /** Returns a page; throws a {@link KeysException} if no node answers. */
    public KeyListing list(KeysAddress address) {
        KeyFolderQuery query =
                new KeyFolderQuery(
                        new String(address.prefix().bytes(), StandardCharsets.ISO_8859_1),
                        new String(address.pattern().bytes(), StandardCharsets.ISO_8859_1),
                        KeyListing.nameOf(address.cursor()),
                        ROWS_PER_PAGE + 1);
        ClusterSnapshot snapshot = poller.snapshot();
        Map<String, KeyFolderPage> pages = new ConcurrentHashMap<>();
        Set<String> refusing = ConcurrentHashMap.newKeySet();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            snapshot.running()
                    .forEach(node -> threads.execute(() -> ask(node, query, pages, refusing)));
        }
        boolean quorum = hasEveryWrite(snapshot, pages.keySet());
        if (pages.isEmpty() || (!quorum && !refusing.isEmpty())) {
            return keys.list(query, address.cursor(), NOT_COUNTED);
        }
        // Hints can have writes that all of these nodes lack.
        boolean noHints = pages.keySet().stream().allMatch(node -> snapshot.hintsFor(node) == 0);
        KeyListing listing =
                KeyListing.of(
                        query, pages, quorum && noHints, quorum ? "" : KeysService.BELOW_QUORUM);
        long deadline = System.nanoTime() + CHECK_TIME.toNanos();
        return listing.without(row -> quorum && System.nanoTime() < deadline && isDeleted(row));
    }

    private void ask(
            NodeSnapshot node,
            KeyFolderQuery query,
            Map<String, KeyFolderPage> pages,
            Set<String> refusing) {
        Body body = Body.of("application/json", JsonMapping.MAPPER.writeValueAsString(query));
        try {
            Response answer =
                    http.send(
                            "POST", node.view().address(), "/copies/folders", body, COUNT_TIMEOUT);
            KeyFolderPage page = answer.ok() ? answer.as(KeyFolderPage.class) : null;
            if (page == null) {
                refusing.add(node.id());
            } else {
                pages.put(node.id(), page);
            }
        } catch (IOException noAnswer) {
            // The page shows that this node has not counted.
        }
    }

    /** Whether these nodes include, for every key, one of any W of its owners. */
    private static boolean hasEveryWrite(ClusterSnapshot snapshot, Set<String> nodes) {
        return snapshot.ring().preferenceLists().stream()
                .allMatch(list ->
                        list.owners().stream().filter(id -> !nodes.contains(id.value())).count()
                                < snapshot.config().w());
    }

    /** A node that has missed a delete still counts the key, so the key is read. */
    private boolean isDeleted(KeyListing.Row row) {
        boolean disputed =
                !row.folder()
                        && row.count().shares().values().stream()
                                .anyMatch(share -> share.keys() != share.owned());
        try {
            if (!disputed) {
                return false;
            }
            StoredKey read = keys.read(row.key());
            return read.values().isEmpty() && keys.unreadWrite(read) == null;
        } catch (KeysException e) {
            return false;
        }
    }
}
