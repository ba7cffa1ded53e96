package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ExplainResponse.Replica;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.console.ResponseExplainer.UnseenPut;
import dev.minidynamo.dashboard.console.ResponseExplanation.Outcome;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides why a request got its response. {@link ResponseExplainer} puts the result into words. */
record ResponseFacts(
        ConsoleForm form,
        ExplainResponse response,
        ClusterSnapshot cluster,
        List<UnseenPut> unseen) {

    enum WriteCause {
        REPLACED_SIBLINGS,
        SUPERSEDED,
        OWNERS,
        OWNERS_AND_HINTS,
        FALLBACKS
    }

    enum ReadCause {
        MISSED_WRITE,
        SIBLINGS,
        OWN_SIDE,
        FEW_ANSWERS,
        NO_VALUE,
        NOT_AN_OWNER,
        OVERWRITTEN,
        QUORUM
    }

    enum RefusalCause {
        UNREACHABLE,
        FEW_OWNERS,
        REPORTED
    }

    /** A write that a read has missed, and the node that has it as a copy or as a hint. */
    record MissedWrite(String node, CellPreview cell) {}

    WriteCause writeCause() {
        if (!form.context().isEmpty()) {
            return WriteCause.REPLACED_SIBLINGS;
        }
        if (!ahead().isEmpty()) {
            return WriteCause.SUPERSEDED;
        }
        if (!keepers().isEmpty()) {
            return WriteCause.FALLBACKS;
        }
        return response.hinted().isEmpty() ? WriteCause.OWNERS : WriteCause.OWNERS_AND_HINTS;
    }

    Outcome outcomeOfRead() {
        if (response.outcome() == RequestOutcome.NOT_FOUND) {
            return Outcome.NOT_FOUND;
        }
        return missedWrite().isPresent() ? Outcome.OLD : Outcome.FOUND;
    }

    ReadCause readCause() {
        if (missedWrite().isPresent()) {
            return ReadCause.MISSED_WRITE;
        }
        if (response.siblings().size() > 1) {
            return ReadCause.SIBLINGS;
        }
        if (cluster.nodes().stream().anyMatch(node -> isOnOtherSide(node.id()))
                && answering().stream().noneMatch(this::isOnOtherSide)) {
            return ReadCause.OWN_SIDE;
        }
        if (mayBeOld()) {
            return ReadCause.FEW_ANSWERS;
        }
        if (response.outcome() == RequestOutcome.NOT_FOUND) {
            return ReadCause.NO_VALUE;
        }
        if (!response.place().primaries().contains(form.node())
                && !answering().contains(form.node())) {
            return ReadCause.NOT_AN_OWNER;
        }
        return overwritten().isPresent() ? ReadCause.OVERWRITTEN : ReadCause.QUORUM;
    }

    RefusalCause refusalCause() {
        // Without "why", the node has refused the request before it looked for the key's replicas.
        if (response.why() == null || unreachable().isEmpty()) {
            return RefusalCause.REPORTED;
        }
        int candidates =
                response.place().primaries().size()
                        + (isStrict() ? 0 : response.place().fallbacks().size());
        if (candidates - unreachable().size() < response.required()) {
            return RefusalCause.UNREACHABLE;
        }
        return form.reads() && answeringOwners().size() < response.required()
                ? RefusalCause.FEW_OWNERS
                : RefusalCause.REPORTED;
    }

    boolean isStrict() {
        return "strict".equals(response.mode());
    }

    /** Returns the nodes that already had a later write. */
    List<String> ahead() {
        return nodes(replica -> replica.kind() == Kind.SUPERSEDED);
    }

    List<String> storingOwners() {
        return nodes(replica -> replica.standsFor() == null && replica.kind() == Kind.ACK);
    }

    List<String> answeringOwners() {
        return nodes(replica -> replica.standsFor() == null && replica.kind().isAnswer());
    }

    /** Returns the names of the {@link #fallbacks}. */
    List<String> keepers() {
        return nodes(fallbacks()::contains);
    }

    /** Returns the owners for which the fallbacks keep a write. */
    List<String> targetsOfKeepers() {
        Set<String> targets = new TreeSet<>();
        fallbacks().stream().map(Replica::standsFor).filter(Objects::nonNull).forEach(targets::add);
        if (keepers().contains(form.node())) {
            // The coordinator keeps the hints that no fallback takes.
            targets.addAll(response.hinted());
        }
        return List.copyOf(targets);
    }

    /** Returns the fallbacks that have acknowledged a write. They store it as a hint. */
    List<Replica> fallbacks() {
        return response.replicas().stream()
                .filter(replica -> replica.standsFor() != null && replica.kind() == Kind.ACK)
                .toList();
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

    List<Replica> answered() {
        return response.replicas().stream().filter(replica -> replica.kind().isAnswer()).toList();
    }

    long successes() {
        return response.acknowledged() != null ? response.acknowledged() : answered().size();
    }

    List<String> answering() {
        return nodes(replica -> replica.kind().isAnswer());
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

    /**
     * Returns the nodes that the coordinator could not reach. Its answer does not list the
     * fallbacks that are down, so these are taken from the state of the cluster.
     */
    List<String> unreachable() {
        Set<String> down = new TreeSet<>(nodes(replica -> replica.kind() == Kind.DOWN));
        if (!isStrict()) {
            List<String> listed = nodes(_ -> true);
            response.place().fallbacks().stream()
                    .filter(node -> !listed.contains(node))
                    .filter(node ->
                            !cluster.runs(node)
                                    || cluster.availability()
                                            .unreachableFrom(form.node())
                                            .contains(node))
                    .forEach(down::add);
        }
        return List.copyOf(down);
    }

    private long versionMillis() {
        return Objects.requireNonNullElse(response.writtenAtMillis(), 0L);
    }

    private List<String> nodes(Predicate<Replica> filter) {
        return response.replicas().stream()
                .filter(filter)
                .map(Replica::node)
                .distinct()
                .sorted()
                .toList();
    }
}
