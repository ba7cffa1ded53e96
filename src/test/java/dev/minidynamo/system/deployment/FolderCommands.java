package dev.minidynamo.system.deployment;

import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.ManualShell;
import dev.minidynamo.system.support.RealCluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;

/** What an operator does with the folders of a cluster. */
final class FolderCommands {

    static final String COPY_SCRIPT = "deploy/copy-folder.sh";

    private FolderCommands() {}

    /** Runs a block of commands from the manual. Its {@code import} commands go to n1. */
    static void typeBlock(RealCluster cluster, String mark) throws Exception {
        ManualShell.of(cluster).withJar().paste(ManualCommands.block("sh " + mark));
    }

    /** Types the manual's example for n1 once for each node. */
    static void backUp(RealCluster cluster) throws Exception {
        ManualShell shell = new ManualShell(cluster.folder()).withFile(COPY_SCRIPT);
        for (String node : cluster.ids()) {
            shell.paste(ManualCommands.block("sh backup").replace("n1", node));
        }
    }

    /**
     * Returns the time of the latest removal of tombstones that a node knows of. It is the second
     * number in the node's file {@code kv/horizon}.
     */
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
