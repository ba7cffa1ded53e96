package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.ring.RingShares;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Says which {@link Fact}s hold in a recording, which may still grow. A range of events excludes
 * {@code from} and includes {@code to}, like a step.
 */
public final class RecordedFacts {

    private final RecordingBuilder recording;
    private final RecordedClientHistory clients;
    private final Set<OptionalStoreFeature> disabled;

    RecordedFacts(
            RecordingBuilder recording,
            RecordedClientHistory clients,
            Set<OptionalStoreFeature> disabled) {
        this.recording = recording;
        this.clients = clients;
        this.disabled = disabled;
    }

    /** Whether a state holds at the end of a range of events, or another fact happens in it. */
    public boolean holds(Fact fact, int from, int to) {
        return switch (fact) {
            case Fact.State state -> actual(state, to).equals(state);
            case Fact.Sends sends ->
                    recording.messages.stream()
                            .anyMatch(message ->
                                    message.sent() > from
                                            && message.sent() <= to
                                            && message.from() == sends.node()
                                            && message.purpose() == sends.purpose());
            default -> happenings(from, to).contains(fact);
        };
    }

    /** Returns the actions, answers and messages of a range of events, in their order. */
    public List<Fact> happenings(int from, int to) {
        List<Fact> facts = new ArrayList<>();
        for (int event = from + 1; event <= to; event++) {
            facts.addAll(recording.events.get(event).facts());
        }
        return facts;
    }

    /** Returns what is true at an event about the subject of a fact, such as the copy of n1. */
    public Fact.State actual(Fact.State subject, int event) {
        return switch (subject) {
            case Fact.Condition fact -> of(event, fact.node()).condition();
            case Fact.Copy fact -> of(event, fact.node()).copy(fact.key());
            case Fact.HiddenCopy fact -> of(event, fact.node()).copy(fact.key());
            case Fact.Hint fact -> of(event, fact.node()).hint(fact.key(), fact.target());
            case Fact.Clock fact -> of(event, fact.node()).clock();
            case Fact.Belief fact -> of(event, fact.node()).belief(fact.peer());
            case Fact.LogEnd fact -> of(event, fact.node()).logEnd();
            case Fact.LogSize fact -> of(event, fact.node()).logSize();
            case Fact.Replayed fact -> of(event, fact.node()).replayed();
            case Fact.Link fact -> link(event, fact.node(), fact.other());
            case Fact.Feature fact ->
                    new Fact.Feature(fact.feature(), !disabled.contains(fact.feature()));
            case Fact.Member fact -> member(event, fact.node());
            case Fact.Owners fact -> owners(event, fact.key());
            case Fact.Share fact -> share(event, fact.node(), fact.ofCopies());
            case Fact.Successors fact -> successors(event, fact.node());
            case Fact.Compared _ -> compared(event);
            case Fact.Counter fact -> of(event, fact.node()).counter();
            case Fact.Later fact -> later(event, fact.value(), fact.other());
            case Fact.Ballot fact -> ballot(event, fact.node(), fact.number());
            case Fact.Proposal fact -> proposal(event, fact.value());
        };
    }

    /** Returns what the picture of a key shows at an event, except messages and ballots. */
    public List<Fact.State> picture(int event, int key) {
        List<Fact.State> facts = new ArrayList<>();
        facts.add(owners(event, key));
        facts.add(compared(event));
        for (int node = 0; node < recording.nodes.size(); node++) {
            NodeStateFacts state = of(event, node);
            facts.addAll(List.of(member(event, node), state.condition(), state.clock()));
            facts.addAll(
                    List.of(state.copy(key), state.replayed(), state.logEnd(), state.logSize()));
            for (int other = 0; other < recording.nodes.size(); other++) {
                facts.addAll(List.of(state.hint(key, other), state.belief(other)));
                if (node < other) {
                    facts.add(link(event, node, other));
                }
            }
        }
        return facts;
    }

    /** Returns the line of an action or a remark in the list of events. */
    public String lineOf(Fact fact) {
        return new EventText(recording).of(fact);
    }

