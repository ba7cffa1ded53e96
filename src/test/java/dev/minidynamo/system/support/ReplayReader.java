package dev.minidynamo.system.support;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.util.List;

/** Reads the replays of a dashboard, as its player does. */
public final class ReplayReader {

    private ReplayReader() {}

    /** Has the dashboard make a replay, and returns its number. */
    public static String make(RealCluster cluster, String query) {
        return cluster.send("GET", cluster.dashboardUrl() + "/replay" + query, null)
                .headers()
                .firstValue("Location")
                .orElseThrow()
                .replaceAll(".*replay=(\\d+).*", "$1");
    }

    /** Has the dashboard make a replay, and returns the sentences of its steps. */
    public static List<String> steps(RealCluster cluster, String query) {
        String url = cluster.dashboardUrl();
        String number = make(cluster, query);
        String told = cluster.send("GET", url + "/simulate/replay?replay=" + number, null).body();
        JsonNode steps = JsonMapper.shared().readTree(told).path("recording").path("steps");
        return steps.valueStream().map(step -> step.path("text").asString()).toList();
    }
}
