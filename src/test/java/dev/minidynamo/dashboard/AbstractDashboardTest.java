package dev.minidynamo.dashboard;

import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Tests of the dashboard over HTTP, with stubs for the nodes. */
@SpringBootTest(
        classes = AbstractDashboardTest.Beans.class,
        properties = "dynamo.published=n1=localhost:9001,n3=localhost:9003")
@AutoConfigureMockMvc
public abstract class AbstractDashboardTest {

    /** The beans of a dashboard with three stub nodes, whose processes it does not control. */
    @EnableAutoConfiguration
    @ComponentScan({"dev.minidynamo.dashboard", "dev.minidynamo.teaching.web"})
    static class Beans {

        @Bean(destroyMethod = "close")
        FakeNodes nodes() throws IOException {
            return new FakeNodes();
        }

        @Bean
        ClusterConfig config(FakeNodes nodes) {
            List<ClusterConfig.Member> members = new ArrayList<>();
            for (FakeNode node : nodes.all()) {
                members.add(
                        new ClusterConfig.Member(new NodeId(node.id()), node.address(), "", null));
            }
            return new ClusterConfig("demo", members, 64, 3, 2, 2);
        }

        @Bean
        Settings settings(ConfigurableEnvironment environment) {
            return SettingsBinder.bind(environment, Settings.class);
        }

        @Bean
        NodeClient http() {
            return new NodeClient(null, null, null);
        }

        @Bean(initMethod = "start", destroyMethod = "close")
        ProcessSupervisor supervisor(ClusterConfig config, NodeClient http) {
            return ProcessSupervisor.ofAgents(config, http);
        }

        @Bean
        ControlAccessFilter guard() {
            return new ControlAccessFilter(
                    ControlAccessFilter.ServerKind.OPEN_DASHBOARD, List.of(), Set.of());
        }
    }

    @Autowired MockMvc mvc;
    @Autowired ClusterPoller poller;
    @Autowired FakeNodes nodes;

    /**
     * Empties the nodes, because all subclasses share them, and waits until the dashboard sees
     * them.
     */
    @BeforeEach
    void theNodesAreEmptyAndHaveAnswered() {
        nodes.all().forEach(node -> node.values.clear());
        poller.look();
        await().until(() -> poller.snapshot().up() == 3);
    }

    final String body(MockHttpServletRequestBuilder request) throws Exception {
        return mvc.perform(request)
                .andExpect(status().isOk())
                .andReturn()
                .getResponse()
                .getContentAsString();
    }
}
