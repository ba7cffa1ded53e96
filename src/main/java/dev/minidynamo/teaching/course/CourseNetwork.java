package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.NO_ENDLESS_LOOPS;
import static dev.minidynamo.teaching.course.CoursePromise.PLAIN_MESSAGES;

import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Carries the messages of a student's nodes, over links that can be cut, slow or lossy. */
final class CourseNetwork {

    /**
     * The longest delay of a message on an ordinary link. It is less than half of the timeout, so
     * that an answer never arrives after the callback {@code silent} has run.
     */
    private static final int MAX_DELAY_MILLIS = 45;

    /**
     * How long a node waits for the answer of another node. It is a tenth of a client's timeout, so
     * that there is time to try fallbacks.
     */
    private static final int TIMEOUT_MILLIS = 100;

    /**
     * The delay of a message on a slow link. It is more than half of the ordinary timeout, so that
     * a request to a dead node times out before the answer on a slow link arrives.
     */
    static final int SLOW_DELAY_MILLIS = 60;

    /**
     * The timeout on a slow link. It is longer than the delays of a request and its answer
     * together.
     */
    private static final int SLOW_TIMEOUT_MILLIS = 130;

    /**
     * The maximum number of messages in a run. It ends a run in which nodes answer each other for
     * ever.
     */
    private static final int MAX_MESSAGES = 20_000;

    /**
     * A lossy link loses one in this many messages. Most messages still arrive, so that a
     * comparison gets far enough for a loss to hit its later steps too.
     */
    private static final int MESSAGES_PER_LOSS = 5;

    private static final StackTraceElement[] UNKNOWN_LINE = {};

    private final CourseCluster cluster;
    private final Set<Link> cut = new HashSet<>();
    private final Set<Link> slow = new HashSet<>();
    private final Map<CourseMachine, Loss> lossy = new HashMap<>();
    private SimRandom random = new SimRandom(0);
    private boolean randomDelays;
    private int messages;
    private long characters;

    /**
     * A request or an answer on its way.
     *
     * @param answerTo the request that this message answers, or null if it is a request
     */
    record Transfer(
            CourseMachine from,
            CourseMachine to,
            StudentMessage content,
            @Nullable Question answerTo) {}

    /** A request between nodes, with the moment and the time at which it was sent. */
    record Question(StudentMessage content, long moment, long millis) {}

    /** Which messages a lossy link loses. */
    enum Loss {
        RANDOM("one of " + MESSAGES_PER_LOSS + " messages, at random"),
        COPIES("all messages that contain a copy");

        final String phrase;

        Loss(String phrase) {
            this.phrase = phrase;
        }
    }

    private record Link(int lower, int higher) {
        Link(CourseMachine one, CourseMachine other) {
            this(Math.min(one.number, other.number), Math.max(one.number, other.number));
        }
    }

    CourseNetwork(CourseCluster cluster) {
        this.cluster = cluster;
    }

    /** From now on a message takes up to 10 ms, and every fifth one up to 45 ms. */
    void useRandomDelays(long seed) {
        random = new SimRandom(seed);
        randomDelays = true;
    }

    private int nextDelay() {
        return !randomDelays
                ? 5
                : 1 + random.nextInt(random.nextInt(5) == 0 ? MAX_DELAY_MILLIS : 10);
    }

    /** Cuts a link in both directions, and returns whether that is a change. */
    boolean cut(CourseMachine one, CourseMachine other) {
        return one != other && cut.add(new Link(one, other));
    }

    /** Makes a link slow, and returns whether that is a change. */
    boolean slowDown(CourseMachine one, CourseMachine other) {
        return one != other && slow.add(new Link(one, other));
    }

    /** Lets all links of a machine lose messages, and returns whether that is a change. */
    boolean lose(CourseMachine machine, Loss loss) {
        return lossy.put(machine, loss) != loss;
    }

    /** Repairs all cut and lossy links, and returns whether there were any. */
    boolean heal() {
        boolean any = !cut.isEmpty() || !lossy.isEmpty();
        cut.clear();
        lossy.clear();
        return any;
    }

    /** Returns whether all messages between two machines arrive. */
    boolean isReliable(CourseMachine one, CourseMachine other) {
        return !isCut(one, other) && !isLossy(one, other);
    }

    private boolean isLossy(CourseMachine one, CourseMachine other) {
        return one != other && (lossy.containsKey(one) || lossy.containsKey(other));
    }

    private boolean isLost(Transfer transfer) {
        if (!isLossy(transfer.from, transfer.to)) {
            return false;
        }
        return lossy.getOrDefault(transfer.from, lossy.get(transfer.to)) == Loss.COPIES
                ? transfer.content.firstCopy().isPresent()
                : random.nextInt(MESSAGES_PER_LOSS) == 0;
    }

    boolean isSlow(CourseMachine one, CourseMachine other) {
        return slow.contains(new Link(one, other));
    }

