package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.system.support.KeysWrittenOnce;
import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.ParallelClients;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** A cluster is copied while clients write, and set back to the copies, as the manual says. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the manual's commands are a shell's")
@Tag("thorough")
class BackupIT {

    private static final int CLIENTS = 8;
    private static final int ENOUGH = 1_000;

    private final AtomicInteger next = new AtomicInteger();
    private volatile boolean copied;

    @Test
    void aClusterIsSetBackToItsCopiesAndAForgottenFolderBringsNothingBack() throws Exception {
        try (RealCluster cluster = RealCluster.of(3).start()) {
            KeysWrittenOnce before = new KeysWrittenOnce(cluster);
            write(before, () -> before.acknowledged() >= ENOUGH);
            KeysWrittenOnce meanwhile = new KeysWrittenOnce(cluster);
            CompletableFuture<Void> load =
                    CompletableFuture.runAsync(() -> write(meanwhile, () -> copied));
            cluster.await("clients write", () -> meanwhile.acknowledged() > 0);
            for (String node : cluster.ids()) {
                ManualCommands.type(
                        cluster.folder(), ManualCommands.block("sh backup").replace("n1", node));
            }
            copied = true;
            load.join();
            assertThat(cluster.put("n1", "key-0", "a mistake")).isEqualTo(204);

            cluster.ids().forEach(cluster::kill);
            Path file = cluster.folder().resolve("nodes.json");
            Files.writeString(file, Files.readString(file).replace("\"test\"", "\"test-2\""));
            bringBack(cluster, "n1");
            bringBack(cluster, "n2");
            assertThatThrownBy(() -> cluster.restart("n3"))
                    .hasMessageContaining("belongs to node \"n3\" of cluster \"test\"");
            bringBack(cluster, "n3");
            before.areAllThere();
        }
    }

    private void write(KeysWrittenOnce keys, BooleanSupplier over) {
        try {
            ParallelClients.inParallel(
                    CLIENTS,
                    () -> {
                        while (!over.getAsBoolean()) {
                            int key = next.getAndIncrement();
                            keys.put(keys.nodeOf(key), key);
                        }
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void bringBack(RealCluster cluster, String node) throws IOException {
        Path folder = cluster.folder().resolve("data").resolve(node);
        FileSystemUtils.deleteRecursively(folder);
        Files.move(cluster.folder().resolve("backup").resolve(node), folder);
        cluster.restart(node);
    }
}
