package dev.minidynamo.app.setup;

import dev.minidynamo.app.environment.PropertyGroup;
import dev.minidynamo.config.Settings;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.EndpointFilter;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.core.env.ConfigurableEnvironment;

/** Removes the endpoint {@code heapdump} if the heap holds a secret, a token or a private key. */
final class HeapDumpFilter implements EndpointFilter<ExposableWebEndpoint> {

    private static final Logger LOG = LoggerFactory.getLogger(HeapDumpFilter.class);
    private static final EndpointId HEAP_DUMP = EndpointId.of("heapdump");

    private static final PropertyGroup PRIVATE_KEYS =
            PropertyGroup.startingWith("spring.ssl", "server.ssl", "management.server.ssl")
                    .except("server.ssl.enabled")
                    .except("management.server.ssl.enabled");

    private final boolean holdsSecrets;

    HeapDumpFilter(Settings settings, ConfigurableEnvironment environment) {
        holdsSecrets =
                !settings.confidential().isEmpty() || !PRIVATE_KEYS.givenIn(environment).isEmpty();
    }

    @Override
    public boolean match(ExposableWebEndpoint endpoint) {
        if (holdsSecrets && endpoint.getEndpointId().equals(HEAP_DUMP)) {
            LOG.warn(
                    "The endpoint heapdump stays closed, because a heap dump would contain the"
                            + " secret, the API token or a private key. Use jcmd instead.");
            return false;
        }
        return true;
    }
}
