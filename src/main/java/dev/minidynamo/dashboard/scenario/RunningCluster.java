package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.AntiEntropyCommand;
import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.api.HintCommand;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Polling;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.NodeStart;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.control.FaultWaiter;
import dev.minidynamo.dashboard.control.LinkChange;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessControl;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Gives one run of a scenario access to the real nodes. It does nothing that a user could not also
 * do with the page and curl.
 */
final class RunningCluster implements ScenarioCluster {

    /**
     * The maximum time to wait for a condition. It is long enough for a node to start on a slow
     * machine.
     */
    private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(90);

    /** The time for which a request is repeated if a node does not accept it. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The time after which nodes end the temporary settings of a scenario, even if the dashboard is
     * gone.
     */
    private static final int SETTING_SECONDS = 600;

    private final ClusterPoller poller;
    private final ProcessSupervisor supervisor;
    private final ScenarioClient client;
    private final ControlService control;
    private final FaultWaiter waiter;
    private final AddedNodeFile addedNodeFile;

    /** The temporary settings of this scenario: the request that every node gets, by its kind. */
    private final Map<Class<?>, Function<NodeApi, NodeResult<?>>> settings = new LinkedHashMap<>();

    private final List<LinkChange> linkFaults = new ArrayList<>();
    private String addedNode = "";

    /**
     * The name of the node to add. It is chosen only once, because the texts of the steps contain
     * it, and the next free name could change during the run.
     */
    private @Nullable String newName;

    RunningCluster(
            ClusterPoller poller,
            ProcessSupervisor supervisor,
            NodeClient http,
            ControlService control,
            FaultWaiter waiter,
            AddedNodeFile addedNodeFile) {
        this.poller = poller;
        this.supervisor = supervisor;
        this.client = new ScenarioClient(supervisor, http);
        this.control = control;
        this.waiter = waiter;
        this.addedNodeFile = addedNodeFile;
    }

    @Override
    public Ring ring() {
        return poller.ring();
    }

    @Override
    public NodeProcessControl node(String id) {
        return supervisor.node(new NodeId(id));
    }

    @Override
    public void act(String id, NodeProcessControl.Action action) {
        supervisor.act(new NodeId(id), action);
    }

    @Override
    public Duration timeout() {
        return WAIT_TIMEOUT;
    }

    @Override
    public Map<String, NodeReport> reports() {
        return client.reports();
    }

    @Override
    public void updatePages() {
        poller.look();
    }

    @Override
    public Map<String, NodeStart> starts() {
        poller.look();
        ClusterSnapshot snapshot = poller.snapshot();
        Map<String, NodeStart> starts = new LinkedHashMap<>();
        for (NodeSnapshot node : snapshot.nodes()) {
            NodeStart.of(snapshot, node).ifPresent(start -> starts.put(node.id(), start));
        }
        return starts;
    }

    @Override
    public void takeSnapshot(String node) {
        String _ = control.maintain(node, NodeApi::snapshot);
    }

    @Override
    public ExplainedRequest tryRead(String coordinator, String key, QuorumChoice quorum) {
        return client.read(coordinator, key, quorum);
    }

    @Override
    public ExplainedRequest write(
            String coordinator,
            String key,
            @Nullable String value,
            String context,
            QuorumChoice quorum,
            @Nullable ConditionHeader condition) {
        return client.write(coordinator, key, value, context, quorum, condition);
    }

    @Override
    public List<KeyReplicasReport.Replica> inspect(String coordinator, String key) {
        return client.inspect(coordinator, key);
    }

    @Override
    public boolean needsHealing() {
        poller.look();
        ClusterSnapshot snapshot = poller.snapshot();
        return snapshot.faults() > 0 || !snapshot.catchingUp().isEmpty() || hasAddedNode();
    }

    /** Whether the node that the scenario has added is still there, even if it has not joined. */
    private boolean hasAddedNode() {
        return supervisor.views().stream().anyMatch(node -> node.id().value().equals(addedNode));
    }

    @Override
    public Optional<String> nextNode() {
        try {
            return Optional.of(newName());
        } catch (ControlException runByAgents) {
            return Optional.empty();
        }
    }

    private String newName() {
        if (newName == null) {
            newName = control.nextName();
        }
        return newName;
    }

    @Override
    public void endSettings() throws InterruptedException {
        settings.clear();
        retry(control::endTemporarySettings);
    }

    @Override
    public void renewFaults() throws InterruptedException {
        resendSettings();
        linkFaults.forEach(control::renew);
    }

    @Override
    public void begin(Consumer<String> evidence) throws InterruptedException {
        heal(evidence);
        setHintDeliveryEnabled(true);
        awaitSettled();
    }

