package dev.minidynamo.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Measures how soon a node answers, from the jar and as in the container. It prints its figures,
 * but asserts only the processor time, which does not depend on other work on the machine.
 */
@Tag("figures")
class StartUpIT {

    private static final int STARTS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(8);

    /** The elapsed time and the processor time until the node answered. */
    private record Start(Duration wall, Duration processor) {

        @Override
        public String toString() {
            return "%.2f s, %.2f s of processor time"
                    .formatted(wall.toMillis() / 1e3, processor.toMillis() / 1e3);
        }
    }

    @Test
    void aNodeAnswersSoonAndInTheContainerSooner() throws IOException {
        Start plain = best(List.of("-jar", RealProcess.jar().toString()));
        Start cached = best(RealProcess.unpacked());

        System.out.printf("start from the jar: %s%nwith the cache: %s%n", plain, cached);
        assertThat(plain.processor()).isLessThan(MAX_PROCESSOR_TIME);
        assertThat(cached.processor()).isLessThan(plain.processor().multipliedBy(3).dividedBy(4));
    }

    private static Start best(List<String> program) throws IOException {
        List<Start> starts = new ArrayList<>();
        for (int i = 0; i < STARTS; i++) {
            starts.add(once(program));
        }
        return starts.stream().min(Comparator.comparing(Start::processor)).orElseThrow();
    }

    private static Start once(List<String> program) throws IOException {
        RealFolder folder = RealFolder.create();
        int port = RealFolder.freePorts(1).getFirst();
        folder.write("nodes.json", new ClusterPlan(1).nodesJson(Map.of("n1", port)));
        List<String> jvm = new ArrayList<>(ClusterPlan.JVM_FLAGS);
        jvm.removeAll(List.of("-XX:TieredStopAtLevel=1", "-XX:-BytecodeVerificationRemote"));
        long began = System.nanoTime();
        RealProcess node =
                RealProcess.start(
                        jvm,
                        program,
                        List.of(
                                "--id=n1",
                                "--config=" + folder.path().resolve("nodes.json"),
                                "--data-dir=" + folder.path().resolve("data")),
                        Map.of(),
                        folder.path().resolve("node.log"));
        try {
            await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> answers(port));
            Duration wall = Duration.ofNanos(System.nanoTime() - began);
            return new Start(wall, node.handle().info().totalCpuDuration().orElseThrow());
        } finally {
            node.kill();
            folder.remove();
        }
    }

    private static boolean answers(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream()
                    .write(
                            "GET /health HTTP/1.0\r\nHost: localhost\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            String answer =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return answer.contains(" 200 ");
        } catch (IOException notYet) {
            return false;
        }
    }
}
