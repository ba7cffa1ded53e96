package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Words the facts of an event as lines for the list of events. */
final class EventText {

    private final RecordingBuilder recording;

    EventText(RecordingBuilder recording) {
        this.recording = recording;
    }

    /** Returns what has happened at an event, followed by the changes of the nodes. */
    List<String> of(int event) {
        List<Integer> states = recording.events.get(event).states();
        List<Fact> facts = new ArrayList<>(recording.events.get(event).facts());
        for (int node = 0; event > 0 && node < states.size(); node++) {
            if (!states.get(node).equals(recording.events.get(event - 1).states().get(node))) {
                NodeStateFacts before = NodeStateFacts.at(recording, event - 1, node);
                facts.addAll(NodeStateFacts.at(recording, event, node).changesSince(before));
            }
        }
        return facts.stream().map(this::of).filter(line -> !line.isEmpty()).toList();
    }

    /** Returns the line of a fact, or an empty text if other lines already say the same. */
    String of(Fact fact) {
        return switch (fact) {
            case Fact.Transfer transfer -> of(transfer);
            case Fact.Remark remark -> remark.text();
            case Fact.RingUnchanged unchanged -> unchanged.reason();
            case Fact.Action action when action.verb() == Fact.Verb.SHOW_KEY ->
                    "the key " + recording.keys.get(action.subject()) + " is shown";
            case Fact.Action action -> subjectOf(action) + " " + verb(action.verb());
            case Fact.Condition state -> name(state.node()) + " is " + state.condition();
            case Fact.Clock clock ->
                    "the clock of "
                            + name(clock.node())
                            + " is "
                            + clock.error()
                            + (clock.aheadMillis() == 0 ? " again" : "");
            case Fact.Copy copy -> name(copy.node()) + " holds " + of(copy);
            case Fact.HiddenCopy copy -> name(copy.node()) + " holds " + of(copy);
            case Fact.Hint hint -> name(hint.node()) + of(hint);
            case Fact.Belief belief when belief.liveness() != null ->
                    name(belief.node())
                            + " thinks that "
                            + name(belief.peer())
                            + " is "
                            + belief.liveness().name().toLowerCase(Locale.ROOT);
            case Fact.LogEnd end -> logEnd(name(end.node()), end);
            case Fact.Replayed start when start.records() >= 0 ->
                    name(start.node())
                            + " has replayed "
                            + MessageLabel.count(start.records(), "record")
                            + (start.droppedTorn() ? ", and cut off a torn one" : "");
            default -> "";
        };
    }

    private String subjectOf(Fact.Action action) {
        String node = name(action.subject());
        if (action.verb() == Fact.Verb.LOSE) {
            return "a message from " + node + " to " + name(action.other());
        }
        return action.other() < 0
                ? node
                : "the link between " + node + " and " + name(action.other());
    }

    private String of(Fact.Transfer transfer) {
        Recording.Message message = recording.messages.get(transfer.message());
        String client = recording.clients.getOrDefault(transfer.message(), "");
        String from = name(message.from(), client);
        String to = name(message.to(), client);
        if (message.text().equals(MessageLabel.SILENCE.text())) {
            return transfer.arrives() ? "" : to + " gets no answer from " + from;
        }
        return transfer.arrives()
                ? to + " gets “" + message.text() + "” from " + from
                : from + " to " + to + ": " + message.text();
    }

    private String of(Fact.Copy copy) {
        Key key = recording.keys.get(copy.key());
        if (copy.value().equals(HeldValue.NOTHING)) {
            return "nothing for " + key;
        }
        return copy.value().deleted()
                ? "a tombstone for " + key + ", on its disk"
                : key + " = " + copy.value().label() + ", on its disk";
    }

    private String of(Fact.HiddenCopy copy) {
        Key key = recording.keys.get(copy.key());
        return copy.version() == RecordedNodeState.NOTHING
                ? "no " + HiddenCellText.role(key) + " for " + HiddenKey.clientKeyOf(key)
                : HiddenCellText.phrase(key, recording.versions.labelOf(copy.version()));
    }

    private String of(Fact.Hint hint) {
        Key key = recording.keys.get(hint.key());
        return (hint.value().equals(HeldValue.NOTHING) ? " no longer has" : " keeps")
                + " a hint for "
                + name(hint.target())
                + (key.isHidden() ? " with a " + HiddenCellText.role(key) : "");
    }

    private String name(int node) {
        return recording.nodes.get(node);
    }

    private String name(int node, String client) {
        if (node != Recording.CLIENT) {
            return name(node);
        }
        return client.equals(ClientObservations.UNNAMED) ? "the client" : client;
    }

    /** Returns what follows the name of a node or a link, such as "is killed". */
    private static String verb(Fact.Verb verb) {
        return switch (verb) {
            case KILL -> "is killed";
            case START -> "is restarted";
            case PAUSE -> "is paused";
            case RESUME -> "is resumed";
            case WIPE -> "loses its disk";
            case LOSE_POWER -> "loses power";
            case SKEW_CLOCK -> "has a wrong clock";
            case CORRECT_CLOCK -> "gets the correct time";
            case JOIN -> "asks to join the ring";
            case LEAVE -> "is asked to leave the ring";
            case CUT -> "is cut";
            case SLOW -> "is slow";
            case MEND -> "is healed";
            case LOSE -> "is lost";
            case SHOW_KEY -> "is shown";
        };
    }

    private static String logEnd(String node, Fact.LogEnd end) {
        String log = "the log of " + node;
        if (end.torn()) {
            return log + " ends in a torn record";
        } else if (end.value().equals(HeldValue.NOTHING)) {
            return log + " is empty";
        }
        String value = end.value().deleted() ? "a delete" : end.value().label();
        return log
                + " ends with "
                + value
                + ", which is "
                + (end.synced() ? "" : "not ")
                + "synced";
    }
}
