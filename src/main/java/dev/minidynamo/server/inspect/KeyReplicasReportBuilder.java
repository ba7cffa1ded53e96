package dev.minidynamo.server.inspect;

import dev.minidynamo.api.KeyReplicasReport.Hint;
import dev.minidynamo.api.KeyReplicasReport.Replica;
import dev.minidynamo.server.kv.SiblingResponses;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.PageEntry;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Describes, for each node, the state of its copy of a key (newest, stale, missing or unreachable)
 * and the hints that it keeps for the key.
 */
final class KeyReplicasReportBuilder {

    private final Map<NodeId, Reply> answers;
    private final Map<NodeId, Siblings> siblingsByNode = new TreeMap<>();
    private final @Nullable Version newest;

    /**
     * @param copies the cells of the replicas if the key keeps siblings, otherwise empty. They are
     *     needed because the version of a cell alone does not show which of the concurrent values
     *     the replica has
     */
    KeyReplicasReportBuilder(Map<NodeId, Reply> answers, Map<NodeId, Reply> copies) {
        this.answers = answers;
        this.newest =
                answers.values().stream()
                        .flatMap(KeyReplicasReportBuilder::versions)
                        .max(Comparator.naturalOrder())
                        .orElse(null);
        copies.forEach((node, reply) -> {
            if (reply instanceof Reply.Found(Cell cell)) {
                siblingsByNode.put(node, Siblings.of(cell));
            }
        });
    }

    private static Stream<Version> versions(Reply reply) {
        if (!(reply instanceof Reply.Inspected inspected)) {
            return Stream.of();
        }
        Stream<Version> hinted = inspected.hints().stream().map(Reply.HeldHint::version);
        return inspected.own() == null
                ? hinted
                : Stream.concat(Stream.of(inspected.own().version()), hinted);
    }

    List<Replica> replicas() {
        return answers.entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue()))
                .toList();
    }

    private Replica row(NodeId node, Reply reply) {
        return switch (reply) {
            case Reply.Inspected inspected ->
                    row(node, inspected, inspected.own(), siblingsByNode.get(node));
            case Reply.Refused(Reply.Reason reason, String detail) ->
                    new Replica(node.value(), "refused", reason + ": " + detail);
            case Reply.Failed(Reply.Failure failure, String detail) ->
                    new Replica(node.value(), "unreachable", failure + ": " + detail);
            default -> new Replica(node.value(), "unreachable", "unexpected answer");
        };
    }

    private Replica row(
            NodeId node,
            Reply.Inspected inspected,
            @Nullable PageEntry copy,
            @Nullable Siblings siblings) {
        long deadSince = copy == null ? Long.MAX_VALUE : copy.deadSinceMillis();
        return new Replica(
                node.value(),
                siblings == null ? state(copy) : isBehind(siblings) ? "stale" : "newest",
                copy == null ? null : copy.version().toString(),
                copy == null ? null : copy.version().writer().value(),
                copy == null ? null : copy.version().wallMillis(),
                copy == null ? null : copy.valueBytes(),
                copy == null ? null : inspected.tombstone(),
                deadSince == Long.MAX_VALUE ? null : (Long) deadSince,
                inspected.hints().stream().map(KeyReplicasReportBuilder::hint).toList(),
                siblings == null ? null : SiblingResponses.json(siblings.values()),
                null);
    }

    private String state(@Nullable PageEntry copy) {
        return copy == null ? "missing" : copy.version().equals(newest) ? "newest" : "stale";
    }

    /**
     * Whether another replica has seen a write that the replica with the cell {@code copy} has not
     * seen.
     */
    private boolean isBehind(Siblings copy) {
        return siblingsByNode.values().stream()
                .flatMap(other -> Stream.concat(Stream.of(other.floor()), other.seen().stream()))
                .anyMatch(write -> !copy.hasSeen(write));
    }

    private static Hint hint(Reply.HeldHint held) {
        return new Hint(
                held.target().value(),
                held.version().toString(),
                held.tombstone(),
                held.ageMillis());
    }
}
