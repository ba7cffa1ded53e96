package dev.minidynamo.replay.film;

import dev.minidynamo.model.Cell;
import dev.minidynamo.model.Key;
import dev.minidynamo.model.Membership;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.Siblings;
import dev.minidynamo.replay.notes.Note;
import dev.minidynamo.replay.order.Past;
import dev.minidynamo.simulator.recording.NodeState;
import dev.minidynamo.simulator.recording.NodeState.Belief;
import dev.minidynamo.simulator.recording.NodeState.Hint;
import dev.minidynamo.simulator.recording.VersionBook;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The visible state of all nodes at the present moment of a replay. */
final class Stage {

    private static final Map<String, Double> SUSPICIONS = Map.of("suspect", 1.0, "down", 4.0);

    private final List<NodeId> nodes;
    private final List<Key> keys;
    private final VersionBook versions;
    private final List<Actor> actors = new ArrayList<>();

    private final class Actor {

        private boolean member;
        private Past.@Nullable State process;
        private final Integer[] copies = new Integer[keys.size()];
        private final Map<Integer, List<Hint>> hints = new TreeMap<>();
        private List<Integer> cutOff = List.of();
        private final Belief[] beliefs = new Belief[nodes.size()];

        Actor() {
            Arrays.fill(copies, NodeState.NOTHING);
            Arrays.fill(beliefs, new Belief("", 0));
        }

        private String condition() {
            return switch (process) {
                case null -> member ? "up" : "absent";
                case STARTING -> "starting";
                case UP -> "up";
                case PAUSED -> "paused";
                case KILLED, CRASHED, STOPPED, SILENT -> member ? "down" : "absent";
            };
        }

        private NodeState state() {
            String condition = condition();
            if (condition.equals("absent")) {
                return NodeState.ABSENT;
            }
            NodeState state =
                    new NodeState(
                            condition,
                            List.of(copies),
                            hints.values().stream().flatMap(List::stream).toList(),
                            "",
                            0,
                            cutOff,
                            List.of(beliefs));
            boolean running = condition.equals("up") || condition.equals("paused");
            return running ? state : state.without(condition);
        }
    }

    Stage(List<NodeId> nodes, List<Key> keys, VersionBook versions) {
        this.nodes = nodes;
        this.keys = keys;
        this.versions = versions;
        nodes.forEach(_ -> actors.add(new Actor()));
    }

    List<NodeState> look() {
        return actors.stream().map(Actor::state).toList();
    }

    private Actor actor(NodeId node) {
        return actors.get(nodes.indexOf(node));
    }

    void changes(Past.Event event) {
        Actor actor = actor(event.node());
        actor.process = event.state();
        if (event.state() == Past.State.STARTING) {
            Arrays.fill(actor.beliefs, new Belief("", 0)); // the new process has yet to ask them
        }
    }

    void uses(Membership members) {
        for (NodeId node : nodes) {
            actor(node).member = members.contains(node);
        }
    }

    void learns(NodeId node, Note note) {
        Actor actor = actor(node);
        switch (note) {
            case Note.Holds(var key, var copy, var hints) -> {
                int place = keys.indexOf(key);
                actor.copies[place] = copy == null ? NodeState.NOTHING : numberOf(copy);
                actor.hints.put(place, hints.stream().map(hint -> hint(place, hint)).toList());
            }
            case Note.Believes(var peer, var word) -> {
                if (nodes.contains(peer)) {
                    double suspicion = SUSPICIONS.getOrDefault(word, 0.0);
                    actor.beliefs[nodes.indexOf(peer)] = new Belief(word, suspicion);
                }
            }
            case Note.Links(var faults) ->
                    actor.cutOff =
                            faults.stream()
                                    .filter(fault -> fault.cut() && nodes.contains(fault.peer()))
                                    .map(fault -> nodes.indexOf(fault.peer()))
                                    .toList();
            default -> {}
        }
    }

    private Hint hint(int key, Note.Hint hint) {
        return new Hint(key, nodes.indexOf(hint.target()), versions.numberOf(hint.version()));
    }

    /** Shows a copy that a node must have, unless its own notes say so already. */
    void gets(NodeId node, Key key, Cell cell) {
        Actor actor = actor(node);
        int place = keys.indexOf(key);
        if (actor.copies[place] == NodeState.NOTHING) {
            actor.copies[place] = numberOf(cell);
        }
    }

    /** Removes a delivered hint, unless the keeper's own notes say so already. */
    void dropsHint(NodeId keeper, Key key, Note.Hint delivered) {
        int place = keys.indexOf(key);
        Hint hint = hint(place, delivered);
        actor(keeper)
                .hints
                .computeIfPresent(
                        place,
                        (_, hints) -> hints.stream().filter(one -> !one.equals(hint)).toList());
    }

    private int numberOf(Cell cell) {
        return cell instanceof Siblings siblings
                ? versions.numberOf(siblings)
                : versions.numberOf(cell.version());
    }
}
