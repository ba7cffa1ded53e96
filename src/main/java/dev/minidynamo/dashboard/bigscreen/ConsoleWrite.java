package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ResponseExplainer.UnseenPut;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A successful write of the console, and the earlier ones that its client could not see.
 *
 * <p>Example: the network is split, rice is put on one side, and then cake on the other. The writer
 * of cake could not see rice. If soup is put after the heal, its writer could have read cake.
 *
 * @param value null for a delete
 * @param acknowledgedBy the nodes that had stored the write when it was answered
 * @param unseen the oldest first; each of them has an empty list itself
 */
record ConsoleWrite(
        @Nullable ValueLabel value,
        long versionMillis,
        List<String> acknowledgedBy,
        List<ConsoleWrite> unseen) {

    /**
     * @param before the cluster just before the write
     * @param previous the last successful write of the same key, if there is one
     */
    static ConsoleWrite of(
            ConsoleForm form,
            ExplainResponse response,
            ClusterSnapshot before,
            @Nullable ConsoleWrite previous) {
        List<ConsoleWrite> unseen = new ArrayList<>();
        if (previous != null) {
            unseen.addAll(previous.unseen);
            unseen.add(
                    new ConsoleWrite(
                            previous.value,
                            previous.versionMillis,
                            previous.acknowledgedBy,
                            List.of()));
            unseen.removeIf(write -> write.mayBeVisible(form, before));
        }
        return new ConsoleWrite(
                form.puts() ? ValueLabel.ofText(form.value()) : null,
                Objects.requireNonNullElse(response.writtenAtMillis(), 0L),
                response.replicas().stream()
                        .filter(replica ->
                                replica.kind() == ReplicaAnswer.Kind.ACK
                                        || replica.kind() == ReplicaAnswer.Kind.SUPERSEDED)
                        .map(ExplainResponse.Replica::node)
                        .toList(),
                // Only the last one is ever named, unless a later write can see it.
                List.copyOf(
                        unseen.subList(
                                Math.max(0, unseen.size() - ConsoleHistory.MAX_SHOWN),
                                unseen.size())));
    }

    /** Whether a node that the coordinator of a request can reach may have this write. */
    private boolean mayBeVisible(ConsoleForm request, ClusterSnapshot cluster) {
        Key key = request.key().key();
        Stream<String> holders =
                cluster.copies().compare(key, cluster.ring()).holdings().stream()
                        .filter(holding ->
                                holding.cells()
                                        .anyMatch(cell ->
                                                cell.version().wallMillis() == versionMillis))
                        .map(holding -> holding.node().value());
        return Stream.concat(acknowledgedBy.stream(), holders)
                .anyMatch(node -> mayReach(request.node(), node, cluster));
    }

    /** The opinions of the nodes do not count, because they lag behind a heal. */
    private static boolean mayReach(String from, String to, ClusterSnapshot cluster) {
        return cluster.links().stream().noneMatch(link -> link.cuts(from, to))
                && cluster.node(to)
                        .filter(node ->
                                node.answering()
                                        || node.view().state() == ProcessState.STARTING
                                        || node.view().state() == ProcessState.UP)
                        .isPresent();
    }

    /** Returns the values that this write has overwritten unseen. */
    Stream<UnseenPut> unseenPuts() {
        return unseen.stream()
                .filter(write -> write.versionMillis < versionMillis)
                .flatMap(write -> Stream.ofNullable(write.value))
                .map(lost -> new UnseenPut(lost, versionMillis));
    }
}
