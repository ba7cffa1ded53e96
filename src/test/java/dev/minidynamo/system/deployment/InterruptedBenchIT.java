package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class InterruptedBenchIT {

    /** Java treats SIGTERM like the SIGINT of Ctrl+C. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void anInterruptedMeasurementPrintsItsFiguresSoFar(@TempDir Path folder) throws IOException {
        Path output = folder.resolve("bench.txt");
        try (KeyValueStub stub = new KeyValueStub(_ -> 0)) {
            String bench =
                    "bench --no-load --connections=1 --rate=50 --warm-up=0 --duration=2m --url=";
            RealProcess command =
                    RealProcess.startFast(
                            ClusterPlan.JVM_FLAGS,
                            List.of((bench + stub.uri()).split(" ")),
                            Map.of(),
                            output);
            await().atMost(Duration.ofMinutes(1)).until(() -> stub.requests() > 5);

            command.handle().destroy();

            assertThat(command.exitStatus()).isNotZero();
        }
        assertThat(Files.readString(output)).containsPattern("[1-9]\\d* operations in ");
    }
}
