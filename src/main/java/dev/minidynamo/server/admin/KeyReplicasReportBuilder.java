package dev.minidynamo.server.admin;

import dev.minidynamo.client.KeyReplicasReport.Hint;
import dev.minidynamo.client.KeyReplicasReport.Replica;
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

/** Describes what each node stores of a key: newest, stale, missing or unreachable, and hints. */
final class KeyReplicasReportBuilder {

    private final Map<NodeId, Reply> answers;
    private final Map<NodeId, Siblings> held = new TreeMap<>();
    private final @Nullable Version newest;

    /**
     * @param copies the cells of the replicas if the key keeps siblings, otherwise empty. The
     *     version of a cell does not show which of the concurrent values the replica has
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
                held.put(node, Siblings.of(cell));
            }
        });
    }

    private static Stream<Version> versions(Reply reply) {
        if (!(reply instanceof Reply.Inspected is)) {
            return Stream.of();
        }
        Stream<Version> hinted = is.hints().stream().map(Reply.HeldHint::version);
        return is.own() == null ? hinted : Stream.concat(Stream.of(is.own().version()), hinted);
    }

    List<Replica> replicas() {
        return answers.entrySet().stream().map(one -> row(one.getKey(), one.getValue())).toList();
    }

    private Replica row(NodeId node, Reply reply) {
        return switch (reply) {
            case Reply.Inspected is -> row(node, is, is.own(), held.get(node));
            case Reply.Refused(Reply.Reason reason, String detail) ->
                    new Replica(node.value(), "refused", reason + ": " + detail);
            case Reply.Failed(Reply.Failure failure, String detail) ->
                    new Replica(node.value(), "unreachable", failure + ": " + detail);
            default -> new Replica(node.value(), "unreachable", "unexpected answer");
        };
    }

    private Replica row(
            NodeId node, Reply.Inspected is, @Nullable PageEntry own, @Nullable Siblings several) {
        long deadSince = own == null ? Long.MAX_VALUE : own.deadSinceMillis();
        return new Replica(
                node.value(),
                several == null ? word(own) : isBehind(several) ? "stale" : "newest",
                own == null ? null : own.version().toString(),
                own == null ? null : own.version().writer().value(),
                own == null ? null : own.version().wallMillis(),
                own == null ? null : own.valueBytes(),
                own == null ? null : is.tombstone(),
                deadSince == Long.MAX_VALUE ? null : (Long) deadSince,
                is.hints().stream().map(KeyReplicasReportBuilder::hint).toList(),
                several == null ? null : SiblingResponses.json(several.values()),
                null);
    }

    private String word(@Nullable PageEntry own) {
        return own == null ? "missing" : own.version().equals(newest) ? "newest" : "stale";
    }

    /**
     * Whether another replica has seen a write that the replica with the cell {@code own} has not
     * seen.
     */
    private boolean isBehind(Siblings own) {
        return held.values().stream()
                .flatMap(other -> Stream.concat(Stream.of(other.floor()), other.seen().stream()))
                .anyMatch(write -> !own.hasSeen(write));
    }

    private static Hint hint(Reply.HeldHint is) {
        return new Hint(
                is.target().value(), is.version().toString(), is.tombstone(), is.ageMillis());
    }
}
