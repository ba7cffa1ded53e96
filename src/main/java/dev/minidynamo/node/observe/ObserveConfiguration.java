package dev.minidynamo.node.observe;

import com.fasterxml.jackson.annotation.JsonInclude;

import dev.minidynamo.core.node.Node;
import dev.minidynamo.model.Membership;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.ports.Scheduler;
import dev.minidynamo.network.HttpTransport;
import dev.minidynamo.node.keys.NodeContext;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.info.InfoEndpointAutoConfiguration;
import org.springframework.boot.actuate.endpoint.web.EndpointLinksResolver;
import org.springframework.boot.actuate.endpoint.web.EndpointMapping;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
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
import org.springframework.boot.webmvc.actuate.endpoint.web.WebMvcEndpointHandlerMapping;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

import tools.jackson.databind.json.JsonMapper;

import java.util.List;
import java.util.Map;

/** The Spring configuration of a node's {@code /actuator}. */
@Configuration(proxyBeanMethods = false)
@Import(NodeHealth.class)
@ImportAutoConfiguration({
    EndpointAutoConfiguration.class,
    WebEndpointAutoConfiguration.class,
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
    SystemMetricsAutoConfiguration.class
})
class ObserveConfiguration {

    @Bean
    WebMvcEndpointHandlerMapping endpoints(
            WebEndpointsSupplier endpoints, EndpointMediaTypes mediaTypes) {
        return new WebMvcEndpointHandlerMapping(
                new EndpointMapping(""),
                endpoints.getEndpoints(),
                mediaTypes,
                null,
                new EndpointLinksResolver(endpoints.getEndpoints()),
                true);
    }

    @Bean
    RequestMappingHandlerAdapter endpointAdapter() {
        RequestMappingHandlerAdapter adapter = new RequestMappingHandlerAdapter();
        JsonMapper json =
                JsonMapper.builder()
                        .changeDefaultPropertyInclusion(
                                all -> all.withValueInclusion(JsonInclude.Include.NON_NULL))
                        .build();
        adapter.setMessageConverters(
                List.of(
                        new ByteArrayHttpMessageConverter(),
                        new JacksonJsonHttpMessageConverter(json)));
        return adapter;
    }

    @Bean
    Samples samples(Scheduler loop, Node node, HttpTransport transport, NodeContext context) {
        return new Samples(
                loop,
                () ->
                        new Sample(
                                node.status(),
                                transport.traffic(),
                                transport.otherRings(),
                                context.isLetIn()),
                System::nanoTime);
    }

    @Bean
    MeterBinder logEvents() {
        return LogEvents::register;
    }

    @Bean
    MeterBinder nodeMetrics(Samples samples) {
        return registry -> NodeMetrics.register(registry, samples);
    }

    @Bean
    MeterBinder peerMetrics(Scheduler loop, Samples samples, Node node) {
        return registry -> {
            PeerMetrics metrics = new PeerMetrics(registry, samples);
            metrics.follow(peers(node, node.ring().members()));
            loop.execute(
                    () -> node.rings().onChange(members -> metrics.follow(peers(node, members))));
        };
    }

    private static List<NodeId> peers(Node node, Membership members) {
        NodeId self = node.options().self();
        return members.config().ids().stream().filter(id -> !id.equals(self)).toList();
    }

    @Bean
    LatencyHistograms latencyHistograms(Samples samples, PrometheusRegistry registry) {
        LatencyHistograms histograms = new LatencyHistograms(samples);
        registry.register(histograms);
        return histograms;
    }

    @Bean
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
