package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.lessons.VisitorAction;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedCondition;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.Recording;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Answers questions about a recorded run in which clients use one key. */
record RecordedRunQueries(Recording recording) {

    /**
     * A client's write. If its client gives up waiting, this counts as the answer that the write
     * has failed.
     *
     * @param value the written value, or "delete" for a delete
     * @param done whether the client got a success
     * @param sent the event at which the node sent its answer, or {@link Recording#NEVER}
     * @param event the event at which the client received the answer, or {@link Recording#NEVER}
     */
    record Write(
            int node, String value, int asked, boolean done, String answer, int sent, int event) {

        /**
         * Whether {@code held} is the value of a node that has stored this write. After a delete,
         * this is "deleted" or, once the tombstone is removed, an empty text.
         */
        boolean leaves(String held) {
            boolean deletes = value.equals("delete");
            return deletes ? held.isEmpty() || held.equals("deleted") : held.equals(value);
        }

        String description() {
            return value.equals("delete") ? "the delete" : value;
        }
    }

    /** Returns a phrase for what a node holds: the value, "the delete" or "nothing". */
    String description(String held) {
        boolean deletes = allWrites().stream().anyMatch(write -> write.value.equals("delete"));
        return !held.isEmpty() && !held.equals("deleted")
                ? held
                : deletes && !held.isEmpty() ? "the delete" : "nothing";
    }

    /** Returns the writes whose clients have received an answer or given up. */
    List<Write> writes() {
        return allWrites().stream().filter(write -> write.event != Recording.NEVER).toList();
    }

    private List<Write> allWrites() {
        return recording.told().requests().stream()
                .filter(request -> question(request).kind().equals(MessageLabel.WRITE))
                .map(this::write)
                .toList();
    }

    private Recording.Message question(ClientObservations.Request request) {
        return recording.messages().get(request.question());
    }

    private Write write(ClientObservations.Request request) {
        Recording.Message question = question(request);
        if (request.answer() == Recording.NEVER) {
            int never = Recording.NEVER;
            return new Write(
                    question.to(), question.label(), question.sent(), false, "", never, never);
        }
        Recording.Message response = recording.messages().get(request.answer());
        return new Write(
                question.to(),
                question.label(),
                question.sent(),
                response.kind().equals(MessageLabel.YES),
                response.text(),
                response.sent(),
                response.arrived());
    }

    /**
     * Whether a value is certainly older than a write: every write of the value had succeeded
     * before the given write began.
     */
    boolean isOlder(String held, Write write) {
        return allWrites().stream()
                .filter(other -> other.leaves(held))
                .allMatch(other -> other.done && other.event < write.asked);
    }

    /**
     * Returns the writes that have replaced the given write, because their clients had read its
     * value. Includes writes without an answer.
     */
    List<Write> replacing(Write write) {
        return recording.told().requests().stream()
                .filter(request -> question(request).kind().equals(MessageLabel.WRITE))
                .filter(request -> readBefore(question(request)).contains(write.value))
                .map(this::write)
                .toList();
    }

    /**
     * Returns the values that the last successful read before a write has found. Only reads through
     * the write's coordinator count.
     */
    private List<String> readBefore(Recording.Message write) {
        return recording.told().requests().stream()
                .filter(request -> question(request).kind().equals(MessageLabel.ASK))
                .filter(request -> request.answer() != Recording.NEVER)
                .map(request -> recording.messages().get(request.answer()))
                .filter(answer -> answer.kind().equals(MessageLabel.YES))
                .filter(answer -> answer.from() == write.to() && answer.sent() <= write.arrived())
                .max(Comparator.comparingInt(Recording.Message::sent))
                .map(answer -> values(answer.label()))
                .orElse(List.of());
    }

    private static List<String> values(String held) {
        return VisitorAction.split(held, " +");
    }

    boolean hasReads() {
        return recording.told().requests().stream()
                .anyMatch(request -> question(request).kind().equals(MessageLabel.ASK));
    }

