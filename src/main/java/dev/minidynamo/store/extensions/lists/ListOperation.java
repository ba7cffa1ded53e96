package dev.minidynamo.store.extensions.lists;

import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.operation.BytesInFlight;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.UnheardMembers;
import dev.minidynamo.store.extensions.lists.ListRound.Candidates;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.VersionSource;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Lists one page of keys (P15), in two steps:
 *
 * <ol>
 *   <li>Every node that is up returns its next keys, and says whether it has all its data. {@link
 *       ListRound} decides when enough of them have answered.
 *   <li>An ordinary {@code Get} decides about each key on which the owners do not agree, because
 *       one of them may have missed a write or a delete. It also reads every cart, and every key of
 *       a strict list. If the owners agree, their pages are the answers of a read, and one of them
 *       is asked for the value if the client wants it. {@link ListCandidateReader} does this.
 * </ol>
 *
 * <p>A complete list (P16) first asks all members twice for the cells that have yet to move to an
 * owner. Every acknowledged write is then on one of these pages, or has reached its owners before
 * they list their keys; {@code SweepRound} explains why. Its reads are complete too.
 *
 * <p>A delete in transit needs a read only if some node lists a value for its key. If a whole page
 * has nothing but deletes, the list skips to the next value: it asks all members for their first
 * key with a value, in as many rounds, and reads that one key. Example: n3 is down, and n1 holds
 * hints of the deletes of a1 to a99999. After the page up to a1000, the list goes on at b.
 *
 * <p>Each message and each read has the client's timeout. If the reads take longer than that
 * together, or return too many bytes, the page ends early.
 *
 * <p>If too few owners have all their data, the list asks all members twice, because a key can move
 * between two answers.
 */
final class ListOperation {

    /**
     * One round finds the hints. The second finds those that have moved to a former owner
     * meanwhile.
     */
    private static final int TRANSIT_ROUNDS = 2;

    private final NodeContext nodeContext;
    private final OperationOptions options;
    private final ListCandidateReader reader;
    private final Ring ring;
    private final FailureDetector failureDetector;
    private final VersionSource versionSource;
    private final ClusterStart clusterStart;
    private final Clock clock;
    private final BytesInFlight.Share memory;
    private final Consumer<ListOutcome> done;
    private final long startedMillis;

    /** The members that have missed a round of this list. */
    private final UnheardMembers unheard = new UnheardMembers();

    private Request.ListKeys request;
    private int transitRoundsLeft;

    /** Whether the rounds look only for the next key with a value. */
    private boolean skipsDeletes;

    /** The round whose replies are awaited; null during the reads, and after the answer. */
    private @Nullable ListRound round;

    private long ringFingerprint;

    ListOperation(
            NodeContext nodeContext,
            Request.ListKeys request,
            OperationOptions options,
            ListCandidateReader reader,
            VersionSource versionSource,
            ClusterStart clusterStart,
            BytesInFlight.Share memory,
            Consumer<ListOutcome> done) {
        this.nodeContext = nodeContext;
        this.request = request;
        this.options = options;
        this.reader = reader;
        this.ring = nodeContext.ring();
        this.failureDetector = nodeContext.failureDetector();
        this.versionSource = versionSource;
        this.clusterStart = clusterStart;
        this.clock = nodeContext.clock();
        this.memory = memory;
        this.done = done;
        this.startedMillis = clock.monotonicMillis();
    }

    // ---- ask the nodes for their keys

    void start() {
        memory.release();
        if (memory.isNodeFull()) {
            fail(DecidingCause.Plain.OVERLOADED, 0);
        } else {
            transitRoundsLeft = options.complete() ? TRANSIT_ROUNDS : 0;
            ask(List.of());
        }
    }

    private void ask(List<Reply.Page> earlierPages) {
        List<NodeId> up = new ArrayList<>(ring.nodes());
        boolean servesClients = clusterStart.refusal() == null;
        up.removeIf(node -> !servesClients || !failureDetector.isUp(node));
        up.removeAll(unheard.toList());
        ListRound asking = new ListRound(ring, options, failureDetector::isFull, up, earlierPages);
        round = asking;
        ringFingerprint = ring.fingerprint();
        Request question = question();
        for (NodeId node : up) {
            nodeContext
                    .transport()
                    .send(
                            node,
                            question,
                            Transport.Priority.CLIENT,
                            options.timeoutMillis(),
                            reply -> onReply(asking, node, reply));
        }
        continueIfDecided();
    }

