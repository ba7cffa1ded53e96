package dev.minidynamo.server.inspect;

import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.kv.ExplainResponseBuilder;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.springframework.stereotype.Component;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Asks the nodes what they hold of some keys. The requests go to the replicas directly, so no copy
 * is repaired. The methods block, and must not be called on the event loop.
 */
@Component
public class KeyInspector {

    /**
     * How long to wait for the replicas; the same as the default timeout of a read. A replica that
     * takes longer is shown as unreachable.
     */
    private static final long TIMEOUT_MILLIS = 2_000;

    /**
     * A larger value is not read; only its version and size are shown. A cart is read whatever its
     * size, because the versions of its values have to be compared.
     */
    private static final int MAX_READ_BYTES = 64 << 10;

    private final EventLoopCaller loopCaller;
    private final Node node;

    KeyInspector(EventLoopCaller loopCaller, Node node) {
        this.loopCaller = loopCaller;
        this.node = node;
    }

    /** Returns what every member holds of a key. */
    public KeyReplicasReport report(Key key) {
        KeyInspection inspection = inspect(List.of(key), node.ring().nodes()).getFirst();
        return new KeyReplicasReport(
                ExplainResponseBuilder.placement(node.ring(), key),
                inspection.replicas(),
                inspection.copies());
    }

    /** Asks some nodes about all the keys at the same time. The list must not be empty. */
    List<KeyInspection> inspect(List<Key> keys, List<NodeId> nodes) {
        return loopCaller.await(done -> {
            List<KeyInspection> all = new ArrayList<>();
            Runnable onInspected = Scheduler.countdown(keys.size(), () -> done.accept(all));
            for (Key key : keys) {
                inspect(
                        key,
                        nodes,
                        inspection -> {
                            all.add(inspection);
                            onInspected.run();
                        });
            }
        });
    }

    private void inspect(Key key, List<NodeId> nodes, Consumer<KeyInspection> done) {
        ask(nodes, new Request.Inspect(key), entries -> readCells(key, entries, done));
    }

    private void readCells(Key key, Map<NodeId, Reply> entries, Consumer<KeyInspection> done) {
        boolean cart = node.ring().keepsSiblings(key);
        Map<NodeId, Reply> cells = new TreeMap<>();
        Map<NodeId, Reply> withHints = new TreeMap<>();
        Runnable onRead =
                Scheduler.countdown(
                        2,
                        () ->
                                done.accept(
                                        new KeyInspection(
                                                key,
                                                node.ring().owners(key),
                                                cart,
                                                node.failureDetector().clusterMillis(),
                                                entries,
                                                cells,
                                                withHints)));
        ask(
                nodesWhere(entries, held -> shouldRead(held, cart)),
                new Request.Read(key, /* known= */ null, /* sloppy= */ false),
                cells::putAll,
                onRead);
        ask(
                nodesWhere(entries, held -> hasUnreadHint(held, cart)),
                new Request.Read(key, /* known= */ null, /* sloppy= */ true),
                withHints::putAll,
                onRead);
    }

    private static boolean shouldRead(Reply.Inspected held, boolean cart) {
        Reply.PageEntry own = held.own();
        return own != null && (cart || (!held.tombstone() && own.valueBytes() <= MAX_READ_BYTES));
    }

    /** Whether a node keeps a hint with another value than its own copy. */
    private static boolean hasUnreadHint(Reply.Inspected held, boolean cart) {
        Reply.PageEntry own = held.own();
        return held.hints().stream()
                .anyMatch(hint -> cart || own == null || hint.version().isNewerThan(own.version()));
    }

    private static List<NodeId> nodesWhere(
            Map<NodeId, Reply> entries, Predicate<Reply.Inspected> test) {
        return entries.keySet().stream()
                .filter(id -> entries.get(id) instanceof Reply.Inspected held && test.test(held))
                .toList();
    }

    private void ask(
            List<NodeId> nodes, Request request, Consumer<Map<NodeId, Reply>> keep, Runnable then) {
        ask(nodes, request, keep.andThen(_ -> then.run()));
    }

    private void ask(List<NodeId> nodes, Request request, Consumer<Map<NodeId, Reply>> done) {
        if (nodes.isEmpty()) {
            done.accept(Map.of());
        } else {
            node.coordinator().askAll(nodes, request, TIMEOUT_MILLIS, done);
        }
    }
}