    /**
     * Returns the first event from {@code from} on at which the condition holds, or {@link
     * Recording#NEVER}.
     */
    int first(int from, IntPredicate holds) {
        return IntStream.range(from, recording.events().size())
                .filter(holds)
                .findFirst()
                .orElse(Recording.NEVER);
    }

    int lastEvent() {
        return recording.events().size() - 1;
    }

    int answerEventOf(int request) {
        return recording
                .messages()
                .get(recording.told().requests().get(request).answer())
                .arrived();
    }

    long millisBetween(int from, int to) {
        return (recording.events().get(to).micros() - recording.events().get(from).micros())
                / 1_000;
    }

    String name(int node) {
        return recording.nodes().get(node);
    }

    List<Integer> nodes() {
        return IntStream.range(0, recording.nodes().size()).boxed().toList();
    }

    private RecordedNodeState state(int event, int node) {
        return recording.states().get(recording.events().get(event).states().get(node));
    }

    boolean isUp(int event, int node) {
        return state(event, node).condition() == RecordedCondition.UP;
    }

    /**
     * Returns the value that a node holds at an event, or an empty text if it holds none. For a
     * node that is down, this is the value on its disk.
     */
    String valueOf(int event, int node) {
        List<Integer> copies = state(event, node).copies();
        int held = copies.isEmpty() ? RecordedNodeState.NOTHING : copies.getFirst();
        return held == RecordedNodeState.NOTHING ? "" : recording.versions().get(held).value();
    }

    boolean holds(int event, int node, String value) {
        return valueOf(event, node).equals(value);
    }

    /** Returns the event from which on a node holds the value that it has in the end. */
    int since(int node) {
        int event = lastEvent();
        while (event > 0 && holds(event - 1, node, valueOf(lastEvent(), node))) {
            event--;
        }
        return event;
    }

    /**
     * Whether the writes of these two values reached their coordinators in the same millisecond.
     */
    boolean areOfOneMillisecond(String held, String other) {
        return writtenMillis(held).stream().anyMatch(writtenMillis(other)::contains);
    }

    private List<Long> writtenMillis(String held) {
        return recording.told().requests().stream()
                .filter(request -> question(request).kind().equals(MessageLabel.WRITE))
                .filter(request -> write(request).leaves(held))
                .map(request ->
                        recording.events().get(question(request).arrived()).micros() / 1_000)
                .toList();
    }

    /** Whether a node starts to hold the value at exactly this event. */
    boolean gets(int event, int node, String value) {
        return event > 0 && holds(event, node, value) && !holds(event - 1, node, value);
    }

    /**
     * Returns the node that holds the result of {@code write} before this event, and replaces it
     * with {@code value} at this event; -1 if there is none.
     */
    int replacingNode(Write write, int event, String value) {
        return nodes().stream()
                .filter(node -> gets(event, node, value))
                .filter(node -> write.leaves(valueOf(event - 1, node)))
                .findFirst()
                .orElse(-1);
    }

    /** Whether a client has sent another write after this one. */
    boolean isReplaced(Write write) {
        return writes().stream().anyMatch(other -> other.asked > write.asked);
    }

    /**
     * Whether any node has the value at an event, as its own copy or as a hint for another node.
     */
    boolean isAnywhere(int event, String value) {
        return nodes().stream()
                .anyMatch(node ->
                        holds(event, node, value)
                                || state(event, node).hints().stream()
                                        .map(hint -> recording.versions().get(hint.version()))
                                        .anyMatch(hint -> hint.value().equals(value)));
    }

    // ---- siblings

    /** Whether a node holds the value, alone or as one of several siblings. */
    boolean includes(int event, int node, String value) {
        return values(valueOf(event, node)).contains(value);
    }

    /**
     * Returns the event at which the value of a lost write disappears from the last node, but at
     * the earliest the event at which the client received its answer.
     */
    int lost(Write write) {
        int event = lastEvent();
        while (event > write.event && !isIncluded(event - 1, write.value)) {
            event--;
        }
        return event;
    }