    /**
     * Calls {@code endFaults} twice: nodes that are down miss the first request to end the
     * temporary settings, so it is repeated once all nodes are up.
     */
    @Override
    public void heal(Consumer<String> evidence) throws InterruptedException {
        settings.clear();
        linkFaults.clear();
        List<String> _ = control.endFaults();
        await("every node to be up", () -> nodes().stream().allMatch(this::isUp));
        retry(control::endFaults);
        evidence.accept("all " + nodes().size() + " nodes are up, and no fault is left");
        if (hasAddedNode()) {
            boolean joined = nodes().contains(addedNode);
            await(addedNode + " to be told to leave", () -> leave(addedNode));
            await(addedNode + " to leave", () -> !hasAddedNode());
            evidence.accept(
                    addedNode
                            + (joined
                                    ? " has left, and the other nodes have taken over its keys"
                                    : " is gone again"));
        }
        if (!addedNode.isEmpty()) {
            addedNodeFile.forget();
        }
    }

    @Override
    public void awaitSettled() throws InterruptedException {
        SettledCheck check = new SettledCheck();
        await(
                "the cluster to settle",
                () -> {
                    List<String> missing = check.missing(ring().nodes(), reports().values());
                    if (!missing.isEmpty()) {
                        throw new ScenarioFailedException(String.join(" ", missing));
                    }
                    return true;
                });
        poller.look();
    }

    /**
     * Repeats an attempt until it returns no failures. Throws {@link ScenarioFailedException} if
     * there are still failures after {@link #RETRY_TIMEOUT}.
     */
    private static void retry(Supplier<List<String>> attempt) throws InterruptedException {
        List<String> failures = Polling.atMost(RETRY_TIMEOUT).until(attempt, List::isEmpty);
        if (!failures.isEmpty()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new ScenarioFailedException(String.join(" ", failures));
        }
    }

    @Override
    public void setAntiEntropyEnabled(boolean enabled) throws InterruptedException {
        AntiEntropyCommand command = new AntiEntropyCommand(enabled, SETTING_SECONDS);
        settings.put(AntiEntropyCommand.class, node -> node.setAntiEntropy(command));
        resendSettings();
    }

    @Override
    public void setHintDeliveryEnabled(boolean enabled) throws InterruptedException {
        HintCommand command = new HintCommand(!enabled, SETTING_SECONDS);
        settings.put(HintCommand.class, node -> node.setHintDelivery(command));
        resendSettings();
    }

    @Override
    public void resendSettings() throws InterruptedException {
        for (Function<NodeApi, NodeResult<?>> setting : settings.values()) {
            retry(() -> control.sendToRunningNodes(setting));
        }
    }

    @Override
    public void dropHints(String target) throws InterruptedException {
        retry(() -> control.sendToRunningNodes(node -> node.dropHints(target)));
    }

    @Override
    public String join() throws InterruptedException {
        String _ =
                changeRing(() -> {
                    addedNode = newName();
                    addedNodeFile.remember(addedNode);
                    return control.add(addedNode);
                });
        awaitSettled();
        return addedNode;
    }

    @Override
    public boolean leave(String node) {
        return !changeRing(() -> control.remove(node, false)).isEmpty();
    }

    private static String changeRing(Supplier<String> change) {
        try {
            return change.get();
        } catch (ControlException e) {
            if (e.status() != HttpStatus.CONFLICT) {
                // This is not a temporary conflict (the node may be unknown, for example), so
                // await() must not retry.
                throw e;
            }
            throw new ScenarioFailedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void slowDown(String node, int delayMillis) {
        changeLinks(
                control.planLinkFault(
                        new ControlRequests.Link(
                                node, null, "slow", delayMillis, 0, SETTING_SECONDS, false)));
    }

    @Override
    public void cutOff(String node) {
        changeLinks(splitOf(node));
    }

    private void changeLinks(LinkChange change) {
        String _ = control.changeLinks(change);
        linkFaults.add(change);
    }

    private LinkChange splitOf(String node) {
        return control.planSplit(new ControlRequests.Split(List.of(node), null, false));
    }

    @Override
    public void awaitKillNoticed(String node) {
        poller.look(); // an older snapshot would show a node that runs
        waiter.awaitNoticed(node, NodeProcessControl.Action.KILL);
    }

    @Override
    public void awaitCutOffNoticed(String node) {
        waiter.awaitNoticed(splitOf(node));
    }

    @Override
    public void clearLinkFaults() throws InterruptedException {
        linkFaults.clear();
        retry(control::clearLinkFaults);
    }
}
