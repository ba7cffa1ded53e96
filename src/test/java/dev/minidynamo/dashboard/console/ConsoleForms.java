package dev.minidynamo.dashboard.console;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.ring.Ring;

import tools.jackson.databind.json.JsonMapper;

import java.util.List;
import java.util.Map;

/** Creates requests of the console from some of their fields. */
public final class ConsoleForms {

    private ConsoleForms() {}

    public static ConsoleForm of(Map<String, String> fields, ClusterConfig config) {
        return of(fields, new ClusterSnapshot(0, new Ring(config), List.of(), List.of()));
    }

    public static ConsoleForm of(Map<String, String> fields, ClusterSnapshot cluster) {
        return fields(fields).request(cluster);
    }

    static ConsoleFields fields(Map<String, ?> fields) {
        JsonMapper mapper = JsonMapper.shared();
        return new ConsoleFields(
                mapper.convertValue(fields, ConsoleTarget.class),
                mapper.convertValue(fields, ConsoleFields.Entry.class),
                mapper.convertValue(fields, ConsoleFields.Kept.class),
                mapper.convertValue(fields, ConsoleFields.Condition.class),
                mapper.convertValue(fields, ConsoleFields.Confirmation.class));
    }
}
