package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.AntiEntropyCommand;
import dev.minidynamo.api.HintCommand;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.copies.ScenarioKeyNames;
import dev.minidynamo.dashboard.process.ControlException;
import dev.minidynamo.dashboard.process.LinkFaultRequest;
import dev.minidynamo.dashboard.process.NodeProcessControl.Action;
import dev.minidynamo.dashboard.process.NodeProcessView;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The operations of scenarios on a running cluster. Users can do the same with the page and curl.
 */
class ScenarioOperations extends ScenarioClient {

    /** The time for which a request is repeated if a node does not accept it. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The time after which nodes end the temporary settings of a scenario, even if the dashboard is
     * gone.
     */
    private static final int SETTING_SECONDS = 600;

    /** Receives what the current step of a scenario observes. */
    interface Log {

        void evidence(String fact);

        /** Says how much of a long step is done. */
        void progress(long done, long total);

        /** Chooses the keys that the table shows beside the steps. */
        void show(List<String> keys);

        void show(ScenarioExchange exchange);
    }

    private final ControlService control;
    private final AddedNodeFile addedNodeFile;
    private final Log log;

    /** The temporary settings of this scenario: the JSON that every node gets, by path. */
    private final Map<String, Record> settings = new LinkedHashMap<>();

    private final String prefix = ScenarioKeyNames.prefixOfRun(System.currentTimeMillis());

    private final List<LinkFaultRequest> cuts = new ArrayList<>();

    private String addedNode = "";

    /** The maximum time to wait for a condition. */
    Duration timeout = Duration.ofSeconds(90);

    ScenarioOperations(
            ClusterPoller poller,
            ProcessSupervisor supervisor,
            NodeClient http,
            ControlService control,
            AddedNodeFile addedNodeFile,
            Log log) {
        super(poller, supervisor, http);
        this.control = control;
        this.addedNodeFile = addedNodeFile;
        this.log = log;
    }

    /** Returns a key that no other run has used. */
    final String key(String name) {
        return prefix + name;
    }

    /** Returns a text in which the keys of this run are named as on the page. */
    final String withoutPrefix(String text) {
        return text.replace(prefix, "");
    }

