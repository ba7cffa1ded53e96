package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.NodeId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The operations that a script uses during one run: to name its keys, to check the cluster, and to
 * report to the page.
 */
final class ScenarioOperations {

    /** Receives what the current step of a scenario observes. */
    interface Log {

        void evidence(String fact);

        /** Says how much of a long step is done. */
        void progress(long done, long total);

        /** Chooses the keys that the table shows beside the steps. */
        void show(List<String> keys);

        void show(ScenarioExchange exchange);

        void show(QuorumTable table);

        void changeDisplay(UnaryOperator<ScenarioDisplay> change);
    }

    private final ScenarioCluster cluster;
    private final Log log;
    private final String prefix = ScenarioKeyNames.prefixOfRun(System.currentTimeMillis());

    ScenarioOperations(ScenarioCluster cluster, Log log) {
        this.cluster = cluster;
        this.log = log;
    }

    ScenarioCluster cluster() {
        return cluster;
    }

    /** Returns a key that no other run has used. */
    String key(String name) {
        return prefix + name;
    }

    /** Removes the prefix of this run from the keys in a text, as the page does. */
    String withoutPrefix(String text) {
        return text.replace(prefix, "");
    }

    boolean isOwnKey(String key) {
        return key.contains(prefix);
    }

    /** Formats a measured time: 412 ms, 1.2 s. */
    static String duration(long millis) {
        return millis < 1_000 ? millis + " ms" : DisplayFormat.micros(millis * 1_000);
    }

    void progress(long done, long total) {
        log.progress(done, total);
    }

    void show(List<String> keys) {
        log.show(keys);
    }

    void show(ScenarioExchange exchange) {
        log.show(exchange);
    }

    void show(QuorumTable table) {
        log.show(table);
    }

    void focusOn(ScenarioDisplay.Focus focus) {
        log.changeDisplay(display -> display.withFocus(focus));
    }

    /** Lets the cards of the big screen say what some nodes have loaded at their start. */
    void showOnCards(Map<String, String> loaded) {
        log.changeDisplay(display -> display.withLoaded(loaded));
    }

    /**
     * Makes the replay of the run open at the most recent fault, even if later steps add more
     * faults.
     */
    void openReplayAtLastFault() {
        log.changeDisplay(display -> display.withFaultBefore(System.currentTimeMillis()));
    }

    /** Shows a write with the default quorum beside the copies. */
    void showPut(String coordinator, String key, String value, ExplainedRequest write) {
        show(ScenarioExchange.of(key, describePut(coordinator, key, value), write));
    }

    /** Describes a write with an explicit W. The text names W if it is not the default. */
    ScenarioExchange exchangeOf(
            String coordinator, String key, String value, int w, ExplainedRequest write) {
        String quorum = w == cluster.config().w() ? "" : " with W=" + w;
        return ScenarioExchange.of(key, describePut(coordinator, key, value) + quorum, write);
    }

    private String describePut(String coordinator, String key, String value) {
        return "Put “%s” into %s through %s".formatted(value, withoutPrefix(key), coordinator);
    }

    /** Reads a key, and shows the read beside the copies. */
    ExplainedRequest readAndShow(String coordinator, String key) {
        ExplainedRequest read = cluster.read(coordinator, key, QuorumChoice.DEFAULT);
        show(
                ScenarioExchange.of(
                        key, "Get " + withoutPrefix(key) + " through " + coordinator, read));
        return read;
    }

    void checkStored(String key, ExplainedRequest write) {
        check(write.succeeded(), ScenarioExchange.describe("write", key, write));
    }

    void evidence(String fact) {
        log.evidence(fact);
    }

    void check(boolean holds, String sentence) {
        if (!holds) {
            throw new ScenarioFailedException(sentence);
        }
    }

    List<NodeProcessView> processes() {
        return cluster.nodes().stream().map(id -> cluster.node(id).view()).toList();
    }

    /** Returns a node that has been ended, started, paused or resumed since {@link #processes}. */
    Optional<NodeId> changedSince(List<NodeProcessView> before) {
        return processes().stream()
                .filter(now -> before.stream().noneMatch(old -> isUnchanged(old, now)))
                .map(NodeProcessView::id)
                .findFirst();
    }

    private static boolean isUnchanged(NodeProcessView old, NodeProcessView now) {
        boolean unknown =
                old.state() == ProcessState.UNKNOWN || now.state() == ProcessState.UNKNOWN;
        boolean sameProcess =
                Objects.equals(old.pid(), now.pid())
                        && old.state().running() == now.state().running();
        boolean samePause =
                (old.state() == ProcessState.PAUSED) == (now.state() == ProcessState.PAUSED);
        return old.id().equals(now.id()) && (unknown || (sameProcess && samePause));
    }

    void kill(String... nodes) {
        cluster.updatePages();
        actInParallel(Action.KILL, nodes);
        evidence(
                DisplayFormat.list(List.of(nodes))
                        + (nodes.length == 1 ? " is down" : " are down"));
    }

    /**
     * Starts nodes and waits until they are up. Each node gets the temporary settings as soon as it
     * is up, even if another one is slower.
     */
    void start(String... nodes) throws InterruptedException {
        actInParallel(Action.RESTART, nodes);
        List<String> starting = new ArrayList<>(List.of(nodes));
        long tookMillis = 0;
        while (!starting.isEmpty()) {
            tookMillis +=
                    cluster.await(
                            DisplayFormat.list(starting) + " to be up",
                            () -> starting.removeIf(cluster::isUp));
            cluster.resendSettings();
        }
        evidence(
                DisplayFormat.list(List.of(nodes))
                        + (nodes.length == 1 ? " is" : " are")
                        + " up after "
                        + duration(tookMillis));
    }

    private void actInParallel(Action action, String... nodes) {
        try {
            Stream.of(nodes)
                    .map(name ->
                            CompletableFuture.runAsync(
                                    () -> cluster.act(name, action),
                                    run -> new Thread(run).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            Throwable reason = Objects.requireNonNullElse(e.getCause(), e);
            throw new ControlException(String.valueOf(reason.getMessage()), e);
        }
    }
}
