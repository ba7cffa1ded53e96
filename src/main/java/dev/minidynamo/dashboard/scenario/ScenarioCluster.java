package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.Polling;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeStart;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.process.NodeProcessControl;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The cluster on which a scenario runs. A method throws {@link ScenarioFailedException} if the
 * nodes do not do what it asks.
 */
interface ScenarioCluster {

    // ---- the nodes

    Ring ring();

    NodeProcessControl node(String id);

    void act(String id, Action action);

    /** Returns the reports of the nodes that answer. */
    Map<String, NodeReport> reports();

    /**
     * Waits until the pages have the current state of the nodes. Call it before a kill, because the
     * pages keep showing the last state of a dead node.
     */
    void updatePages();

    /** Makes a node write a snapshot, and waits for it. */
    void takeSnapshot(String node);

    /** Returns what each node has loaded at its start, if it has found data. */
    Map<String, NodeStart> starts();

    /** Returns the name that {@link #join} would use; nothing if the dashboard cannot add nodes. */
    Optional<String> nextNode();

    /**
     * Adds a node, which {@link #heal} removes again. Returns its name once the cluster is settled.
     */
    String join() throws InterruptedException;

    /** Makes a node leave the ring. Its process ends when it has handed over its data. */
    boolean leave(String node);

    // ---- requests

    /** Reads a key. A failure of the request is in the result. */
    ExplainedRequest tryRead(String coordinator, String key, QuorumChoice quorum);

    /**
     * Writes a value, or deletes the key if {@code value} is null. A failure of the request is in
     * the result.
     *
     * @param context the context of an earlier read whose values the write replaces, or ""
     */
    ExplainedRequest write(
            String coordinator,
            String key,
            @Nullable String value,
            String context,
            QuorumChoice quorum,
            @Nullable ConditionHeader condition);

    /** Returns what each node stores for a key. Unlike a read, this repairs no replica. */
    List<KeyReplicasReport.Replica> inspect(String coordinator, String key);

    // ---- faults and temporary settings

    /** Delays the messages on all links of a node. */
    void slowDown(String node, int delayMillis);

    /** Cuts all links of a node. */
    void cutOff(String node);

    /**
     * Waits until the other nodes consider a killed node down. Until then, a request that fails
     * takes its whole timeout.
     */
    void awaitKillNoticed(String node);

    /** Waits until a node that is cut off and the other nodes consider each other down. */
    void awaitCutOffNoticed(String node);

    void clearLinkFaults() throws InterruptedException;

    void dropHints(String target) throws InterruptedException;

    /** Enables or disables anti-entropy on all nodes, for the time of the scenario. */
    void setAntiEntropyEnabled(boolean enabled) throws InterruptedException;

    /** Enables or disables the delivery of hints on all nodes, for the time of the scenario. */
    void setHintDeliveryEnabled(boolean enabled) throws InterruptedException;

    /** Sends the temporary settings again, for nodes that have been started in the meantime. */
    void resendSettings() throws InterruptedException;

    /**
     * Renews the settings and the faults of links, which would otherwise expire during a long talk.
     */
    void renewFaults() throws InterruptedException;

    /** Ends the temporary settings of the scenario, and leaves nodes and links as they are. */
    void endSettings() throws InterruptedException;

    /** Whether {@link #heal} would change something that the page shows. */
    boolean needsHealing();

    /**
     * Heals the cluster, enables the delivery of hints for the time of the scenario, and waits
     * until the cluster is settled.
     */
    void begin(Consumer<String> evidence) throws InterruptedException;

    /** Ends all faults and the temporary settings, and removes the node that the scenario added. */
    void heal(Consumer<String> evidence) throws InterruptedException;

    /** Waits until the cluster is settled; see {@link SettledCheck}. */
    void awaitSettled() throws InterruptedException;

    /** Returns the maximum time to wait for a condition. */
    Duration timeout();

    // ---- what follows from the methods above

    default ClusterConfig config() {
        return ring().members().config();
    }

    /**
     * Returns the ring as it will be once a node has joined. The node gets a dummy address, because
     * addresses do not affect the ring.
     */
    default Ring ringWith(String node) {
        return new Ring(
                ring().members()
                        .with(new ClusterConfig.Member(new NodeId(node), node + ":1", "", null)));
    }

    default List<String> nodes() {
        return ring().nodes().stream().map(NodeId::value).toList();
    }

    default ExplainedRequest read(String coordinator, String key, QuorumChoice quorum) {
        ExplainedRequest read = tryRead(coordinator, key, quorum);
        if (!read.succeeded()) {
            throw new ScenarioFailedException(ScenarioExchange.describe("read", key, read));
        }
        return read;
    }

    /** Reads the value of a key with the default quorum; returns null if there is none. */
    default @Nullable String get(String coordinator, String key) {
        List<String> values = read(coordinator, key, QuorumChoice.DEFAULT).values();
        return values.isEmpty() ? null : values.getFirst();
    }

    /** Writes a value, or deletes the key if {@code value} is null. */
    default ExplainedRequest write(String coordinator, String key, @Nullable String value) {
        return write(coordinator, key, value, QuorumChoice.DEFAULT);
    }

    default ExplainedRequest write(
            String coordinator, String key, @Nullable String value, QuorumChoice quorum) {
        return write(coordinator, key, value, "", quorum, null);
    }

    default NodeReport report(String node) {
        NodeReport report = reports().get(node);
        if (report == null) {
            throw new ScenarioFailedException(node + " does not answer.");
        }
        return report;
    }

    default long hintsFor(String target) {
        return reports().values().stream().mapToLong(report -> report.hintsFor(target)).sum();
    }

    /** Returns the node that keeps the most hints for {@code target}. */
    default String keeperOfHints(String target) {
        return reports().entrySet().stream()
                .max(Comparator.comparingLong(node -> node.getValue().hintsFor(target)))
                .orElseThrow(() -> new ScenarioFailedException("No node answers."))
                .getKey();
    }

    default boolean isUp(String node) {
        return node(node).view().state() == ProcessState.UP;
    }

    /**
     * Waits for a condition, which {@code what} describes. Returns the time that it took, in
     * milliseconds. Fails if the time exceeds {@link #timeout}.
     */
    default long await(String what, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        Optional<String> reason =
                Polling.atMost(timeout())
                        .until(() -> Optional.ofNullable(whyNot(condition)), Optional::isEmpty);
        if (reason.isPresent()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            String time = DisplayFormat.duration(timeout().toMillis());
            throw new ScenarioFailedException(
                    "After " + time + ", still waiting for " + what + "." + reason.get());
        }
        return (System.nanoTime() - start) / Clock.NANOS_PER_MILLI;
    }

    /**
     * Returns null if the condition holds, or else the reason, which can be an empty text. A
     * request that fails means only that the condition does not hold yet, because the node may
     * answer later.
     */
    private static @Nullable String whyNot(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean() ? null : "";
        } catch (ScenarioFailedException e) {
            return " " + e.getMessage();
        }
    }
}
