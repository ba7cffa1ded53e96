package dev.minidynamo.client;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.api.ControlResult;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.FaultList;
import dev.minidynamo.api.ScenarioRunReport;
import dev.minidynamo.api.ScenarioSummary;
import dev.minidynamo.store.model.NodeId;

/**
 * The routes below {@code /control} of a dashboard. Each method sends one request, and waits for
 * its result.
 */
public final class ControlApi {

    private final NodeApi dashboard;

    public ControlApi(NodeApi dashboard) {
        this.dashboard = dashboard;
    }

    public NodeResult<FaultList> faults() {
        return dashboard.control("GET", "faults", null, FaultList.class);
    }

    /** Kills, restarts, pauses or resumes a node; {@code action} is that verb. */
    public NodeResult<ControlResult> act(NodeId node, String action, ControlRequests.Wait request) {
        return change("nodes/" + node + "/" + action, request);
    }

    public NodeResult<ControlResult> disturb(ControlRequests.Link request) {
        return change("links", request);
    }

    public NodeResult<ControlResult> split(ControlRequests.Split request) {
        return change("split", request);
    }

    public NodeResult<ControlResult> heal(ControlRequests.Wait request) {
        return change("heal", request);
    }

    public NodeResult<ControlResult> addNodes(ControlRequests.NewNodes request) {
        return change("nodes", request);
    }

    private NodeResult<ControlResult> change(String subpath, Record request) {
        return dashboard.control("POST", subpath, request, ControlResult.class);
    }

    public NodeResult<ScenarioSummary[]> scenarios() {
        return dashboard.control("GET", "scenarios", null, ScenarioSummary[].class);
    }

    public NodeResult<ScenarioRunReport> startScenario(String name) {
        return dashboard.control("POST", pathOf(name), null, ScenarioRunReport.class);
    }

    public NodeResult<ScenarioRunReport> lastRun(String name) {
        return dashboard.control("GET", pathOf(name), null, ScenarioRunReport.class);
    }

    /** Aborts a run, which then heals the cluster. Does not wait for the healing. */
    public NodeResult<ScenarioSummary> abortScenario(String name) {
        return dashboard.control("DELETE", pathOf(name), null, ScenarioSummary.class);
    }

    private static String pathOf(String scenario) {
        return "scenarios/" + EncodedKey.encode(scenario);
    }
}
