package dev.minidynamo.cli.servers;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.gate.DashboardServerConfiguration;
import dev.minidynamo.dashboard.process.ControlAccessFilter;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

import java.util.List;

/** The beans that connect a dashboard to its cluster. */
@Configuration(proxyBeanMethods = false)
@Import({CommonConfiguration.class, DashboardServerConfiguration.class})
public class DashboardProcessConfiguration {

    /**
     * What {@link LocalCluster} or {@link DashboardCommand} has prepared before the beans are
     * created, so that the nodes start while the dashboard is still loading.
     *
     * @param launcher null if agents run the nodes
     */
    record Startup(
            ClusterConfig cluster,
            NodeClient http,
            ProcessSupervisor supervisor,
            @Nullable NodeProcessLauncher launcher) {}

    @Bean
    ClusterConfig clusterConfig(Startup startup) {
        return startup.cluster();
    }

    @Bean
    NodeClient nodeClient(Startup startup) {
        return startup.http();
    }

    @Bean
    ProcessSupervisor processSupervisor(Startup startup) {
        return startup.supervisor();
    }

    @Bean
    ControlAccessFilter controlAccessFilter(
            Settings settings, Environment environment, ClusterConfig cluster) {
        List<String> hosts = cluster.nodes().stream().map(ClusterConfig.Member::host).toList();
        return DashboardCommand.accessFilter(settings, environment, hosts);
    }
}
