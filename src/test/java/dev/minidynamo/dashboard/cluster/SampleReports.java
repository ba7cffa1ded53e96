package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.NodeReport;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.util.Map;

/** What nodes tell of themselves, as far as a test cares for it. */
public final class SampleReports {

    private static final JsonMapper JSON = JsonMapping.MAPPER;

    private SampleReports() {}

    /** A node that has told this, and of everything else what an empty node tells. */
    public static NodeReport with(Map<String, Object> response) {
        JsonNode usual = JSON.valueToTree(NodeSnapshot.LastReport.NOTHING.report());
        JsonNode all = JSON.readerForUpdating(usual).readValue(JSON.writeValueAsString(response));
        return JSON.treeToValue(all, NodeReport.class);
    }
}
