package dev.minidynamo.store.membership.heartbeat;

import static dev.minidynamo.store.ports.Clock.NANOS_PER_MILLI;

import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Failure;
import dev.minidynamo.store.protocol.Transport;

import org.jspecify.annotations.Nullable;

/** The state of one peer: when it last answered, and what it reports about its data. */
public final class PeerState {

    /**
     * The interval at which each peer is checked. An overdue peer gets a heartbeat at every check.
     */
    static final long TICK_MILLIS = 100;

    /** The time between heartbeats to a peer that answers, or that is down. */
    private static final long PING_MILLIS = 500;

    /**
     * The time of silence after which a peer is suspect. By then, a heartbeat and several
     * repetitions have gone unanswered.
     */
    private static final long SUSPECT_AFTER_MILLIS = 1_400;

    /** Longer than a usual pause of a process, and short enough to watch in a demonstration. */
    private static final long DOWN_AFTER_MILLIS = 2_500;

    /**
     * The number of consecutive refused connections after which a peer is down. Each attempt must
     * have started after the previous refusal was known.
     */
    private static final int REFUSALS_MEAN_DOWN = 2;

    final NodeId id;
    final PeerClockEstimator clock = new PeerClockEstimator();
    private final DuplicateNodeDetector duplicateDetector = new DuplicateNodeDetector();
    private final long startNanos;

    Liveness liveness = Liveness.SUSPECT;
    private boolean everAnswered;
    long lastAnswerNanos;
    long pingNanos = Long.MIN_VALUE / 2;
    private boolean failedSinceAnswer;

    private int refusals;
    private long refusedNanos;
    private boolean refusesSecret;
    double roundTripMillis;
    private long changedNanos;
    private long timesDown;
    private String lastFailure = "";
    private String lastFailureDetail = "";

    boolean mayAnswer;
    boolean full;
    private long markTimestamp;
    private long ringFingerprint;
    private RecordCountWatermark watermark = RecordCountWatermark.NONE;
    private @Nullable RecordCountWatermark watermarkSeen;
    private long possibleDataLosses;
    private boolean blank;
    private boolean seenBlank;

    PeerState(NodeId id, long nowNanos) {
        this.id = id;
        this.startNanos = nowNanos;
        this.lastAnswerNanos = nowNanos;
        this.changedNanos = nowNanos;
    }

    /**
     * Records the header of a message, unless the header of a later message has already arrived.
     *
     * @param process the name of the process that sent the message, or empty
     */
    void observe(BatchHeader header, String process, long nowNanos) {
        if (header.timestamp() < markTimestamp) {
            return;
        }
        // Messages with the same timestamp may arrive in the wrong order. Then the data seems to
        // shrink although there is no second process.
        RecordCountWatermark before =
                header.timestamp() > markTimestamp ? watermark : RecordCountWatermark.NONE;
        markTimestamp = header.timestamp();
        ringFingerprint = header.ringFingerprint();
        full = header.full();
        boolean answeredReads = mayAnswer;
        mayAnswer = !header.watermark().equals(RecordCountWatermark.NONE);
        if (answeredReads && (!mayAnswer || !header.watermark().covers(before))) {
            possibleDataLosses++;
        }
        watermark = mayAnswer ? header.watermark() : watermark;
        duplicateDetector.observe(process, before, header.watermark(), nowNanos);
    }

    void observeProcess(String process, long nowNanos) {
        duplicateDetector.observe(process, watermark, RecordCountWatermark.NONE, nowNanos);
    }

    boolean runsTwice(long nowNanos) {
        return duplicateDetector.isDetected(nowNanos);
    }

    /** Returns the fingerprint of the peer's ring at its last message; 0 before the first. */
    public long ringFingerprint() {
        return ringFingerprint;
    }

    /**
     * Returns how much data the peer last reported; {@link RecordCountWatermark#NONE} before that.
     */
    public RecordCountWatermark watermark() {
        return watermark;
    }

    /**
     * Returns the last watermark that the peer has received from this node; null until the peer
     * answers a heartbeat. A node sends no watermark while it may not answer reads. So until this
     * node has caught up, the result shows how much data it had before its start.
     */
    public @Nullable RecordCountWatermark watermarkSeen() {
        return watermarkSeen;
    }

    /**
     * Counts how often the peer has reported less data than before, or has stopped answering reads,
     * as it does after each start.
     */
    public long possibleDataLosses() {
        return possibleDataLosses;
    }

    /** Whether the peer was blank at any time since this node began to watch it. */
    public boolean wasBlank() {
        return seenBlank;
    }

    /** Whether a request to the peer has failed, and the peer has never answered. */
    public boolean neverAnswered() {
        return !everAnswered && failedSinceAnswer;
    }

    /** Whether no request to the peer has been answered, and none has failed. */
    public boolean isUntried() {
        return !everAnswered && !failedSinceAnswer;
    }