    boolean isCut(CourseMachine one, CourseMachine other) {
        return cut.contains(new Link(one, other));
    }

    /** Resets the number of messages that count toward the limit. */
    void resetMessageCount() {
        messages = 0;
    }

    /** Raises the limit of messages for this run. */
    void allowMoreMessages(int more) {
        messages -= more;
    }

    /** Returns the total number of characters in the texts of all messages so far. */
    long characters() {
        return characters;
    }

    /** Carries out {@link CourseNode#ask}. */
    @SuppressWarnings("unchecked") // a wrong type fails in the callback, and is reported there
    <A extends @Nullable Object> void ask(
            CourseMachine from, String to, Record body, Consumer<A> answered, Runnable silent) {
        cluster.code.serve(() ->
                exchange(
                        from,
                        cluster.machine(to),
                        new StudentMessage(body),
                        answer -> answered.accept((A) answer),
                        () -> silent.run()));
    }

    private void exchange(
            CourseMachine from,
            CourseMachine peer,
            StudentMessage request,
            Consumer<@Nullable Object> answered,
            Runnable silent) {
        StackTraceElement[] line =
                // Taking a stack trace is slow, so it is done only if the run is observed.
                cluster.observer.equals(CourseRunObserver.NONE)
                        ? UNKNOWN_LINE
                        : Thread.currentThread().getStackTrace();
        boolean isSlow = isSlow(from, peer);
        Question question =
                new Question(request, cluster.history.nextMoment(), cluster.loop.nowMillis());
        Scheduler asker = from.scheduler();
        Runnable timeOut =
                () ->
                        from.run(
                                () ->
                                        "%s gets no answer from %s to %s."
                                                .formatted(from, peer, describe(question, from)),
                                _ -> cluster.code.callBack(silent, line));
        Scheduler.Timer timeout =
                asker.after(isSlow ? SLOW_TIMEOUT_MILLIS : TIMEOUT_MILLIS, timeOut);
        send(
                new Transfer(from, peer, request, null),
                isSlow,
                peer.scheduler(),
                node -> {
                    StudentMessage answer = new StudentMessage(answerOf(node, request));
                    send(
                            new Transfer(peer, from, answer, question),
                            isSlow,
                            asker,
                            _ -> {
                                timeout.cancel();
                                cluster.code.callBack(() -> answered.accept(answer.body), line);
                            });
                });
    }

    // If a student sends null, the student's answer method gets null and fails there.
    @SuppressWarnings("NullAway")
    private static @Nullable Object answerOf(CourseNode node, StudentMessage request) {
        return node.answer((Record) request.body);
    }

    private void send(
            Transfer transfer, boolean isSlow, Scheduler receiver, Consumer<CourseNode> handler) {
        if (++messages > MAX_MESSAGES) {
            throw NO_ENDLESS_LOOPS.broken(
                    "Your nodes send more than %s messages in one run, such as %s.",
                    MAX_MESSAGES, transfer.content);
        }
        characters += transfer.content.length();
        long[] vectorClock = transfer.from.vectorClock();
        Runnable noteArrival = cluster.observer.sent(transfer);
        if (isLost(transfer)) {
            return;
        }
        receiver.after(
                isSlow ? SLOW_DELAY_MILLIS : transfer.from == transfer.to ? 1 : nextDelay(),
                () -> {
                    if (!isCut(transfer.from, transfer.to)) {
                        noteArrival.run();
                        transfer.to.mergeClock(vectorClock);
                        transfer.to.run(
                                () -> arrivalOf(transfer), node -> handle(transfer, node, handler));
                    }
                });
    }

    private String arrivalOf(Transfer transfer) {
        String sender = transfer.from == transfer.to ? "itself" : transfer.from.name;
        String start = transfer.to + " gets \"" + transfer.content + "\" from " + sender;
        return transfer.answerTo == null
                ? start + "."
                : start + ", as the answer to " + describe(transfer.answerTo, transfer.to) + ".";
    }

    /**
     * Describes a request between nodes. If the asking node has received a client's request since
     * it sent this one, the text says so, because the answer then belongs to an earlier request.
     */
    private String describe(Question question, CourseMachine asker) {
        return question.content
                + cluster.history
                        .lastRequestSince(question.moment, asker)
                        .map(later ->
                                ", which it sent at %s ms, before %s at %s ms"
                                        .formatted(question.millis, later, later.beganMillis))
                        .orElse("");
    }

    private static void handle(Transfer transfer, CourseNode node, Consumer<CourseNode> handler) {
        if (transfer.content.hasChanged()) {
            throw PLAIN_MESSAGES.broken(
                    "%s has changed a collection in this message after sending it. Send a copy of"
                            + " the collection.",
                    transfer.from);
        }
        handler.accept(node);
        if (transfer.content.hasChanged()) {
            throw PLAIN_MESSAGES.broken(
                    "%s changes a collection in this message, which still belongs to the sender."
                            + " Change a copy of the collection.",
                    transfer.to);
        }
    }
}
