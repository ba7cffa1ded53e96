package dev.minidynamo.cli.servers;

import dev.minidynamo.app.lessons.LessonsProgram;
import dev.minidynamo.config.CommandLineFlags;

import picocli.CommandLine.Command;

/** {@code simulate}: serves the lessons, without a dashboard or nodes. */
@Command(
        name = "simulate",
        description =
                "Serves the lessons about the Dynamo paper. They show a simulated cluster, event by"
                        + " event, forwards and backwards. Starts no nodes.")
final class LessonsCommand extends AbstractServerCommand {

    @Override
    void start(CommandLineFlags flags) {
        new LessonsProgram(flags).run();
    }
}