    private Request question() {
        if (skipsDeletes) {
            return new Request.ListKeys(request.range(), request.reverse(), 1);
        }
        return transitRoundsLeft > 0 ? new Request.ListInTransit(request) : request;
    }

    private void onReply(ListRound asking, NodeId node, Reply reply) {
        if (!asking.equals(round)) {
            return;
        }
        if (ringFingerprint != ring.fingerprint()) {
            restartOnNewRing(asking);
        } else if (memory.isEmpty() && memory.isNodeHalfFull()) {
            // The other half is for single requests. A list that holds a page goes on, and frees
            // it.
            fail(DecidingCause.Plain.OVERLOADED, 0);
        } else {
            if (reply instanceof Reply.Listed listed) {
                listed.page().entries().forEach(entry -> memory.add(ListRound.memoryOf(entry)));
                asking.onPage(node, listed);
            } else {
                asking.onFailure(node, reply);
            }
            continueIfDecided();
        }
    }

    private void restartOnNewRing(ListRound asking) {
        if (hasTimeSince(startedMillis)) {
            start();
        } else {
            fail(DecidingCause.Plain.RING_CHANGED, asking.answered());
        }
    }

    private void continueIfDecided() {
        ListRound asking = Objects.requireNonNull(round);
        switch (asking.state()) {
            case PENDING -> {}
            case IMPOSSIBLE -> failOrRetry(asking);
            case REACHED -> {
                if (options.complete()) {
                    asking.addUnheardTo(unheard);
                }
                if (transitRoundsLeft > 0) {
                    transitRoundsLeft--;
                    ask(asking.pages());
                } else if (asking.needsSecondRound()) {
                    ask(asking.pages());
                } else {
                    round = null;
                    readOrSkip(asking);
                }
            }
        }
    }

    /** During the first start of a cluster, the list begins again for as long as it has time. */
    private void failOrRetry(ListRound failed) {
        long elapsedMillis = clock.monotonicMillis() - startedMillis;
        if (clusterStart.allowsRetry(options.timeoutMillis() - elapsedMillis)) {
            round = null;
            nodeContext.scheduler().after(ClusterStart.RETRY_MILLIS, this::start);
        } else {
            fail(failed.failure().orObstacleOf(clusterStart), failed.answered());
        }
    }

    private void readOrSkip(ListRound last) {
        Candidates page =
                skipsDeletes
                        ? last.firstKey(request.order())
                        : last.merge(request.order(), request.limit(), versionSource.nowMillis());
        skipsDeletes = page.onlyDeletes() && page.next() != null && hasTimeSince(startedMillis);
        if (skipsDeletes) {
            start();
        } else {
            reader.read(page, unheard.toList(), this::answerOrContinue);
        }
    }

    private boolean hasTimeSince(long millis) {
        return clock.monotonicMillis() - millis < options.timeoutMillis();
    }

    // ---- answer the client

    /** Skips an empty page if more keys follow and there is time. */
    private void answerOrContinue(ListOutcome outcome) {
        DecidingCause refusal =
                outcome instanceof ListOutcome.Page
                        ? unheard.refusal(ring, failureDetector::isUp)
                        : null;
        if (refusal != null) {
            fail(refusal, ring.nodes().size() - unheard.toList().size());
        } else if (outcome instanceof ListOutcome.Page page
                && page.entries().isEmpty()
                && page.next() != null
                && hasTimeSince(startedMillis)) {
            request = request.following(page.next());
            start();
        } else {
            answer(outcome);
        }
    }

    private void fail(DecidingCause cause, int answered) {
        answer(new ListOutcome.Unavailable(cause, answered, options.quorum()));
    }

    private void answer(ListOutcome outcome) {
        round = null;
        memory.release();
        done.accept(outcome);
    }
}
