package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.recording.ClusterRecorder;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNetwork.Links;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Carries out {@link VisitorAction}s on a cluster, each at its time. */
final class VisitorActionRunner {

    private static final long FOR_EVER = 100_000_000;
    private static final long NEW_DISK_MILLIS = 400;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long SLOW_MILLIS = 100;
    private static final Set<String> REQUESTS = Set.of("put", "get", "delete");

    private final SimCluster cluster;
    private final ClusterRecorder recorder;
    private final VisitorChanges overrides;

    VisitorActionRunner(SimCluster cluster, ClusterRecorder recorder, VisitorChanges overrides) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.overrides = overrides;
    }

    /** Returns the keys that the page shows: the given ones, and those in the acts. */
    static List<Key> keys(List<Key> first, List<VisitorAction> interventions) {
        List<Key> keys = new ArrayList<>(first);
        for (VisitorAction intervention : interventions) {
            String verb = intervention.word(0);
            if (verb.equals("key") || REQUESTS.contains(verb)) {
                Key key = Key.utf8(intervention.word(verb.equals("key") ? 1 : 2));
                if (!keys.contains(key)) {
                    keys.add(key);
                }
            }
        }
        return keys;
    }

    /** Schedules all acts. Each one runs after all other tasks of the same microsecond. */
    void plan() {
        long began = cluster.loop.nowNanos();
        for (VisitorAction intervention : overrides.interventions()) {
            cluster.loop.at(began + intervention.micros() * 1_000 + 999, deed(intervention));
        }
    }

    private Runnable deed(VisitorAction intervention) {
        return switch (intervention.word(0)) {
            case "kill" -> to(intervention, "is killed", n -> n.endFor(SimNode.End.KILL, FOR_EVER));
            case "start" -> to(intervention, "is restarted", SimNode::boot);
            case "pause" -> to(intervention, "is paused", node -> node.pause(FOR_EVER));
            case "resume" -> to(intervention, "is resumed", SimNode::resume);
            case "wipe" -> to(intervention, "gets a new, empty disk", VisitorActionRunner::wipe);
            case "ahead" ->
                    to(intervention, "has a wrong clock", node -> node.clock.jump(HOUR_MILLIS));
            case "behind" -> to(intervention, "has a wrong clock", node -> node.clock.jump(-1_000));
            case "correct" ->
                    to(intervention, "gets the correct time", node -> node.clock.correct());
            case "leave" -> leave(intervention);
            case "join" -> this::join;
            case "cut" -> between(intervention, "is cut", (a, b) -> links().cut(a, b, 1));
            case "slow" ->
                    between(intervention, "is slow", (a, b) -> links().slow(a, b, SLOW_MILLIS));
            case "mend" -> between(intervention, "is healed", (a, b) -> links().mend(a, b));
            case "put", "get", "delete" -> request(intervention);
            case "key" -> () -> {};
            default -> throw intervention.wrong("there is no such change");
        };
    }

    private Runnable to(VisitorAction intervention, String what, Consumer<SimNode> deed) {
        SimNode node = node(intervention, 1);
        return () -> {
            recorder.tell(node.id + " " + what);
            deed.accept(node);
        };
    }

    private static void wipe(SimNode node) {
        node.endFor(SimNode.End.KILL, NEW_DISK_MILLIS);
        node.disk().lose();
    }

    private Runnable between(
            VisitorAction intervention, String what, BiConsumer<Integer, Integer> deed) {
        SimNode a = node(intervention, 1);
        SimNode b = node(intervention, 2);
        return () -> {
            recorder.tell("the link between " + a.id + " and " + b.id + " " + what);
            deed.accept(a.index, b.index);
            deed.accept(b.index, a.index);
        };
    }

    private Links links() {
        return cluster.network.links();
    }

    private SimNode node(VisitorAction intervention, int place) {
        return cluster.nodes.stream()
                .filter(node -> node.id.value().equals(intervention.word(place)))
                .findFirst()
                .orElseThrow(
                        () -> intervention.wrong("there is no node " + intervention.word(place)));
    }

    private Runnable leave(VisitorAction intervention) {
        return to(
                intervention,
                "is asked to leave the ring",
                node -> {
                    if (cluster.members().size() > cluster.spec.n()) {
                        cluster.operator.wishOther(node);
                    } else {
                        recorder.tell("it cannot leave, because N copies need N nodes");
                    }
                });
    }

    private void join() {
        for (SimNode node : cluster.nodes) {
            if (node.last() == null && !node.isNamed()) {
                recorder.tell(node.id + " asks to join the ring");
                cluster.operator.wishOther(node);
                return;
            }
        }
        recorder.tell("there is no other node to join");
    }

    private Runnable request(VisitorAction intervention) {
        SimNode node = node(intervention, 1);
        LessonClient client = new LessonClient(cluster, recorder, Key.utf8(intervention.word(2)));
        boolean puts = intervention.word(0).equals("put");
        String value = puts ? intervention.word(3) : "";
        boolean strict =
                intervention.words().getLast().equals("strict")
                        && intervention.words().size() > (puts ? 4 : 3);
        QuorumMode mode = overrides.mode(strict, !intervention.word(0).equals("get"));
        return () -> {
            switch (intervention.word(0)) {
                case "put" -> client.put(node, value, mode, _ -> {});
                case "delete" -> client.delete(node, mode, _ -> {});
                default -> client.get(node, mode, _ -> {});
            }
        };
    }
}