    private boolean isIncluded(int event, String value) {
        return nodes().stream().anyMatch(node -> includes(event, node, value));
    }

    /**
     * Returns the first event after {@code from} at which a node starts to hold the value, or
     * {@link Recording#NEVER}.
     */
    int comesBack(int from, String value) {
        return first(
                from + 1,
                event ->
                        nodes().stream()
                                .anyMatch(node ->
                                        includes(event, node, value)
                                                && !includes(event - 1, node, value)));
    }

    // ---- disks

    int w() {
        return recording.quorums().w();
    }

    /**
     * Returns the nodes that had a write on disk when its coordinator answered the client, and that
     * will keep it. A hint does not count if its target has the write too, because such a hint will
     * be deleted.
     */
    List<String> keepersOf(Write write) {
        return keepers(write).map(this::name).toList();
    }

    /** Returns the index of a write among all requests. */
    int requestOf(Write write) {
        List<ClientObservations.Request> requests = recording.told().requests();
        return IntStream.range(0, requests.size())
                .filter(i -> write(requests.get(i)).equals(write))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the last event up to the answer to a write at which the most copies and hints of it
     * exist.
     */
    int lastEventWithMostCopies(Write write) {
        int best = write.sent;
        for (int event = write.sent; event > write.asked; event--) {
            if (copiesAt(event, write.value) > copiesAt(best, write.value)) {
                best = event;
            }
        }
        return best;
    }

    private int copiesAt(int event, String value) {
        return (int) nodes().stream().filter(node -> holds(event, node, value)).count()
                + hintsAt(event, value).size();
    }

    /** Returns a clause for each hint of a value, such as "n4 keeps it as a hint for n2". */
    List<String> hintsAt(int event, String value) {
        List<String> clauses = new ArrayList<>();
        for (int node : nodes()) {
            for (RecordedNodeState.Hint hint : state(event, node).hints()) {
                if (recording.versions().get(hint.version()).value().equals(value)) {
                    clauses.add(name(node) + " keeps it as a hint for " + name(hint.target()));
                }
            }
        }
        return clauses;
    }

    /**
     * Returns how many nodes of {@link #keepersOf} the coordinator knew when it answered: itself,
     * and the nodes that had confirmed all its requests.
     */
    long knownKeepersOf(Write write) {
        return keepers(write)
                .filter(node -> node == write.node || hasConfirmed(node, write))
                .count();
    }

    /**
     * Whether a node had confirmed all requests of the coordinator for a write. There can be two:
     * to store the value, and to keep a hint.
     */
    private boolean hasConfirmed(int keeper, Write write) {
        long asked =
                recording.messages().stream()
                        .filter(message -> message.from() == write.node && message.to() == keeper)
                        .filter(message -> message.kind().equals(MessageLabel.WRITE))
                        .filter(message -> message.label().equals(write.value))
                        .filter(message -> message.sent() <= write.sent)
                        .count();
        long confirmed =
                recording.messages().stream()
                        .filter(message -> message.from() == keeper && message.to() == write.node)
                        .filter(message -> message.kind().equals(MessageLabel.YES))
                        .filter(message -> keeps(message.sent(), keeper, write.value))
                        .filter(message -> message.arrived() != Recording.NEVER)
                        .filter(message -> message.arrived() <= write.sent)
                        .count();
        return asked > 0 && confirmed >= asked;
    }

    private Stream<Integer> keepers(Write write) {
        return nodes().stream().filter(node -> keeps(write.sent, node, write.value));
    }

    private boolean keeps(int event, int node, String value) {
        List<Integer> owners =
                recording
                        .rings()
                        .getFirst()
                        .orders()
                        .getFirst()
                        .subList(0, recording.quorums().n());
        return owners.contains(node)
                ? holds(event, node, value)
                : state(event, node).hints().stream()
                        .filter(hint -> !holds(event, hint.target(), value))
                        .map(hint -> recording.versions().get(hint.version()).value())
                        .anyMatch(value::equals);
    }
}
