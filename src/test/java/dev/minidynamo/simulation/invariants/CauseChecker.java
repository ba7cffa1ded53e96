package dev.minidynamo.simulation.invariants;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Quorum;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.Vote;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * I15: the cause of an answer is true. A refusal for a quorum counts fewer nodes than it needs, and
 * a success does not. Each node that the cause names has replied, or stayed silent, as the cause
 * says: the coordinator's rounds agree, and the network has carried each reply that it claims.
 */
public final class CauseChecker {

    /** A request, and the replies about its key that have since been sent to its coordinator. */
    private record Open(SimNode coordinator, Key key, List<Sent> replies) {}

    private record Sent(NodeId from, Reply reply, long arrivesNanos) {}

    private final SimCluster cluster;
    private final Map<Integer, Open> open = new HashMap<>();

    public CauseChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    public void requested(PlanStep.Request request, Key key) {
        open.put(request.id(), new Open(cluster.nodes.get(request.node()), key, new ArrayList<>()));
    }

    public void ended(SimNode node) {
        open.values().removeIf(request -> request.coordinator == node);
    }

    public void travels(SimNode from, SimNode to, Request request, Reply reply, long arrivesNanos) {
        Key key =
                switch (request) {
                    case Request.Read read -> read.key();
                    case Request.Write write -> write.key();
                    default -> null;
                };
        if (key == null || reply == null || arrivesNanos == SimNetwork.LOST) {
            return;
        }
        Key ofClient = HiddenKey.clientKeyOf(key);
        for (Open waiting : open.values()) {
            if (waiting.coordinator == to && waiting.key.equals(ofClient)) {
                waiting.replies.add(new Sent(from.id, reply, arrivesNanos));
            }
        }
    }

    public void read(int requestId, ReadOutcome outcome) {
        Open request = open.remove(requestId);
        if (request != null) {
            String text = CauseText.of(outcome, request.coordinator.id);
            boolean succeeded = !(outcome instanceof ReadOutcome.Unavailable);
            check(request, outcome.cause(), succeeded, outcome.rounds(), text);
        }
    }

    public void wrote(int requestId, WriteOutcome outcome) {
        Open request = open.remove(requestId);
        if (request == null) {
            return;
        }
        String text = CauseText.of(outcome, request.coordinator.id);
        if (outcome.cause() instanceof DecidingCause.ConditionFalse(_, Quorum read)) {
            check(request, read, true, outcome.rounds(), text);
        } else {
            boolean succeeded = outcome instanceof WriteOutcome.Written;
            check(request, outcome.cause(), succeeded, outcome.rounds(), text);
        }
    }

    private void check(
            Open request,
            DecidingCause cause,
            boolean succeeded,
            ReplicaAnswersReport rounds,
            String text) {
        if (!(cause instanceof Quorum quorum)) {
            check(!succeeded, "a success without a quorum", text);
            return;
        }
        check((quorum.state() == Quorum.State.REACHED) == succeeded, "the wrong result", text);
        check((quorum.counted().size() >= quorum.needed()) == succeeded, "the wrong count", text);
        for (Vote vote : quorum.votes()) {
            check(text.contains(vote.node().value()), vote.node() + " is not named", text);
            if (quorum.state() != Quorum.State.OUT_OF_REACH) {
                check(fitsRounds(vote, rounds), "the rounds contradict " + vote, text);
                check(
                        vote.node().equals(request.coordinator.id) || fitsNetwork(vote, request),
                        "the network contradicts " + vote,
                        text);
            }
        }
    }

    private static void check(boolean holds, String problem, String text) {
        InvariantViolation.check(holds, "I15", () -> problem + ": " + text);
    }

    /**
     * Whether some round of the request has the answer that a vote implies. The read before the
     * write of a cart decides nothing, so it is left out.
     */
    private static boolean fitsRounds(Vote vote, ReplicaAnswersReport rounds) {
        List<ReplicaAnswer> answers = new ArrayList<>(rounds.stored().replicas());
        if (rounds.strict() || answers.isEmpty()) {
            answers.addAll(rounds.asked().replicas());
        }
        rounds.steps().forEach(step -> answers.addAll(step.round().replicas()));
        List<Kind> kinds =
                answers.stream()
                        .filter(answer -> answer.node().equals(vote.node()))
                        .map(ReplicaAnswer::answer)
                        .toList();
        if (vote.counts()) {
            return kinds.stream().anyMatch(Kind::isAnswer);
        }
        if (vote.exclusion().hintHolder() != null) {
            return kinds.contains(Kind.HINTED);
        }
        return switch (vote.exclusion().reason()) {
            case UNREACHABLE ->
                    kinds.isEmpty() || kinds.contains(Kind.DOWN) || kinds.contains(Kind.FAILED);
            case SILENT -> kinds.stream().anyMatch(kind -> !kind.isAnswer() && !kind.isSkipped());
            case PENDING -> kinds.contains(Kind.PENDING);
            case UNASKED -> kinds.contains(Kind.UNASKED) || !kinds.contains(Kind.PENDING);
            case FALLBACK -> kinds.isEmpty();
            case NOT_SENT, BROKEN -> kinds.contains(Kind.FAILED);
            case CATCHING_UP, FULL, TOO_MANY_LARGE_READS -> kinds.contains(Kind.REFUSED);
            case REFUSED -> kinds.contains(Kind.REFUSED) || kinds.contains(Kind.FAILED);
            case NO_HINT -> kinds.contains(Kind.MISSING);
            case BEFORE_OWNERS, WITNESS, SAME_PLACE -> kinds.stream().anyMatch(Kind::isAnswer);
            case NO_EARLIER_COPY -> kinds.stream().anyMatch(kind -> !kind.isAnswer());
            case RESTARTED -> !kinds.isEmpty();
        };
    }

    /** Whether a reply that a vote claims has arrived from its node. */
    private boolean fitsNetwork(Vote vote, Open request) {
        Predicate<Reply> isSuccess =
                reply -> !(reply instanceof Reply.Refused || reply instanceof Reply.Failed);
        Exclusion.Reason reason = vote.counts() ? null : vote.exclusion().reason();
        Predicate<Reply> claimed =
                switch (reason) {
                    case null -> isSuccess;
                    case BEFORE_OWNERS, WITNESS, SAME_PLACE -> isSuccess;
                    case NO_HINT -> reply -> reply instanceof Reply.Missing;
                    case CATCHING_UP -> Reply.Refused.CATCHING_UP::equals;
                    case TOO_MANY_LARGE_READS -> LargeReadLimit.NO_MEMORY::equals;
                    case FULL -> reply -> reply.isRefusal(Reply.Reason.DISK_FULL);
                    default -> null;
                };
        return claimed == null
                || request.replies.stream()
                        .filter(sent -> sent.arrivesNanos <= cluster.loop.nowNanos())
                        .anyMatch(
                                sent -> sent.from.equals(vote.node()) && claimed.test(sent.reply));
    }
}
