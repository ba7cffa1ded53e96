package dev.minidynamo;

import dev.minidynamo.cli.servers.MainCommand;

/**
 * The main class of Mini Dynamo. Without arguments, it starts the {@code DashboardApplication}, and
 * each node of the cluster as a process of its own. With {@code --id=n1}, it starts one {@code
 * NodeApplication} instead. The package {@code app} puts these programs together, and {@link
 * MainCommand} lists the other commands.
 */
public final class MiniDynamoApplication {

    private MiniDynamoApplication() {}

    public static void main(String[] args) {
        MainCommand.run(args);
    }
}
