package dev.minidynamo.api;

import dev.minidynamo.store.coordinator.operation.DecidingCause.Quorum;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.Vote;
import dev.minidynamo.store.model.NodeId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of {@link CauseText} for a count of nodes. It says which quorum applied, which nodes
 * counted, and why each other node did not.
 */
final class QuorumText {

    private final Quorum quorum;
    private final NodeId coordinator;
    private final List<NodeId> counted;
    private final Map<NodeId, Exclusion> excluded = new TreeMap<>();

    /** For each node that gets the write through a hint that does not count, the hint's holder. */
    private final Map<NodeId, NodeId> hintHolders = new TreeMap<>();

    private final boolean reached;

    QuorumText(Quorum quorum, NodeId coordinator) {
        this.quorum = quorum;
        this.coordinator = coordinator;
        this.counted = quorum.counted().stream().sorted().toList();
        this.reached = quorum.state() == Quorum.State.REACHED;
        for (Vote vote : quorum.votes()) {
            Exclusion exclusion = vote.exclusion();
            if (exclusion == null) {
                continue;
            }
            excluded.put(vote.node(), exclusion.withoutHint());
            // A hint of a ballot or a proposal would be mistaken for a hint of the client's value.
            if (exclusion.hintHolder() != null && quorum.stage() != Stage.AGREEMENT_STORE) {
                hintHolders.put(vote.node(), exclusion.hintHolder());
            }
        }
    }

    String text() {
        List<String> sentences = new ArrayList<>();
        sentences.add(reached ? success() : need() + ", but " + shortfall());
        for (Vote vote : quorum.votes()) {
            if (vote.fallbackFor() == null) {
                continue;
            }
            if (vote.counts()) {
                sentences.add(vote.node() + " stands in for " + vote.fallbackFor());
            } else if (!reached && hasFailed(vote)) {
                sentences.add(vote.node() + " was asked in place of " + vote.fallbackFor());
            }
        }
        exclusions()
                .forEach((exclusion, nodes) ->
                        sentences.add(whyExcluded(exclusion, nodes) + hints(exclusion, nodes)));
        if (!reached) {
            hintHolders.values().stream()
                    .map(this::whyHintDoesNotCount)
                    .distinct()
                    .forEach(sentences::add);
        }
        return String.join(". ", sentences) + ".";
    }

    /** Whether the node was asked, and has refused the request or has not answered it. */
    private static boolean hasFailed(Vote vote) {
        return vote.exclusion() != null
                && switch (vote.exclusion().reason()) {
                    case SILENT, BROKEN, FULL, TOO_MANY_LARGE_READS, REFUSED -> true;
                    default -> false;
                };
    }

    // ---- the quorum, and the nodes that count

    private String success() {
        String nodes = counted.isEmpty() ? "No node" : NodeId.list(counted);
        String have = counted.size() > 1 ? " have" : " has";
        return switch (quorum.stage()) {
            case WRITE, WRITE_BACK, AGREEMENT_STORE, EARLIER_COMMIT ->
                    nodes + have + " stored it" + setting();
            case COMMIT ->
                    "The owners have agreed on the write, and "
                            + nodes
                            + have
                            + " stored it"
                            + setting();
            case READ, READ_OF_NOTHING, VERSIONS, AGREEMENT_READ, LIST ->
                    nodes + have + " answered" + setting();
        };
    }

    private String need() {
        int needed = quorum.needed();
        boolean strict = !quorum.owners().isEmpty();
        String owners =
                quorum.owners().size() == 1
                        ? "the owner " + quorum.owners().getFirst()
                        : needed
                                + " of the owners "
                                + NodeId.list(quorum.owners().stream().sorted().toList());
        String need =
                switch (quorum.stage()) {
                    case WRITE ->
                            strict
                                    ? "A strict write needs " + owners
                                    : "The write needs " + count(needed, "node");
                    case READ ->
                            strict
                                    ? "A strict read needs " + owners
                                    : "The read needs " + count(needed, "answer");
                    case VERSIONS -> "A strict write first has to read the version on " + owners;
                    case READ_OF_NOTHING -> "A strict read that finds no copy needs " + owners;
                    case WRITE_BACK ->
                            "A strict request has to store the newest value that it has read on "
                                    + owners;
                    case AGREEMENT_READ -> "A conditional write has to read from " + owners;
                    case AGREEMENT_STORE -> "A conditional write needs the agreement of " + owners;
                    case COMMIT -> "The write was agreed, and has to be stored on " + owners;
                    case EARLIER_COMMIT ->
                            "A conditional write first has to finish an earlier one, and store it"
                                    + " on "
                                    + owners;
                    case LIST -> "For some keys, the list needs " + owners;
                };
        return need + setting();
    }

    /** Returns the name and the value of the quorum, such as " (W=2)". */
    private String setting() {
        String name =
                switch (quorum.stage()) {
                    case READ, LIST -> "R=";
                    case WRITE,
                            WRITE_BACK,
                            READ_OF_NOTHING,
                            AGREEMENT_STORE,
                            COMMIT,
                            EARLIER_COMMIT ->
                            "W=";
                    case VERSIONS -> "N-W+1=";
                    case AGREEMENT_READ -> "a quorum of ";
                };
        return " (" + name + quorum.needed() + ")";
    }

