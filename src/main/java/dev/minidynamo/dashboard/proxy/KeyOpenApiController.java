package dev.minidynamo.dashboard.proxy;

import dev.minidynamo.web.AbstractOpenApiController;

import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.Map;

/**
 * Serves the description of {@code /kv} at the dashboard's port. A redirect to a node would fail
 * where only this port is published.
 */
@RestController
class KeyOpenApiController extends AbstractOpenApiController {

    @Override
    protected void adapt(Map<String, Object> description) {
        if (description.get("paths") instanceof Map<?, ?> paths) {
            paths.keySet().removeIf(path -> !path.toString().startsWith("/kv"));
        }
        // The tags of the removed paths would appear as empty sections.
        description.remove("tags");
        // Relative to /v3/api-docs, because the dashboard may run below a path.
        description.put("servers", List.of(Map.of("url", "..")));
    }
}
