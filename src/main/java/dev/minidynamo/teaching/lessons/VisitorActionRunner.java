package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.Fact.Verb;
import dev.minidynamo.teaching.recording.RecordedCondition;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Carries out {@link VisitorAction}s on a cluster, each at its time. */
final class VisitorActionRunner {

    private static final long HOUR_MILLIS = 3_600_000;

    private static final Set<String> REQUESTS = Set.of("put", "get", "delete");

    private final SimCluster cluster;
    private final SimClusterRecorder recorder;
    private final ClusterActions actions;
    private final LessonRunOverrides overrides;

    /** The visitor's client for each key. It sends the context of its last read with each write. */
    private final Map<Key, LessonClient> clients = new LinkedHashMap<>();

    /** The times of the actions that have not been carried out yet. */
    private final List<Long> plannedNanos = new ArrayList<>();

    VisitorActionRunner(
            SimCluster cluster,
            SimClusterRecorder recorder,
            ClusterActions actions,
            LessonRunOverrides overrides) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.actions = actions;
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
            Long nanos = began + visitorAction.micros() * 1_000 + 999;
            Runnable task = taskOf(visitorAction);
            plannedNanos.add(nanos);
            cluster.loop.at(
                    nanos,
                    () -> {
                        plannedNanos.remove(nanos);
                        task.run();
                    });
        }
        plannedNanos.sort(null);
    }

    /** Returns the time of the next action, or {@link Long#MAX_VALUE} if there is none. */
    long nextNanos() {
        return plannedNanos.isEmpty() ? Long.MAX_VALUE : plannedNanos.getFirst();
    }

    /** Whether all requests of the visitor have ended, and no node is starting. */
    boolean isIdle() {
        return clients.values().stream().noneMatch(LessonClient::isWaiting)
                && cluster.nodes.stream()
                        .noneMatch(node ->
                                recorder.stateOf(node.index).condition()
                                        == RecordedCondition.STARTING);
    }

    private Runnable taskOf(VisitorAction visitorAction) {
        return switch (visitorAction.word(0)) {
            case "kill" -> to(visitorAction, actions::kill);
            case "start" -> to(visitorAction, actions::start);
            case "pause" -> to(visitorAction, actions::pause);
            case "resume" -> to(visitorAction, actions::resume);
            case "wipe" -> to(visitorAction, actions::wipe);
            case "ahead" -> to(visitorAction, node -> actions.skewClock(node, HOUR_MILLIS));
            case "behind" -> to(visitorAction, node -> actions.skewClock(node, -1_000));
            case "correct" -> to(visitorAction, actions::correctClock);
            case "leave" -> to(visitorAction, actions::leave);
            case "join" -> actions::joinAnother;
            case "cut" -> between(visitorAction, Verb.CUT);
            case "slow" -> between(visitorAction, Verb.SLOW);
            case "mend" -> between(visitorAction, Verb.MEND);
            case "lose" -> lose(visitorAction);
            case "put", "get", "delete" -> request(visitorAction);
            case "key" -> {
                int key = recorder.indexOf(Key.utf8(visitorAction.word(1)));
                yield () -> recorder.add(new Fact.Action(Verb.SHOW_KEY, key, -1));
            }
            default -> throw visitorAction.invalid("there is no such change");
        };
    }

    private Runnable to(VisitorAction visitorAction, Consumer<SimNode> effect) {
        SimNode node = node(visitorAction, 1);
        return () -> effect.accept(node);
    }

    private Runnable between(VisitorAction visitorAction, Verb verb) {
        SimNode one = node(visitorAction, 1);
        SimNode other = node(visitorAction, 2);
        if (one.index == other.index) {
            throw visitorAction.invalid("a link needs two different nodes");
        }
        return () -> actions.changeLink(verb, one, other);
    }

    private Runnable lose(VisitorAction visitorAction) {
        SimNode from = node(visitorAction, 1);
        SimNode to = node(visitorAction, 2);
        int place = visitorAction.number(3);
        // A request of the visitor at the same time has yet to send its messages, so they are
        // looked at a nanosecond later.
        return () ->
                cluster.loop.at(
                        cluster.loop.nowNanos() + 1,
                        () -> recorder.loseMessage(from.index, to.index, place));
    }

    private SimNode node(VisitorAction visitorAction, int place) {
        return cluster.nodes.stream()
                .filter(node -> node.id.value().equals(visitorAction.word(place)))
                .findFirst()
                .orElseThrow(() ->
                        visitorAction.invalid("there is no node " + visitorAction.word(place)));
    }

    private Runnable request(VisitorAction visitorAction) {
        SimNode node = node(visitorAction, 1);
        LessonClient client =
                clients.computeIfAbsent(
                        Key.utf8(visitorAction.word(2)),
                        key ->
                                new LessonClient(
                                        ClientObservations.UNNAMED,
                                        cluster,
                                        recorder,
                                        key,
                                        /* ofVisitor= */ true));
        boolean puts = visitorAction.word(0).equals("put");
        String value = puts ? visitorAction.word(3) : "";
        boolean strict =
                visitorAction.words().getLast().equals("strict")
                        && visitorAction.words().size() > (puts ? 4 : 3);
        QuorumMode mode = overrides.mode(strict, !visitorAction.word(0).equals("get"));
        return () -> {
            switch (visitorAction.word(0)) {
                case "put" -> client.replaceWhatWasRead(node, value, mode);
                case "delete" -> client.delete(node, mode);
                default -> client.get(node, mode);
            }
        };
    }
}
