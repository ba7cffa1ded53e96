package dev.minidynamo.cli.servers;

import dev.minidynamo.app.agent.AgentProgram;
import dev.minidynamo.config.CommandLineFlags;

import picocli.CommandLine.Command;

/** {@code agent --node=n1}: runs a node as a child process, which a dashboard can control. */
@Command(
        name = "agent",
        description =
                "Runs one node as a child process. A console can kill, pause and restart it through"
                        + " the agent address in nodes.json.")
final class AgentCommand extends AbstractServerCommand {

    @Override
    void start(CommandLineFlags flags) {
        new AgentProgram(flags).run();
    }
}
