package dev.minidynamo.dashboard.console;

import dev.minidynamo.store.model.ClusterConfig;

import tools.jackson.databind.json.JsonMapper;

import java.util.Map;

/** Creates requests of the console from some of their fields. */
public final class ConsoleForms {

    private ConsoleForms() {}

    public static ConsoleForm of(Map<String, String> fields, ClusterConfig config) {
        return JsonMapper.shared().convertValue(fields, ConsoleFields.class).request(config);
    }
}
