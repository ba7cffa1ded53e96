package dev.minidynamo.system.deployment;

import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** What an operator does with the folders of a cluster. */
final class FolderCommands {

    static final String COPY_SCRIPT = "deploy/copy-folder.sh";

    private FolderCommands() {}

    /** Types a block of the manual; its imports go to n1. */
    static void typeBlock(RealCluster cluster, String mark) throws Exception {
        ManualCommands.type(
                cluster.folder(),
                "export MINI_DYNAMO_URL="
                        + cluster.url("n1")
                        + "\n"
                        + ManualCommands.block("sh " + mark)
                                .replace("target/mini-dynamo.jar", "'" + RealProcess.jar() + "'"));
    }

    static void backUp(RealCluster cluster) throws Exception {
        for (String node : cluster.ids()) {
            ManualCommands.type(
                    cluster.folder(),
                    ManualCommands.block("sh backup")
                            .replace("n1", node)
                            .replace(
                                    COPY_SCRIPT,
                                    "'" + Path.of(COPY_SCRIPT).toAbsolutePath() + "'"));
        }
    }

    /** Reads the second number of the file {@code kv/horizon}. */
    static long removalKnownTo(RealCluster cluster, String node) {
        try {
            return ByteBuffer.wrap(
                            Files.readAllBytes(
                                    cluster.folder().resolve("data/" + node + "/kv/horizon")))
                    .getLong(18);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