    /** Whether the peer has answered a heartbeat at any time. A refusal does not count. */
    public boolean hasAnsweredHeartbeat() {
        return watermarkSeen != null;
    }

    /** Whether connections to the peer have been refused repeatedly since its last answer. */
    public boolean refusesConnections() {
        return refusals >= REFUSALS_MEAN_DOWN;
    }

    /** Whether the last failed request since the peer's last answer had the wrong secret. */
    public boolean refusesSecret() {
        return refusesSecret;
    }

    /** Says in words why the last failed request has failed; may be empty. */
    public String lastFailureDetail() {
        return lastFailureDetail;
    }

    /** Records that the peer has answered, whatever the answer was. */
    void recordAnswer(long nowNanos) {
        everAnswered = true;
        lastAnswerNanos = nowNanos;
        failedSinceAnswer = false;
        refusals = 0;
        refusesSecret = false;
    }

    /** Records the answer to a heartbeat. */
    void recordPong(Reply.Pong pong, long sentNanos, long nowNanos) {
        double millis = (nowNanos - sentNanos) / (double) NANOS_PER_MILLI;
        roundTripMillis = roundTripMillis == 0 ? millis : roundTripMillis * 0.8 + millis * 0.2;
        long ago = pong.blankMillisAgo();
        blank = ago == 0;
        seenBlank |= ago >= 0 && ago <= (sentNanos - startNanos) / NANOS_PER_MILLI;
        watermarkSeen = pong.markSeen();
        clock.add(sentNanos, nowNanos, pong.wallMillis());
    }

    /**
     * Records a request that got no answer. Unless the connection was refused, the failure is
     * ignored if the peer has answered since the request was sent. A second refusal counts only if
     * its request was sent after the first refusal was known, because a single failed connection
     * can fail many requests.
     *
     * @return whether to send a heartbeat at once
     */
    boolean recordFailure(Reply.Failed failed, long sentNanos, long nowNanos) {
        boolean refused = failed.failure() == Failure.UNREACHABLE;
        boolean outdated = !refused && everAnswered && sentNanos - lastAnswerNanos < 0;
        if (failed.failure() == Failure.NOT_SENT || outdated) {
            return false;
        }
        lastFailure = failed.failure() + (failed.detail().isEmpty() ? "" : ": " + failed.detail());
        lastFailureDetail = failed.detail();
        refusesSecret = failed.equals(Transport.SECRET_REFUSED);
        if (refused && (refusals == 0 || sentNanos - refusedNanos >= 0)) {
            refusals++;
            refusedNanos = nowNanos;
        }
        boolean isFirstFailure = !failedSinceAnswer;
        failedSinceAnswer = true;
        return isFirstFailure && failed.failure() != Failure.TIMEOUT;
    }

    /**
     * Whether a heartbeat is due: at every tick while the peer is overdue, otherwise once in {@link
     * #PING_MILLIS}.
     */
    boolean pingDue(long nowNanos) {
        boolean overdue =
                liveness != Liveness.DOWN && silentMillis(nowNanos) > PING_MILLIS + TICK_MILLIS;
        long period = overdue ? TICK_MILLIS : PING_MILLIS;
        // Ticks are not exact. Without this tolerance, a heartbeat could be a whole tick late.
        return nowNanos - pingNanos >= (period - TICK_MILLIS / 2) * NANOS_PER_MILLI;
    }

    /** Updates the peer's liveness, and returns whether it has changed. */
    boolean updateLiveness(long nowNanos) {
        long silent = silentMillis(nowNanos);
        Liveness now = Liveness.UP;
        if (refusesConnections() || silent >= DOWN_AFTER_MILLIS) {
            now = Liveness.DOWN;
        } else if (!everAnswered || failedSinceAnswer || silent >= SUSPECT_AFTER_MILLIS) {
            now = Liveness.SUSPECT;
        }
        if (now == liveness) {
            return false;
        }
        liveness = now;
        changedNanos = nowNanos;
        timesDown += now == Liveness.DOWN ? 1 : 0;
        return true;
    }

    long upMillis(long nowNanos) {
        return liveness == Liveness.UP ? (nowNanos - changedNanos) / NANOS_PER_MILLI : 0;
    }

    private long silentMillis(long nowNanos) {
        return (nowNanos - lastAnswerNanos) / NANOS_PER_MILLI;
    }

    FailureDetectorStatus.Peer status(long nowNanos, long ownWallMillis) {
        long offset =
                clock.known(nowNanos, Long.MAX_VALUE)
                        ? clock.wallMillisAt(nowNanos) - ownWallMillis
                        : 0;
        double phi = silentMillis(nowNanos) / (PING_MILLIS * Math.log(10));
        return new FailureDetectorStatus.Peer(
                id,
                liveness,
                phi,
                silentMillis(nowNanos),
                (nowNanos - changedNanos) / NANOS_PER_MILLI,
                roundTripMillis,
                offset,
                mayAnswer,
                blank,
                timesDown,
                lastFailure,
                runsTwice(nowNanos));
    }
}
