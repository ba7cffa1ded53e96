package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * A client's request for one key. It consists of {@link RequestRound}s, each of which sends a
 * request to the replicas of the key. {@link Put} and {@link Get} define the rounds.
 *
 * <p>Every reply belongs to the round that sent the request. If the ring has changed when a reply
 * arrives, other nodes may own the key. The reply is then dropped, and the operation starts again
 * with its first round. Once the client has its answer, a change of the ring does not restart the
 * operation.
 */
abstract class KeyOperation<O> {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long STAMP_CHECK_MILLIS = 10;

    /**
     * Receives a new version, and the time by the majority's clocks, at which the value's time to
     * live begins.
     */
    interface Stamped {
        void accept(Version version, long nowMillis);
    }

    final QuorumCoordinator coordinator;
    final Key key;
    final OperationOptions options;
    RequiredQuorums quorums;
    ReplicaSelector replicas;
    private final Call<O> call;
    private final long startedNanos;
    private final long startedMillis;
    private long ring;
    private long bytesInFlight;
    private @Nullable RequestRound round;
    private Runnable next = () -> {};
    private boolean answered;

    /**
     * A client's request.
     *
     * @param quorums returns the quorums that the request needs on the current ring
     * @param done gets the outcome, and the time that the request took in nanoseconds
     */
    record Call<O>(
            Key key,
            OperationOptions options,
            Supplier<RequiredQuorums> quorums,
            ObjLongConsumer<O> done) {}

    KeyOperation(QuorumCoordinator coordinator, Call<O> call) {
        this.coordinator = coordinator;
        this.key = call.key;
        this.options = call.options;
        this.call = call;
        this.quorums = call.quorums.get();
        this.replicas = coordinator.replicas(key, options);
        this.startedNanos = coordinator.nanos();
        this.startedMillis = coordinator.wallMillis();
        this.ring = coordinator.ring.fingerprint();
    }

    /** Starts the first round, on the current ring. */
    abstract void run();

    abstract void onFailure(RequestRound failed);

    abstract void refuse(String why);

    /** Whether a value stays in memory after the client has its answer, to repair replicas. */
    boolean keepsValue() {
        return false;
    }

    /** Releases the value that was kept to repair replicas. */
    void forgetValue() {}

    void onLateReply() {}

    /** Returns the part of a received cell that has to stay in memory. */
    Cell keep(Cell found) {
        return found;
    }

    final void start(int valueBytes) {
        boolean full = coordinator.inFlight.isFull();
        hold(valueBytes);
        if (full) {
            refuse("overloaded: too many bytes in unfinished requests");
        } else {
            run();
        }
    }

    /** Starts a round; {@code whenReached} runs once the round has its quorum. */
    final void begin(RequestRound first, Runnable whenReached) {
        round = first;
        next = whenReached;
        first.start();
        proceed();
    }

    private void proceed() {
        if (answered || round == null) {
            return;
        }
        if (leftMillis() <= 0) {
            round.expire();
        }
        RequestRound current = round;
        switch (current.state()) {
            case PENDING -> {}
            case REACHED -> {
                round = null;
                next.run();
            }
            case IMPOSSIBLE -> {
                round = null;
                onFailure(current);
            }
        }
    }

    final boolean isAnswered() {
        return answered;
    }

    final void answer(O outcome) {
        answered = true;
        if (coordinator.inFlight.isHalfFull()) {
            forgetValue();
        }
        call.done.accept(outcome, elapsedNanos());
        releaseMemory();
    }

    /** Returns what the nodes have answered; a round that did not take place is null. */
    final ReplicaAnswersReport report(@Nullable RequestRound read, @Nullable RequestRound store) {
        ReplicaAnswersReport.Round none =
                store == null ? replicas.unasked() : ReplicaAnswersReport.Round.NONE;
        return new ReplicaAnswersReport(
                quorums.strict(),
                read == null ? none : read.report(),
                store == null ? ReplicaAnswersReport.Round.NONE : store.report());
    }

    private void releaseMemory() {
        if (answered && !keepsValue()) {
            hold(-bytesInFlight);
        }
    }

    private void hold(long bytes) {
        bytesInFlight += bytes;
        coordinator.inFlight.add(bytes);
    }

    // ---- requests and replies

    final void send(RequestRound from, RoundParticipant to, Request request) {
        send(from, to, request, answered ? options.timeoutMillis() : leftMillis());
    }

