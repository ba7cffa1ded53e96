package dev.minidynamo.cli.servers;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.config.NodesFile;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.Callable;

/** {@code init}: writes the default cluster to {@code nodes.json}, for users to edit. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description = "Writes a nodes.json for a cluster on this machine, which you can then edit.")
final class InitCommand implements Callable<Integer> {

    @Option(
            names = "--nodes",
            paramLabel = "COUNT",
            description = "The number of nodes (default: 3).")
    private int nodes = DefaultCluster.SIZE;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The port below the nodes' ports (default: 9000, so that the nodes begin at"
                            + " 9001).")
    private @Nullable Integer port;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        String json = new DefaultCluster(nodes, port).json();
        Path file = Path.of(NodesFile.NAME);
        try {
            Files.writeString(file, json, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw new CommandException(file + " already exists and was not changed.");
        }
        Objects.requireNonNull(spec)
                .commandLine()
                .getOut()
                .println(file + " was written. Start Mini Dynamo in this folder to run its nodes.");
        return 0;
    }
}
