package dev.minidynamo.server.metrics;

import dev.minidynamo.server.config.ManagementSettings;

import org.springframework.boot.actuate.autoconfigure.condition.ConditionsReportEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.context.properties.ConfigurationPropertiesReportEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.env.EnvironmentEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.logging.LogFileWebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.logging.LoggersEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.management.ThreadDumpEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.sbom.SbomEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.mappings.MappingsEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.actuate.web.mappings.WebMvcMappingsAutoConfiguration;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

import java.util.Set;

/**
 * The endpoints of Actuator that a node has only if the user exposes more than the default ones.
 * Otherwise their classes are not even read, which would slow down each start.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(OptionalEndpointsConfiguration.MoreAreExposed.class)
@ImportAutoConfiguration({
    ConditionsReportEndpointAutoConfiguration.class,
    ConfigurationPropertiesReportEndpointAutoConfiguration.class,
    EnvironmentEndpointAutoConfiguration.class,
    LogFileWebEndpointAutoConfiguration.class,
    LoggersEndpointAutoConfiguration.class,
    MappingsEndpointAutoConfiguration.class,
    SbomEndpointAutoConfiguration.class,
    ThreadDumpEndpointAutoConfiguration.class,
    WebMvcMappingsAutoConfiguration.class
})
class OptionalEndpointsConfiguration {

    static final class MoreAreExposed implements Condition {

        private static final Set<String> DEFAULT_ENDPOINTS =
                Set.of("health", "info", "metrics", "prometheus", "scheduledtasks");

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !DEFAULT_ENDPOINTS.containsAll(
                    ManagementSettings.exposedEndpoints(context.getEnvironment()));
        }
    }
}