    final boolean isOwnKey(String key) {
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

    /** Shows a write of one key beside the copies. */
    void showPut(String coordinator, String key, String value, Write write) {
        String request =
                "Put “%s” into %s through %s".formatted(value, withoutPrefix(key), coordinator);
        show(ScenarioExchange.of(key, request, write));
    }

    /** Reads a key, and shows the read beside the copies. */
    Read readAndShow(String coordinator, String key) {
        Read read = read(coordinator, key);
        show(
                ScenarioExchange.of(
                        key, "Get " + withoutPrefix(key) + " through " + coordinator, read));
        return read;
    }

    void checkStored(String key, Write write) {
        check(write.acknowledged(), write.describe(key));
    }

    void evidence(String fact) {
        log.evidence(fact);
    }

    void check(boolean holds, String sentence) {
        if (!holds) {
            throw new ScenarioFailedException(sentence);
        }
    }

    /**
     * Waits for a condition, which {@code what} describes. Returns the time that it took, in
     * milliseconds. Fails if the time exceeds {@link #timeout}.
     */
    long await(String what, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        for (String reason = whyNot(condition); reason != null; reason = whyNot(condition)) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                String time = DisplayFormat.duration(timeout.toMillis());
                throw new ScenarioFailedException(
                        "After " + time + ", still waiting for " + what + "." + reason);
            }
            Thread.sleep(50);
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

    /**
     * Waits until every node has received the keys that it owns. A node that lacks keys would fetch
     * them after its next start, together with the writes that it misses in the scenario.
     */
    void awaitNodesHaveTheirKeys() throws InterruptedException {
        await(
                "every node to have its keys",
                () ->
                        reports().values().stream()
                                .allMatch(node -> node.synchronised() && node.pending().isEmpty()));
    }

    /** Whether {@link #heal} would change something that the page shows. */
    final boolean needsHealing() {
        return hasFaults() || nodes().contains(addedNode);
    }

    final List<NodeProcessView> processes() {
        return nodes().stream().map(id -> node(id).view()).toList();
    }

    /** Returns a node that has been ended, started, paused or resumed since {@link #processes}. */
    final Optional<NodeId> changedSince(List<NodeProcessView> before) {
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

    /** Ends the temporary settings of the scenario, and leaves nodes and links as they are. */
    void endSettings() throws InterruptedException {
        settings.clear();
        retry(control::endTemporarySettings);
        evidence("anti-entropy and the delivery of hints have their usual settings");
    }

    /** Renews the settings and the cut links, which would otherwise expire during a long talk. */
    void renewFaults() throws InterruptedException {
        resendSettings();
        cuts.forEach(control::renewLinkFault);
    }

    /** Ends all faults, and enables the delivery of hints for the time of the scenario. */
    void begin() throws InterruptedException {
        heal();
        setHintDeliveryEnabled(true);
    }

    /**
     * Ends all faults and the temporary settings of the scenario, and removes the node that it
     * added. Ends the settings twice, because nodes that are down do not receive the first request.
     */
    void heal() throws InterruptedException {
        settings.clear();
        List<String> _ = control.endFaults();
        await("every node to be up", () -> areUp(nodes()));
        retry(control::endFaults);
        evidence("all " + nodes().size() + " nodes are up, and no fault is left");
        if (nodes().contains(addedNode)) {
            await(addedNode + " to be told to leave", () -> leave(addedNode));
            await(addedNode + " to leave", () -> !nodes().contains(addedNode));
            evidence(addedNode + " has left, and the other nodes have taken over its keys");
        }
        if (!addedNode.isEmpty()) {
            addedNodeFile.forget();
        }
    }

    /**
     * Repeats an attempt until it returns no failures. Throws {@link ScenarioFailedException} if
     * there are still failures after {@link #RETRY_TIMEOUT}.
     */
    private static void retry(Supplier<List<String>> attempt) throws InterruptedException {
        long deadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        for (List<String> failures = attempt.get(); !failures.isEmpty(); failures = attempt.get()) {
            if (System.nanoTime() > deadline) {
                throw new ScenarioFailedException(String.join(" ", failures));
            }
            Thread.sleep(100);
        }
    }

    /** Enables or disables anti-entropy on all nodes, for the time of the scenario. */
    void setAntiEntropyEnabled(boolean enabled) throws InterruptedException {
        applySetting(ControlService.ANTI_ENTROPY, new AntiEntropyCommand(enabled, SETTING_SECONDS));
    }

    /** Enables or disables the delivery of hints on all nodes, for the time of the scenario. */
    void setHintDeliveryEnabled(boolean enabled) throws InterruptedException {
        applySetting(ControlService.HINTS, new HintCommand(!enabled, SETTING_SECONDS));
    }

    private void applySetting(String path, Record command) throws InterruptedException {
        settings.put(path, command);
        resendSettings();
    }

    /**
     * Sends the temporary settings again, because nodes that were started in the meantime do not
     * have them, and because the settings end after {@link #SETTING_SECONDS}.
     */
    void resendSettings() throws InterruptedException {
        for (Map.Entry<String, Record> setting : settings.entrySet()) {
            retry(() -> control.sendToRunningNodes("POST", setting.getKey(), setting.getValue()));
        }
    }

    void dropHints(String target) throws InterruptedException {
        retry(() ->
                control.sendToRunningNodes(
                        "DELETE", ControlService.HINTS + "?target=" + target, null));
    }

    /**
     * Adds a node and returns its name. Throws {@link ScenarioFailedException} if the node cannot
     * join.
     */
    String join() {
        return changeRing(() -> {
            addedNode = control.nextName();
            addedNodeFile.remember(addedNode);
            control.add(addedNode);
            return addedNode;
        });
    }

    /** Makes a node leave the ring. Its process ends when it has handed over its data. */
    boolean leave(String node) {
        return !changeRing(() -> control.remove(node, false)).isEmpty();
    }

    private static String changeRing(Supplier<String> change) {
        try {
            return change.get();
        } catch (ControlException e) {
            if (e.status() != HttpStatus.CONFLICT) {
                throw e; // the node is unknown, so await() must not try again
            }
            throw new ScenarioFailedException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Cuts all links of a node. This also works while the node is not running, because the nodes at
     * the other ends block the messages.
     */
    void cutOff(String node) {
        for (String other : nodes()) {
            if (!other.equals(node)) {
                LinkFaultRequest cut = LinkFaultRequest.cut(node, other);
                control.injectLinkFault(cut);
                cuts.add(cut);
            }
        }
    }

    void clearLinkFaults() throws InterruptedException {
        cuts.clear();
        retry(control::clearLinkFaults);
    }

    void kill(String... nodes) {
        actInParallel(Action.KILL, nodes);
        evidence(
                DisplayFormat.list(List.of(nodes))
                        + (nodes.length == 1 ? " is down" : " are down"));
    }

    void start(String... nodes) throws InterruptedException {
        actInParallel(Action.RESTART, nodes);
        String all = DisplayFormat.list(List.of(nodes));
        long tookMillis = await(all + " to be up", () -> areUp(List.of(nodes)));
        resendSettings();
        evidence(all + (nodes.length == 1 ? " is" : " are") + " up after " + duration(tookMillis));
    }

    private boolean areUp(List<String> nodes) {
        return nodes.stream().allMatch(node -> node(node).view().state() == ProcessState.UP);
    }

    /** Carries out an action on several nodes at the same time. */
    private void actInParallel(Action action, String... nodes) {
        try {
            Stream.of(nodes)
                    .map(name ->
                            CompletableFuture.runAsync(
                                    () -> act(name, action), run -> new Thread(run).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            Throwable reason = Objects.requireNonNullElse(e.getCause(), e);
            throw new ControlException(String.valueOf(reason.getMessage()), e);
        }
    }
}
