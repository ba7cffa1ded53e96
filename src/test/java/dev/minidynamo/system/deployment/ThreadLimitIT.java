package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts a cluster as a user whose limit of threads is too low. */
@EnabledOnOs(OS.LINUX)
class ThreadLimitIT {

    /** The user's limit. It is enough for Java to start, but not for a dashboard and a node. */
    private static final int MAX_THREADS = 40;

    private static final int UNUSED_USER = 54_322;

    @Test
    void theStartNamesTheLimitAndBlamesNoBug(@TempDir Path folder) throws Exception {
        assumeTrue(
                System.getProperty("user.name").equals("root"),
                "only root can become a user who has no other threads");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        Files.copy(RealProcess.jar(), folder.resolve("program.jar"));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "prlimit",
                                "--nproc=" + MAX_THREADS,
                                "setpriv",
                                "--reuid=" + UNUSED_USER,
                                RealProcess.java()));
        command.addAll(ClusterPlan.QUICK_START);
        command.addAll(
                List.of(
                        "-jar",
                        "program.jar",
                        "--nodes=1",
                        "--start-cache=false",
                        "--port=" + RealFolder.freePorts(1).getFirst()));
        Path log = folder.resolve("log");
        ProcessBuilder builder =
                RealProcess.builder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());

        Process cluster = builder.start();
        try {
            await().atMost(Duration.ofMinutes(2)).until(() -> !cluster.isAlive());
        } finally {
            cluster.descendants().forEach(ProcessHandle::destroyForcibly);
            cluster.destroyForcibly().waitFor();
        }

        assertThat(cluster.exitValue()).isEqualTo(1);
        assertThat(Files.readString(log))
                .containsOnlyOnce("ulimit -u")
                .doesNotContainIgnoringCase("a bug")
                .doesNotContain("\tat ");
    }
}
