package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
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

    /**
     * The duration of a fault that does not end by itself, in milliseconds. It is longer than any
     * run.
     */
    private static final long FOR_EVER = 100_000_000;

    /**
     * How long a node is down while it gets an empty disk. The time is short, so that the run shows
     * the loss of data rather than an outage.
     */
    private static final long NEW_DISK_MILLIS = 400;

    private static final long HOUR_MILLIS = 3_600_000;

    /** The delay of a slow link. It is clearly visible, but too short for a request to time out. */
    private static final long SLOW_MILLIS = 100;

    private static final Set<String> REQUESTS = Set.of("put", "get", "delete");

    private final SimCluster cluster;
    private final SimClusterRecorder recorder;
    private final LessonRunOverrides overrides;

    VisitorActionRunner(
            SimCluster cluster, SimClusterRecorder recorder, LessonRunOverrides overrides) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.overrides = overrides;
    }

    /** Returns the keys that the page shows: the given keys, and the keys that the actions use. */
    static List<Key> keys(List<Key> first, List<VisitorAction> actions) {
        List<Key> keys = new ArrayList<>(first);
        for (VisitorAction visitorAction : actions) {
            String verb = visitorAction.word(0);
            if (verb.equals("key") || REQUESTS.contains(verb)) {
                Key key = Key.utf8(visitorAction.word(verb.equals("key") ? 1 : 2));
                if (!keys.contains(key)) {
                    keys.add(key);
                }
            }
        }
        return keys;
    }

    /** Schedules all actions. Each one runs after all other tasks of the same microsecond. */
    void plan() {
        long began = cluster.loop.nowNanos();
        for (VisitorAction visitorAction : overrides.actions()) {
            cluster.loop.at(began + visitorAction.micros() * 1_000 + 999, taskOf(visitorAction));
        }
    }

    private Runnable taskOf(VisitorAction visitorAction) {
        return switch (visitorAction.word(0)) {
            case "kill" ->
                    to(visitorAction, "is killed", n -> n.endFor(SimNode.End.KILL, FOR_EVER));
            case "start" -> to(visitorAction, "is restarted", SimNode::boot);
            case "pause" -> to(visitorAction, "is paused", node -> node.pause(FOR_EVER));
            case "resume" -> to(visitorAction, "is resumed", SimNode::resume);
            case "wipe" -> to(visitorAction, "gets a new, empty disk", VisitorActionRunner::wipe);
            case "ahead" ->
                    to(visitorAction, "has a wrong clock", node -> node.clock.jump(HOUR_MILLIS));
            case "behind" ->
                    to(visitorAction, "has a wrong clock", node -> node.clock.jump(-1_000));
            case "correct" ->
                    to(visitorAction, "gets the correct time", node -> node.clock.correct());
            case "leave" -> leave(visitorAction);
            case "join" -> this::join;
            case "cut" -> between(visitorAction, "is cut", (a, b) -> links().cut(a, b, 1));
            case "slow" ->
                    between(visitorAction, "is slow", (a, b) -> links().slow(a, b, SLOW_MILLIS));
            case "mend" -> between(visitorAction, "is healed", (a, b) -> links().reconnect(a, b));
            case "put", "get", "delete" -> request(visitorAction);
            case "key" -> () -> {};
            default -> throw visitorAction.invalid("there is no such change");
        };
    }

    private Runnable to(VisitorAction visitorAction, String what, Consumer<SimNode> effect) {
        SimNode node = node(visitorAction, 1);
        return () -> {
            recorder.addSentence(node.id + " " + what);
            effect.accept(node);
        };
    }

    private static void wipe(SimNode node) {
        node.endFor(SimNode.End.KILL, NEW_DISK_MILLIS);
        node.disk().lose();
    }

    private Runnable between(
            VisitorAction visitorAction, String what, BiConsumer<Integer, Integer> effect) {
        SimNode a = node(visitorAction, 1);
        SimNode b = node(visitorAction, 2);
        return () -> {
            recorder.addSentence("the link between " + a.id + " and " + b.id + " " + what);
            effect.accept(a.index, b.index);
            effect.accept(b.index, a.index);
        };
    }

    private Links links() {
        return cluster.network.links();
    }

    private SimNode node(VisitorAction visitorAction, int place) {
        return cluster.nodes.stream()
                .filter(node -> node.id.value().equals(visitorAction.word(place)))
                .findFirst()
                .orElseThrow(() ->
                        visitorAction.invalid("there is no node " + visitorAction.word(place)));
    }

    private Runnable leave(VisitorAction visitorAction) {
        return to(
                visitorAction,
                "is asked to leave the ring",
                node -> {
                    if (cluster.members().size() > cluster.spec.n()) {
                        cluster.operator.toggleDesiredMember(node);
                    } else {
                        recorder.addSentence("it cannot leave, because N copies need N nodes");
                    }
                });
    }

    private void join() {
        for (SimNode node : cluster.nodes) {
            if (node.last() == null && !node.isNamed()) {
                recorder.addSentence(node.id + " asks to join the ring");
                cluster.operator.toggleDesiredMember(node);
                return;
            }
        }
        recorder.addSentence("there is no other node to join");
    }

    private Runnable request(VisitorAction visitorAction) {
        SimNode node = node(visitorAction, 1);
        LessonClient client =
                new LessonClient(
                        ClientObservations.UNNAMED,
                        cluster,
                        recorder,
                        Key.utf8(visitorAction.word(2)));
        boolean puts = visitorAction.word(0).equals("put");
        String value = puts ? visitorAction.word(3) : "";
        boolean strict =
                visitorAction.words().getLast().equals("strict")
                        && visitorAction.words().size() > (puts ? 4 : 3);
        QuorumMode mode = overrides.mode(strict, !visitorAction.word(0).equals("get"));
        return () -> {
            switch (visitorAction.word(0)) {
                case "put" -> client.put(node, value, mode, _ -> {});
                case "delete" -> client.delete(node, mode, _ -> {});
                default -> client.get(node, mode, _ -> {});
            }
        };
    }
}
