package dev.minidynamo.server.metrics;

import dev.minidynamo.server.config.ManagementSettings;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.replication.HttpTransport;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.config.MeterFilter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.actuate.autoconfigure.beans.BeansEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.scheduling.ScheduledTasksEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.web.EndpointLinksResolver;
import org.springframework.boot.actuate.endpoint.web.EndpointMapping;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsEndpointAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.jvm.JvmMetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.system.SystemMetricsAutoConfiguration;
import org.springframework.boot.webmvc.actuate.endpoint.web.AdditionalHealthEndpointPathsWebMvcHandlerMapping;
import org.springframework.boot.webmvc.actuate.endpoint.web.WebMvcEndpointHandlerMapping;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The health and metrics of a node. These beans are created when a request or another bean first
 * needs one of them, because they would make every start much slower. If the user has configured
 * them, they are created at the start, so that a wrong value ends it.
 */
@Configuration(proxyBeanMethods = false)
@Lazy
@ImportAutoConfiguration({
    EndpointAutoConfiguration.class,
    WebEndpointAutoConfiguration.class,
    BeansEndpointAutoConfiguration.class,
    AvailabilityProbesAutoConfiguration.class,
    AvailabilityHealthContributorAutoConfiguration.class,
    HealthContributorAutoConfiguration.class,
    HealthContributorRegistryAutoConfiguration.class,
    HealthEndpointAutoConfiguration.class,
    InfoContributorAutoConfiguration.class,
    InfoEndpointAutoConfiguration.class,
    CompositeMeterRegistryAutoConfiguration.class,
    JvmMetricsAutoConfiguration.class,
    MetricsAutoConfiguration.class,
    MetricsEndpointAutoConfiguration.class,
    PrometheusMetricsExportAutoConfiguration.class,
    ScheduledTasksEndpointAutoConfiguration.class,
    SystemMetricsAutoConfiguration.class
})
class ActuatorConfiguration {

    /** Finds a package of Actuator in the name of a class or of its file. */
    private static final Pattern ACTUATOR_CLASS =
            Pattern.compile("org[./]springframework[./]boot[./](actuate|health|micrometer)");

    @Bean
    static BeanFactoryPostProcessor lazyActuator(ConfigurableEnvironment environment) {
        if (ManagementSettings.areCustomised(environment)) {
            return _ -> {};
        }
        return beans -> {
            for (String name : beans.getBeanDefinitionNames()) {
                BeanDefinition bean = beans.getBeanDefinition(name);
                if (ACTUATOR_CLASS.matcher(name + " " + bean.getResourceDescription()).find()) {
                    bean.setLazyInit(true);
                }
            }
        };
    }

    /**
     * Stands in for Actuator's own mappings, which the servlet would create at its start and ask
     * before that of the keys. It gets only the requests that no controller takes.
     */
    @Bean
    HandlerMapping actuatorMapping(ApplicationContext context) {
        Supplier<List<HandlerMapping>> mappings =
                SingletonSupplier.of(
                        () -> List.of(endpointMapping(context), probeMapping(context)));
        return request -> {
            for (HandlerMapping mapping : mappings.get()) {
                HandlerExecutionChain handler = mapping.getHandler(request);
                if (handler != null) {
                    return handler;
                }
            }
            return null;
        };
    }

    private static HandlerMapping endpointMapping(ApplicationContext context) {
        var endpoints = context.getBean(WebEndpointsSupplier.class).getEndpoints();
        WebEndpointProperties web = context.getBean(WebEndpointProperties.class);
        String base = web.getBasePath();
        WebMvcEndpointHandlerMapping mapping =
                new WebMvcEndpointHandlerMapping(
                        new EndpointMapping(base),
                        endpoints,
                        context.getBean(EndpointMediaTypes.class),
                        null,
                        new EndpointLinksResolver(endpoints, base),
                        web.getDiscovery().isEnabled() && !base.isEmpty());
        mapping.setApplicationContext(context);
        mapping.afterPropertiesSet();
        mapping.getHandlerMethods()
                .forEach((route, links) -> {
                    if (route.getPatternValues().contains(base)) { // also with a final slash
                        var withSlash = route.mutate().paths(base + "/").build();
                        mapping.registerMapping(withSlash, links.getBean(), links.getMethod());
                    }
                });
        return mapping;
    }

    /** Returns the mapping of the additional paths of health groups, such as {@code /livez}. */
    private static HandlerMapping probeMapping(ApplicationContext context) {
        for (var endpoint : context.getBean(WebEndpointsSupplier.class).getEndpoints()) {
            if (endpoint.getEndpointId().equals(HealthEndpoint.ID)) {
                var groups =
                        context.getBean(HealthEndpointGroups.class)
                                .getAllWithAdditionalPath(WebServerNamespace.SERVER);
                var mapping =
                        new AdditionalHealthEndpointPathsWebMvcHandlerMapping(endpoint, groups);
                mapping.setApplicationContext(context);
                mapping.afterPropertiesSet();
                return mapping;
            }
        }
        return _ -> null;
    }

    @Bean
    NodeStatusSampler nodeStatusSampler(
            Scheduler loop, Node node, HttpTransport transport, LocalNodeRingView context) {
        return new NodeStatusSampler(
                loop,
                () ->
                        new NodeStatusSample(
                                node.status(),
                                transport.traffic(),
                                transport.mismatchedPeers(),
                                context.isAccepted()),
                System::nanoTime);
    }

    @Bean
    MeterBinder nodeMetrics(NodeStatusSampler sampler) {
        return registry -> NodeMetrics.register(registry, sampler);
    }

    @Bean
    MeterBinder peerMetrics(Scheduler loop, NodeStatusSampler sampler, Node node) {
        return registry -> {
            PeerMetrics metrics = new PeerMetrics(registry, sampler);
            metrics.setPeers(peers(node, node.ring().members()));
            loop.execute(() ->
                    node.gossip().onChange(members -> metrics.setPeers(peers(node, members))));
        };
    }

    private static List<NodeId> peers(Node node, Membership members) {
        NodeId self = node.options().self();
        return members.config().ids().stream().filter(id -> !id.equals(self)).toList();
    }

    @Bean
    MeterBinder latencyHistograms(
            NodeStatusSampler sampler,
            ObjectProvider<PrometheusRegistry> prometheus,
            List<MeterFilter> filters) {
        return _ ->
                prometheus.ifAvailable(
                        registry -> LatencyHistograms.register(registry, sampler, filters));
    }

    @Bean
    @ConditionalOnEnabledInfoContributor("node")
    InfoContributor nodeInfo(Node node) {
        return builder ->
                builder.withDetail(
                        "node",
                        Map.of(
                                "id", node.options().self().value(),
                                "cluster", node.options().cluster().cluster(),
                                "ringFingerprint", Long.toHexString(node.ring().fingerprint())));
    }
}
