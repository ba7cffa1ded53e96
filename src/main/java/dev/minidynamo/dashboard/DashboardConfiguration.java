package dev.minidynamo.dashboard;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.control.web.ControlContentNegotiation;
import dev.minidynamo.dashboard.control.web.RecordParameterResolver;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.dashboard.proxy.KeyProxyHandler;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.web.ApiOptions;

import jakarta.servlet.MultipartConfigElement;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.boot.autoconfigure.web.WebProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.format.FormatterRegistry;
import org.springframework.http.CacheControl;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.FlashMap;
import org.springframework.web.servlet.FlashMapManager;
import org.springframework.web.servlet.config.annotation.ContentNegotiationConfigurer;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.resource.ContentVersionStrategy;
import org.springframework.web.servlet.support.SessionFlashMapManager;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Spring beans of the dashboard. {@code DashboardApplication} declares those that depend on the
 * command, such as the {@link ProcessSupervisor}.
 */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class DashboardConfiguration implements WebMvcConfigurer {

    private final WebProperties web;

    DashboardConfiguration(WebProperties web) {
        this.web = web;
    }

    /**
     * Gives the notice of a form only to a GET, which is what follows a redirect. The tabs of a
     * browser share a session, so the POST of another tab could otherwise take this tab's "Saved."
     */
    @Bean
    FlashMapManager flashMapManager() {
        return new SessionFlashMapManager() {
            @Override
            protected boolean isFlashMapForRequest(FlashMap notice, HttpServletRequest request) {
                return request.getMethod().equals("GET")
                        && super.isFlashMapForRequest(notice, request);
            }
        };
    }

    /**
     * Makes browsers ask before each use whether a script or style has changed. The server compares
     * hashes of the content, because every build gives its files the same date. The names of the
     * files cannot contain a version, because modules import each other by name.
     */
    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        for (String folder : new String[] {"css", "img", "js", "vendor"}) {
            String[] locations =
                    Stream.concat(
                                    Stream.of(web.getResources().getStaticLocations()),
                                    Stream.of("classpath:/static/"))
                            .map(location -> location + folder + "/")
                            .distinct()
                            .toArray(String[]::new);
            registry.addResourceHandler("/" + folder + "/**")
                    .addResourceLocations(locations)
                    .setCacheControl(CacheControl.noCache())
                    .setUseLastModified(false)
                    .setEtagGenerator(new ContentVersionStrategy()::getResourceVersion);
        }
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(new RecordParameterResolver());
    }

    @Override
    public void configureContentNegotiation(ContentNegotiationConfigurer negotiation) {
        negotiation.strategies(List.of(new ControlContentNegotiation()));
    }

    /**
     * Binds the first value of a repeated field, as the filters do. Spring would join the values.
     */
    @Override
    public void addFormatters(FormatterRegistry registry) {
        registry.addConverter(String[].class, String.class, values -> values[0]);
    }

    /**
     * Keeps multipart uploads in memory instead of in temporary files. {@code DashboardRequestGate}
     * has already limited their size and read them into memory.
     */
    @Bean
    MultipartConfigElement multipartConfig() {
        return new MultipartConfigElement("", -1, -1, Integer.MAX_VALUE);
    }

    @Bean(destroyMethod = "") // the web server starts and stops it
    KeyProxyHandler keyProxy(
            ClusterPoller poller,
            ProcessSupervisor supervisor,
            NodeClient http,
            ControlAccessFilter access,
            Settings settings) {
        KeyProxyHandler proxy =
                new KeyProxyHandler(
                        () -> nodesToAsk(poller, supervisor),
                        http,
                        access,
                        settings.readOnly(),
                        Duration.ofMillis(ApiOptions.Timeouts.DEFAULT.bodyMillis()));
        poller.onSnapshot(_ -> proxy.moveWaitingRequestsFromFailedNodes());
        return proxy;
    }

    /**
     * Returns the nodes to which the proxy may forward requests. Paused nodes are left out by
     * asking the supervisor, which knows at once that a node is paused; the poller needs up to two
     * seconds.
     */
    private static List<NodeProcessView> nodesToAsk(
            ClusterPoller poller, ProcessSupervisor supervisor) {
        List<NodeId> paused =
                supervisor.views().stream()
                        .filter(node -> node.state() == ProcessState.PAUSED)
                        .map(NodeProcessView::id)
                        .toList();
        return poller.snapshot().nodesToAsk().stream()
                .map(NodeSnapshot::view)
                .filter(node -> !paused.contains(node.id()))
                .toList();
    }
}
