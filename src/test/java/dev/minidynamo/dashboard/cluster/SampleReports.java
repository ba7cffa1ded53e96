package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.coordinator.operation.QuorumMode;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.util.Locale;
import java.util.Map;

/** Creates node reports in which a test sets only the fields that it needs. */
public final class SampleReports {

    private static final JsonMapper JSON = JsonMapping.MAPPER;

    private SampleReports() {}

    /** Returns a report with these fields. All other fields are those of an empty node. */
    public static NodeReport with(Map<String, Object> response) {
        JsonNode usual = JSON.valueToTree(NodeSnapshot.LastReport.NOTHING.report());
        JsonNode all = JSON.readerForUpdating(usual).readValue(JSON.writeValueAsString(response));
        return JSON.treeToValue(all, NodeReport.class);
    }

    /** Returns the report of a simulated node. */
    public static NodeReport of(Node node, QuorumMode mode) {
        NodeStatus status = node.status();
        ObjectNode json = JsonMapping.MAPPER.valueToTree(status);
        json.set("peers", json.get("failureDetector"));
        json.set(
                "pendingPartitions",
                JsonMapping.MAPPER.valueToTree(
                        NodeReport.ranges(node.catchUp().pendingPartitionSet())));
        json.putObject("links");
        json.put("mode", mode.name().toLowerCase(Locale.ROOT));
        return JsonMapping.MAPPER.treeToValue(json, NodeReport.class);
    }
}
