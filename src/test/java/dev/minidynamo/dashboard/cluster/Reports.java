package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.client.Json;
import dev.minidynamo.client.NodeReport;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.util.Map;

/** What nodes tell of themselves, as far as a test cares for it. */
public final class Reports {

    private static final JsonMapper JSON = Json.MAPPER;

    private Reports() {}

    /** A node that has told this, and of everything else what an empty node tells. */
    public static NodeReport with(Map<String, Object> told) {
        JsonNode usual = JSON.valueToTree(NodeSnapshot.Told.NOTHING.report());
        JsonNode all = JSON.readerForUpdating(usual).readValue(JSON.writeValueAsString(told));
        return JSON.treeToValue(all, NodeReport.class);
    }
}