    private String shortfall() {
        if (quorum.state() == Quorum.State.OUT_OF_REACH) {
            return coordinator + " can reach " + (counted.isEmpty() ? "none" : "only " + reach());
        }
        boolean othersHaveAnswered =
                exclusions().keySet().stream().anyMatch(other -> other.reason().followsAnswer());
        String nodes = counted.isEmpty() ? "no node" : "only " + NodeId.list(counted);
        if (othersHaveAnswered || quorum.stage() == Stage.LIST) {
            return nodes + (counted.size() > 1 ? " count" : " counts");
        }
        String have = counted.size() > 1 ? " have" : " has";
        if (quorum.stage() == Stage.AGREEMENT_STORE) {
            return nodes + have + " agreed";
        }
        return nodes + have + (quorum.stage().stores() ? " confirmed it" : " answered");
    }

    private String reach() {
        List<NodeId> others = counted.stream().filter(node -> !node.equals(coordinator)).toList();
        if (others.size() == counted.size()) {
            return NodeId.list(others);
        }
        return others.isEmpty()
                ? "itself"
                : (others.size() == 1 ? "itself and " : "itself, ") + NodeId.list(others);
    }

    // ---- the other nodes

    /** Groups the nodes that do not count by their reason, in the order of their names. */
    private Map<Exclusion, List<NodeId>> exclusions() {
        Map<Exclusion, List<NodeId>> groups = new LinkedHashMap<>();
        excluded.forEach((node, exclusion) ->
                groups.computeIfAbsent(exclusion, _ -> new ArrayList<>()).add(node));
        return groups;
    }

    private String whyExcluded(Exclusion exclusion, List<NodeId> group) {
        String nodes = NodeId.list(group);
        boolean one = group.size() == 1;
        String has = nodes + (one ? " has" : " have");
        String fallback = (one ? "The fallback " : "The fallbacks ") + nodes;
        String doesNotCount = one ? " does not count" : " do not count";
        return switch (exclusion.reason()) {
            case UNREACHABLE -> coordinator + " cannot reach " + nodes;
            case SILENT -> nodes + " did not answer " + withinTimeout();
            case PENDING -> nodes + " had not answered yet";
            case UNASKED -> nodes + (one ? " was" : " were") + " not asked";
            case NOT_SENT -> "The request to " + nodes + " was not sent: " + exclusion.detail();
            case BROKEN -> "The connection to " + nodes + " has failed";
            case CATCHING_UP -> nodes + (one ? " is" : " are") + " still catching up";
            case FULL -> has + " no room: " + exclusion.detail();
            case TOO_MANY_LARGE_READS ->
                    nodes + (one ? " is" : " are") + " overloaded by other reads of large values";
            case REFUSED -> has + " refused: " + exclusion.detail();
            case FALLBACK -> fallback + doesNotCount;
            case NO_HINT -> fallback + doesNotCount + " without a hint of the key";
            case BEFORE_OWNERS -> fallback + doesNotCount + " until an owner has answered";
            case WITNESS ->
                    fallback + (one ? " was" : " were") + " asked only because an owner is full";
            case SAME_PLACE ->
                    has + " stored it too, but an owner and its fallback count only once";
            case NO_EARLIER_COPY ->
                    nodes + doesNotCount + " without having answered the round before";
            case RESTARTED -> has + " restarted during the request, and may have lost data";
        };
    }

    private String withinTimeout() {
        long millis = quorum.timeoutMillis();
        if (millis == 0) {
            return "in time";
        }
        return "within " + (millis % 1_000 == 0 ? millis / 1_000 + " s" : millis + " ms");
    }

    /** Returns further sentences for those nodes of a group that get the write through a hint. */
    private String hints(Exclusion reason, List<NodeId> group) {
        Map<NodeId, List<NodeId>> byHolder = new TreeMap<>();
        hintHolders.forEach((node, holder) -> {
            if (group.contains(node)) {
                byHolder.computeIfAbsent(holder, _ -> new ArrayList<>()).add(node);
            }
        });
        StringBuilder text = new StringBuilder();
        byHolder.forEach((holder, targets) -> {
            boolean sameSubject =
                    reason.reason() == Exclusion.Reason.UNREACHABLE
                            && holder.equals(coordinator)
                            && targets.equals(group);
            text.append(hint(holder, targets, sameSubject));
        });
        return text.toString();
    }

    /**
     * @param sameSubject whether the text can continue "n1 cannot reach n2"
     */
    private static String hint(NodeId holder, List<NodeId> targets, boolean sameSubject) {
        boolean one = targets.size() == 1;
        return (sameSubject ? ", and" : ". " + holder)
                + (one ? " keeps a hint for " : " keeps hints for ")
                + (sameSubject ? (one ? "it" : "them") : NodeId.list(targets));
    }

    private String whyHintDoesNotCount(NodeId holder) {
        if (!quorum.owners().isEmpty()) {
            return "Only owners count, and hints do not";
        }
        return counted.contains(holder)
                ? "A hint on the same disk as " + holder + "'s copy does not count"
                : "Only a hint that a fallback keeps as its one copy counts toward W";
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
