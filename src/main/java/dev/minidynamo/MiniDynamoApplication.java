package dev.minidynamo;

import dev.minidynamo.cli.servers.DashboardProcessConfiguration;
import dev.minidynamo.cli.servers.MainCommand;
import dev.minidynamo.server.NodeApplication;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

/**
 * The main class of Mini Dynamo, and the Spring application of the dashboard.
 *
 * <p>Without arguments, {@link #main} starts the dashboard, and each node of the cluster as a
 * process of its own. With {@code --id=n1}, it starts one node instead: a {@link NodeApplication}.
 * {@link MainCommand} lists the commands, such as {@code get}; most of them start no server.
 */
@SpringBootApplication(
        scanBasePackages = {"dev.minidynamo.dashboard", "dev.minidynamo.teaching.web"},
        proxyBeanMethods = false)
@Import(DashboardProcessConfiguration.class)
public class MiniDynamoApplication {

    public static void main(String[] args) {
        MainCommand.run(MiniDynamoApplication.class, args);
    }
}
