package dev.minidynamo.dashboard.scenario;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

import dev.minidynamo.api.ScenarioSummary;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.control.FaultWaiter;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.ProcessSupervisor;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs scenarios, one at a time, and keeps the last run of each. */
@Service
public final class ScenarioService {

    public record Entry(@JsonUnwrapped Scenario scenario, @Nullable ScenarioRun last)
            implements ScenarioReport {}

    private final List<Scenario> scenarios;
    private final Supplier<ScenarioCluster> clusters;
    private final Consumer<String> onChange;
    private final Map<String, ScenarioRunner> runners = new HashMap<>();
    private final AddedNodeFile addedNode;
    private @Nullable ScenarioRunner current;

    @Autowired
    ScenarioService(
            ClusterPoller poller,
            ProcessSupervisor supervisor,
            NodeClient http,
            ControlService control,
            FaultWaiter waiter,
            EventStreamHub hub,
            AddedNodeFile addedNode) {
        this(
                ScenarioCatalog.ALL,
                addedNode,
                () -> new RunningCluster(poller, supervisor, http, control, waiter, addedNode),
                // Pages get the step together with its effect on the nodes.
                _ -> poller.pollSoon());
        poller.onSnapshot(_ -> forgetAddedNodeIfGone(supervisor));
    }

    /** {@code onChange} receives the name of a scenario whenever its run has changed. */
    ScenarioService(
            List<Scenario> scenarios,
            AddedNodeFile addedNode,
            Supplier<ScenarioCluster> clusters,
            Consumer<String> onChange) {
        this.scenarios = scenarios;
        this.addedNode = addedNode;
        this.clusters = clusters;
        this.onChange = onChange;
    }

    public synchronized List<Entry> all() {
        return scenarios.stream()
                .map(scenario -> new Entry(scenario, lastRun(scenario.name())))
                .toList();
    }

    public List<ScenarioSummary> summaries() {
        return scenarios.stream()
                .map(one -> new ScenarioSummary(one.name(), one.title(), one.proves()))
                .toList();
    }

    public synchronized Entry find(String name) {
        List<String> names = scenarios.stream().map(Scenario::name).toList();
        if (!names.contains(name)) {
            throw ControlException.notFound(
                    "There is no scenario \"%s\"; it must be one of %s.".formatted(name, names));
        }
        return all().get(names.indexOf(name));
    }

    /**
     * Returns what a page shows. A running scenario is shown on every page. Otherwise a page gets
     * the last run of the scenario that it names, or the list if there is no such run.
     *
     * @param name the scenario that the page names; if it is null and no scenario is running, the
     *     result is null
     */
    public synchronized @Nullable ScenarioPanel panel(@Nullable String name) {
        if (current != null && current.running()) {
            return panelOf(current.snapshot().scenario());
        }
        return name == null ? null : panelOf(name);
    }

    /** Returns the last run of a scenario, or the list if it has not run or does not exist. */
    private ScenarioPanel panelOf(String name) {
        List<ScenarioPanel.Item> items = all().stream().map(ScenarioPanel.Item::of).toList();
        ScenarioPanel.Item shown =
                items.stream()
                        .filter(item -> item.name().equals(name))
                        .findFirst()
                        .orElse(items.getFirst());
        ScenarioRunner last = runners.get(name);
        return last == null
                ? new ScenarioPanel(items, shown, null, false)
                : new ScenarioPanel(
                        items, shown, ScenarioStory.of(last.snapshot()), last.waitsForUser());
    }

    /**
     * Starts a run and returns immediately; throws an exception if another one is running.
     *
     * @param waitsForUser whether each pause lasts until {@link #next} is called
     * @param pause how long the run waits before each step, and before the final healing. If it is
     *     zero, there is no pause before the healing, even if {@code waitsForUser} is true
     */
    public synchronized ScenarioRun start(String name, boolean waitsForUser, Duration pause) {
        Scenario scenario = find(name).scenario();
        requireNoneRunning();
        current =
                new ScenarioRunner(
                        scenario, waitsForUser, pause, () -> onChange.accept(name), clusters.get());
        runners.put(name, current);
        current.start();
        return current.snapshot();
    }

    public Optional<ScenarioRun> running() {
        return activeRunner().map(ScenarioRunner::snapshot);
    }

    synchronized Optional<ScenarioRunner> activeRunner() {
        return Optional.ofNullable(current).filter(ScenarioRunner::running);
    }

    private synchronized Optional<ScenarioRunner> lastRunner(String name) {
        return Optional.ofNullable(runners.get(name));
    }

    private @Nullable ScenarioRun lastRun(String name) {
        return lastRunner(name).map(ScenarioRunner::snapshot).orElse(null);
    }

    /** Carries out a user's change of the cluster. A running scenario is stopped first. */
    public <T> T intervene(Intervention intervention, Supplier<T> change) {
        return activeRunner().map(runner -> runner.stopFor(intervention, change)).orElseGet(change);
    }

    /** Returns the node that an unfinished scenario has left in the ring, or an empty text. */
    public synchronized String leftoverNode() {
        return running().isPresent() ? "" : addedNode.node();
    }

    /** Stops treating a node as the {@link #leftoverNode}. */
    public synchronized void keepNode(String node) {
        if (leftoverNode().equals(node)) {
            addedNode.forget();
        }
    }

    private synchronized void forgetAddedNodeIfGone(ProcessSupervisor supervisor) {
        String node = leftoverNode();
        if (!node.isEmpty()
                && supervisor.views().stream().noneMatch(view -> view.id().value().equals(node))) {
            addedNode.forget();
        }
    }

    public synchronized void requireNoneRunning() {
        if (current != null && current.running()) {
            throw new ControlException(
                    "The scenario %s is running. Wait for it or abort it."
                            .formatted(current.snapshot().scenario()));
        }
    }

    public Entry next(String name) {
        lastRunner(name).ifPresent(ScenarioRunner::next);
        return find(name);
    }

    public Entry abort(String name) {
        lastRunner(name).ifPresent(ScenarioRunner::abort);
        return find(name);
    }
}
