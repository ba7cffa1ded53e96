package dev.minidynamo.cli.servers;

import dev.minidynamo.app.console.ConsoleProgram;
import dev.minidynamo.config.CommandLineFlags;

import picocli.CommandLine.Command;

/** {@code console}: runs only a dashboard. It controls nodes through the agents in nodes.json. */
@Command(
        name = "console",
        description =
                "Runs the dashboard alone. It controls nodes through the agent addresses in"
                        + " nodes.json.")
final class DashboardCommand extends AbstractServerCommand {

    @Override
    void start(CommandLineFlags flags) {
        new ConsoleProgram(flags).run();
    }
}
