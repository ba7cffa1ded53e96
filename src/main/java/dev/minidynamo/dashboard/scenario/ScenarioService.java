package dev.minidynamo.dashboard.scenario;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.process.ControlException;
import dev.minidynamo.dashboard.process.ProcessSupervisor;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs scenarios, one at a time, and keeps the last run of each. */
@Service
public class ScenarioService {

    public record Entry(@JsonUnwrapped Scenario scenario, @Nullable ScenarioRun last)
            implements ScenarioReport {}

    private final List<Scenario> scenarios;
    private final Function<ScenarioOperations.Log, ScenarioOperations> operationsFactory;
    private final Consumer<String> onChange;
    private final Map<String, ScenarioRun> runs = new HashMap<>();
    private @Nullable ScenarioRun current;

    @Autowired
    ScenarioService(
            ClusterPoller poller,
            ProcessSupervisor supervisor,
            NodeClient http,
            ControlService control,
            EventStreamHub hub) {
        this(
                ScenarioCatalog.ALL,
                log -> new ScenarioOperations(poller, supervisor, http, control, log),
                name -> hub.reloadPart("scenario/" + name));
    }

    /** {@code onChange} receives the name of a scenario whenever its run has changed. */
    ScenarioService(
            List<Scenario> scenarios,
            Function<ScenarioOperations.Log, ScenarioOperations> operationsFactory,
            Consumer<String> onChange) {
        this.scenarios = scenarios;
        this.operationsFactory = operationsFactory;
        this.onChange = onChange;
    }

    public synchronized List<Entry> all() {
        return scenarios.stream()
                .map(scenario -> new Entry(scenario, runs.get(scenario.name())))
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
     * Returns the scenario that a page shows: the given one, or else the last one that ran, or else
     * the first one of the list.
     */
    public synchronized Entry shown(@Nullable String name) {
        String defaultName = current == null ? scenarios.getFirst().name() : current.scenario;
        return all().stream()
                .filter(entry -> entry.scenario().name().equals(name))
                .findFirst()
                .orElseGet(() -> find(defaultName));
    }

    /** Starts a run and returns immediately; throws an exception if another one is running. */
    public synchronized ScenarioRun start(String name, boolean waitsForUser) {
        Scenario scenario = find(name).scenario();
        requireNoneRunning();
        current =
                new ScenarioRun(
                        scenario, waitsForUser, () -> onChange.accept(name), operationsFactory);
        runs.put(name, current);
        current.start();
        return current;
    }

    /** Throws an exception if a scenario is running. */
    public synchronized void requireNoneRunning() {
        if (current != null && current.running()) {
            throw new ControlException(
                    "The scenario %s is running. Wait for it or abort it."
                            .formatted(current.scenario));
        }
    }

    public Entry next(String name) {
        Entry entry = find(name);
        if (entry.last() != null) {
            entry.last().next();
        }
        return entry;
    }

    public Entry abort(String name) {
        Entry entry = find(name);
        if (entry.last() != null) {
            entry.last().abort();
        }
        return entry;
    }
}