    /** Like the other method, but the request times out after {@code mostMillis} at the latest. */
    final void send(RequestRound from, RoundParticipant to, Request request, long mostMillis) {
        to.sentNanos = coordinator.nanos();
        long sentOn = ring;
        if (request instanceof Request.Write write && write.cause() == Request.Cause.READ_REPAIR) {
            coordinator.counters.repairs++;
        }
        if (!(request instanceof Request.Read) && isTooOld()) {
            Reply stoodStill = new Reply.Failed(Reply.Failure.NOT_SENT, "this node stood still");
            coordinator.ports.scheduler().after(0, () -> heard(from, to, stoodStill, sentOn));
            return;
        }
        long millis = Math.clamp(mostMillis, 1, options.timeoutMillis());
        Consumer<Reply> onReply = reply -> heard(from, to, reply, sentOn);
        coordinator.ports.transport().send(to.node, request, Priority.CLIENT, millis, onReply);
    }

    private void heard(RequestRound round, RoundParticipant from, Reply reply, long sentOn) {
        from.elapsedNanos = coordinator.nanos() - from.sentNanos;
        if (answered ? sentOn == ring : isCurrent(sentOn)) {
            round.on(from, received(reply));
            proceed();
            if (answered) {
                onLateReply();
                releaseMemory();
            }
        }
    }

    /**
     * Whether the ring is still the one on which a request was sent, or a timer was set. If the
     * ring has changed and the client has no answer yet, starts again on the new ring.
     */
    private boolean isCurrent(long sentOn) {
        long present = coordinator.ring.fingerprint();
        if (!answered && ring != present) {
            ring = present;
            quorums = call.quorums.get();
            replicas = coordinator.replicas(key, options);
            round = null;
            run();
        }
        return sentOn == present;
    }

    private Reply received(Reply reply) {
        if (reply instanceof Reply.Found(Cell cell)) {
            coordinator.ports.stamps().observe(cell.version());
            Cell needed = keep(cell);
            if (!answered) {
                // A request that already holds a value goes on, so that it can free the memory.
                if (bytesInFlight == 0
                        && LargeReadLimit.isLarge(needed)
                        && coordinator.inFlight.isFull()) {
                    return LargeReadLimit.NO_MEMORY;
                }
                hold(needed.valueBytes());
            }
            return new Reply.Found(needed);
        }
        if (reply instanceof Reply.Superseded(Version newer)) {
            coordinator.ports.stamps().observe(newer);
        }
        return reply;
    }

    // ---- time

    /** Calls {@link RequestRound#onSilence} once a healthy node would have answered. */
    final void watchForSilence(RequestRound watched) {
        after(coordinator.options.fallbackAfterMillis(), watched::onSilence);
    }

    /** Continues a round later, unless the ring changes or the node stops meanwhile. */
    final void after(long millis, Runnable step) {
        long sentOn = ring;
        Runnable task =
                () -> {
                    if (!coordinator.stopped && isCurrent(sentOn)) {
                        step.run();
                        proceed();
                    }
                };
        if (millis == 0) {
            coordinator.ports.scheduler().execute(task);
        } else {
            coordinator.ports.scheduler().after(millis, task);
        }
    }

    /** Whether a healthy node would have answered the last request by now. */
    final boolean isSilent(RoundParticipant node) {
        long max = coordinator.options.fallbackAfterMillis() * NANOS_PER_MILLI;
        return coordinator.nanos() - node.sentNanos >= max;
    }

    /**
     * Waits until this node may assign a version, and passes the version to {@code stamped}.
     * Refuses the client's request if it has timed out, or if the node's clock is too far ahead.
     */
    final void stamp(Stamped stamped) {
        stamp(stamped, ring);
    }

    private void stamp(Stamped stamped, long sentOn) {
        if (answered || !isCurrent(sentOn)) {
            return;
        }
        VersionSource versionSource = coordinator.ports.stamps();
        String refusal = versionSource.refusal();
        Version version = refusal == null && leftMillis() > 0 ? versionSource.next() : null;
        if (version != null) {
            stamped.accept(version, versionSource.nowMillis());
        } else if (refusal != null) {
            refuse(refusal);
        } else if (leftMillis() <= 0) {
            refuse(
                    "this node does not yet know the other nodes' clocks, or has yet to store a"
                            + " bound for its timestamps; both take a few seconds after a start");
        } else {
            coordinator.ports.scheduler().after(STAMP_CHECK_MILLIS, () -> stamp(stamped, sentOn));
        }
    }

    /** Returns how many whole milliseconds are left before the client's request times out. */
    private long leftMillis() {
        return options.timeoutMillis() - (elapsedNanos() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI;
    }

    private long elapsedNanos() {
        return coordinator.nanos() - startedNanos;
    }

    /**
     * Whether the operation is older than {@link CoordinatorOptions#maxOperationMillis}, so that it
     * must not send any more cells. While a computer sleeps, its monotonic clock stands still, and
     * only the wall clock shows the time that has passed.
     */
    final boolean isTooOld() {
        long max = coordinator.options.maxOperationMillis();
        return elapsedNanos() > max * NANOS_PER_MILLI
                || coordinator.wallMillis() - startedMillis > max;
    }
}
