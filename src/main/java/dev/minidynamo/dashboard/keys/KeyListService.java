package dev.minidynamo.dashboard.keys;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Server;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.keys.KeyListCache.Count;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.index.KeyFolderPage;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.springframework.stereotype.Service;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Makes the list of the page Keys from what each node counts of its own copies. */
@Service
public class KeyListService {

    /** The number of rows on a page of the list, which fill about one screen. */
    static final int ROWS_PER_PAGE = 25;

    /**
     * How long a node may take to count. It is long enough to count the largest index, but short
     * enough that a node which has just started to hang does not block the list for long.
     */
    private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(5);

    private static final String NOT_COUNTED =
            "Too few nodes could count their keys, so the list has no folders.";

    /** What the nodes have answered to one query. */
    private static final class Answers {
        final Map<String, KeyFolderPage> pages = new ConcurrentHashMap<>();
        final Map<String, NodeReport> afterwards = new ConcurrentHashMap<>();
        final Set<String> refusing = ConcurrentHashMap.newKeySet();

        /** Whether some node has failed to count, but may succeed if it is asked again. */
        volatile boolean failed;
    }

    private final ClusterPoller poller;
    private final NodeClient http;
    private final KeysService keys;
    private final KeyListCache cache = new KeyListCache(System::nanoTime);

    KeyListService(ClusterPoller poller, NodeClient http, KeysService keys) {
        this.poller = poller;
        this.http = http;
        this.keys = keys;
    }

    /** Counts a page now; throws a {@link KeysException} if no node answers. */
    public KeyListing list(KeysAddress address) {
        return count(address, poller.snapshot()).listing();
    }

    /** Like {@link #count}, but returns the last count unless a new one is due. */
    public Count sharedCount(KeysAddress address, ClusterSnapshot snapshot) {
        Count last = cache.reuse(address.folderQuery(), KeyListCache.State.of(snapshot));
        return last == null ? count(address, snapshot) : last;
    }

    /** Like {@link #list}, with the time of the count. */
    public Count count(KeysAddress address, ClusterSnapshot snapshot) {
        KeyFolderQuery query = address.folderQuery();
        try {
            Count count = count(query, address.cursor(), snapshot);
            cache.put(query, count);
            return count;
        } catch (RuntimeException e) {
            cache.remove(query);
            throw e;
        }
    }

    private Count count(KeyFolderQuery query, String cursor, ClusterSnapshot snapshot) {
        long atMillis = System.currentTimeMillis();
        long sinceMillis = CountContext.sinceMillis(snapshot);
        Answers answers = new Answers();
        AllNodes.forEach(
                snapshot.running().map(NodeSnapshot::server).toList(),
                node -> ask(node, query, sinceMillis, answers));
        Set<String> counted = answers.pages.keySet();
        boolean quorum = hasEveryWrite(snapshot, counted);
        KeyListing listing;
        if (counted.isEmpty() || (!quorum && !answers.refusing.isEmpty())) {
            listing = keys.list(query, cursor, NOT_COUNTED);
        } else {

            String caveat = quorum ? "" : KeysService.BELOW_QUORUM;
            listing =
                    KeyListing.of(
                            query,
                            answers.pages,
                            quorum && !mayAllLackAHint(snapshot, counted),
                            CountContext.of(snapshot, answers.afterwards),
                            caveat);
        }
        return new Count(
                listing.withValues(keys.compare(listing.keys(), snapshot)),
                atMillis,
                KeyListCache.State.of(snapshot),
                answers.failed || listing.hasPending());
    }

    private void ask(Server node, KeyFolderQuery query, long sinceMillis, Answers answers) {
        NodeApi api = http.at(node, COUNT_TIMEOUT);
        switch (api.folders(query, sinceMillis)) {
            case NodeResult.Answered<KeyFolderPage> page -> {
                answers.pages.put(node.name(), page.value());
                NodeReport report = api.status().orNull();
                if (report != null) {
                    answers.afterwards.put(node.name(), report);
                }
            }
            case NodeResult.Refused<?> refused when !refused.answer().http().isUnavailable() ->
                    answers.refusing.add(node.name());
            default -> answers.failed = true;
        }
    }

    /**
     * Whether all of these {@code nodes} that own some key may lack the same write of this key.
     * This is possible if each of these owners has hints waiting for it.
     */
    private static boolean mayAllLackAHint(ClusterSnapshot snapshot, Set<String> nodes) {
        return snapshot.ring().preferenceLists().stream()
                .anyMatch(list ->
                        list.owners().stream()
                                .map(NodeId::value)
                                .filter(nodes::contains)
                                .allMatch(owner -> snapshot.hintsFor(owner) > 0));
    }

    /**
     * Whether these nodes together have every write that W owners have acknowledged. This holds if,
     * for every key, fewer than W of its owners are missing from {@code nodes}.
     */
    private static boolean hasEveryWrite(ClusterSnapshot snapshot, Set<String> nodes) {
        return snapshot.ring().preferenceLists().stream()
                .allMatch(list ->
                        list.owners().stream().filter(id -> !nodes.contains(id.value())).count()
                                < snapshot.config().w());
    }
}