    public int nodeCount() {
        return recording.nodes.size();
    }

    public String nodeName(int node) {
        return recording.nodes.get(node);
    }

    public String keyName(int key) {
        return recording.keys.get(key).toString();
    }

    private NodeStateFacts of(int event, int node) {
        return NodeStateFacts.at(recording, event, node);
    }

    private Fact.Link link(int event, int node, int other) {
        boolean cut =
                of(event, node).state().cutOff().contains(other)
                        || of(event, other).state().cutOff().contains(node);
        return new Fact.Link(node, other, cut);
    }

    // ---- the ring

    private Ring ring(int event) {
        return recording.rings.get(recording.events.get(event).ring());
    }

    private Fact.Member member(int event, int node) {
        return new Fact.Member(node, ring(event).nodes().contains(new NodeId(nodeName(node))));
    }

    public Fact.Owners owners(int event, int key) {
        List<NodeId> owners = ring(event).preferenceList(recording.keys.get(key)).owners();
        return new Fact.Owners(key, owners.stream().map(recording::indexOf).toList());
    }

    public Fact.Share share(int event, int node, boolean ofCopies) {
        NodeId id = new NodeId(nodeName(node));
        Ring ring = ring(event);
        double share = 0;
        if (member(event, node).member()) {
            share = ofCopies ? ring.ownership(id) : RingShares.ofFirstOwner(ring, id);
        }
        return new Fact.Share(node, ofCopies, (int) Math.round(100 * share));
    }

    public Fact.Successors successors(int event, int node) {
        List<Recording.Arc> arcs = recording.picture(ring(event)).arcs();
        Set<Integer> successors = new TreeSet<>();
        for (int arc = 0; arc < arcs.size(); arc++) {
            if (arcs.get(arc).node() == node) {
                successors.add(arcs.get((arc + 1) % arcs.size()).node());
            }
        }
        successors.remove(node);
        return new Fact.Successors(node, List.copyOf(successors));
    }

    // ---- repairs, versions and conditional writes

    private Fact.Compared compared(int event) {
        for (Recording.Comparison last : recording.comparisons.reversed()) {
            if (last.event() <= event) {
                List<String> mine = last.mine();
                int differences = Math.abs(mine.size() - last.theirs().size());
                for (int i = 0; i < Math.min(mine.size(), last.theirs().size()); i++) {
                    differences += mine.get(i).equals(last.theirs().get(i)) ? 0 : 1;
                }
                return new Fact.Compared(last.asker(), last.level(), differences);
            }
        }
        return new Fact.Compared(-1, -1, 0);
    }

    private Fact.Later later(int event, HeldValue value, HeldValue other) {
        IntPredicate isSent = answer -> recording.messages.get(answer).sent() <= event;
        long timestamp = clients.lastTimestampOf(value, isSent);
        long otherTimestamp = clients.lastTimestampOf(other, isSent);
        return new Fact.Later(value, other, otherTimestamp > 0 && timestamp > otherTimestamp);
    }

    private Fact.Ballot ballot(int event, int node, int number) {
        IntPredicate matches =
                version -> recording.versions.isBallot(version, nodeName(node), number);
        return new Fact.Ballot(node, number, isHeldByQuorum(event, HiddenKey.BALLOT, matches));
    }

    private Fact.Proposal proposal(int event, HeldValue value) {
        IntPredicate matches = version -> recording.versions.valueOf(version).equals(value);
        return new Fact.Proposal(value, isHeldByQuorum(event, HiddenKey.PROPOSAL, matches));
    }

    private boolean isHeldByQuorum(int event, HiddenKey role, IntPredicate matches) {
        int key = recording.keys.indexOf(role.of(recording.keys.getFirst()));
        int holders = 0;
        for (int node = 0; key >= 0 && node < recording.nodes.size(); node++) {
            int version = of(event, node).state().copyOf(key);
            holders += version != RecordedNodeState.NOTHING && matches.test(version) ? 1 : 0;
        }
        return holders >= ring(event).members().config().w();
    }
}
