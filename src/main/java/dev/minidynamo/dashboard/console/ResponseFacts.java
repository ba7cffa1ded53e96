package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.console.ResponseExplainer.UnseenPut;
import dev.minidynamo.dashboard.console.ResponseExplanation.Outcome;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds what the dashboard knows about a read, and its coordinator does not. {@link
 * ResponseExplainer} puts the result into words.
 */
record ResponseFacts(
        ConsoleForm form,
        ExplainResponse response,
        ClusterSnapshot cluster,
        List<UnseenPut> unseen) {

    enum Observation {
        MISSED_WRITE,
        OWN_SIDE,
        FEW_ANSWERS,
        OVERWRITTEN,
        NONE
    }

    /** A write that a read has missed, and the node that has it as a copy or as a hint. */
    record MissedWrite(String node, CellPreview cell) {}

    Outcome outcomeOfRead() {
        if (response.outcome() == RequestOutcome.NOT_FOUND) {
            return Outcome.NOT_FOUND;
        }
        return missedWrite().isPresent() ? Outcome.OLD : Outcome.FOUND;
    }

    Observation observationOfRead() {
        if (missedWrite().isPresent()) {
            return Observation.MISSED_WRITE;
        }
        if (!mayBeOld()) {
            return overwritten().isPresent() ? Observation.OVERWRITTEN : Observation.NONE;
        }
        boolean ownSide =
                cluster.nodes().stream().anyMatch(node -> isOnOtherSide(node.id()))
                        && answering().stream().noneMatch(this::isOnOtherSide);
        return ownSide ? Observation.OWN_SIDE : Observation.FEW_ANSWERS;
    }

    boolean isStrict() {
        return "strict".equals(response.mode());
    }

    /**
     * Whether W nodes may have stored a newer write that a sloppy read did not see: W primaries
     * that did not answer, or W running nodes on the other side of a network split.
     */
    boolean mayBeOld() {
        long answeringOwners =
                answered().stream().filter(replica -> replica.standsFor() == null).count();
        int unreachable = cluster.availability().unreachableFrom(form.node()).size();
        return !"strict".equals(response.consistency())
                && Math.max(cluster.config().n() - answeringOwners, unreachable)
                        >= cluster.config().w();
    }

    /**
     * Returns the latest value that was put from the console, and that the writer of the value of
     * this read could not see. Any other value was replaced on purpose, and is not lost.
     */
    Optional<ValueLabel> overwritten() {
        if (cluster.ring().keepsSiblings(form.key().key())) {
            return Optional.empty();
        }
        return unseen.reversed().stream()
                .filter(put -> put.overwrittenAtMillis() == versionMillis())
                .map(UnseenPut::value)
                .filter(value -> value.literal() && !ValueLabel.of(response).contains(value))
                .findFirst();
    }

    /**
     * Returns the newest write on the nodes that did not answer a read, if it is newer than the
     * answer. The result is empty for a cart, because there a later write need not replace an
     * earlier one.
     */
    Optional<MissedWrite> missedWrite() {
        List<String> answering = answering();
        long answeredMillis = versionMillis();
        return cluster.copies().compare(form.key().key(), cluster.ring()).holdings().stream()
                .filter(holding -> !answering.contains(holding.node().value()))
                .flatMap(holding ->
                        holding.cells().map(cell -> new MissedWrite(holding.node().value(), cell)))
                .filter(write -> response.context() == null && !write.cell.unreadable())
                .filter(write -> write.cell.version().wallMillis() > answeredMillis)
                .filter(write -> answeredMillis > 0 || !write.cell.alive().isEmpty())
                .max(Comparator.comparing(write -> write.cell.version()));
    }

    private List<Replica> answered() {
        return response.replicas().stream().filter(replica -> replica.kind().isAnswer()).toList();
    }

    private List<String> answering() {
        return answered().stream().map(Replica::node).toList();
    }

    /**
     * Whether cut links separate a node from the coordinator. It is not enough that the nodes
     * consider each other down, because they also do so for a moment after a split has been healed.
     */
    boolean isOnOtherSide(String node) {
        return NetworkSplit.of(cluster)
                .filter(NetworkSplit::cut)
                .filter(split -> split.separates(form.node(), node))
                .isPresent();
    }

    private long versionMillis() {
        return Objects.requireNonNullElse(response.writtenAtMillis(), 0L);
    }
}
