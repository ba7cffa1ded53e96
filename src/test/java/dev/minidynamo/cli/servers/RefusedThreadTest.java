package dev.minidynamo.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.TimeLimitedHttpClient;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a server in which failures look as they do if a thread is refused. {@code ThreadLimitIT}
 * sets a real limit, but it needs root, and cannot choose which thread is refused.
 */
@Tag("slow")
class RefusedThreadTest {

    private static final String CONTINUES = "The server continues.";

    @TempDir private Path folder;

    private record Result(int status, String output) {}

    @Test
    void aStartEndsEvenIfTheRefusalOnlyFailsARequest() throws Exception {
        Result result = runServer("--spring.main.sources=" + RequestWithoutThread.class.getName());

        assertThat(result.output())
                .containsOnlyOnce("ulimit -u")
                .doesNotContain("\tat ", CONTINUES);
        assertThat(result.status()).isEqualTo(1);
    }

    @Test
    void aRunningServerNamesTheLimitOnceAndContinues() throws Exception {
        Result result = runServer();

        assertThat(result.output())
                .containsOnlyOnce("ulimit -u")
                .contains(CONTINUES, "Java heap space")
                .doesNotContain("A bug", "unable to create native thread");
        assertThat(result.status()).isZero();
    }

    private Result runServer(String... flags) throws Exception {
        List<String> command = new ArrayList<>(List.of(RealProcess.java()));
        command.addAll(ClusterPlan.QUICK_START);
        command.addAll(List.of(Server.class.getName(), "simulate"));
        command.add("--listen=127.0.0.1:" + RealFolder.freePorts(1).getFirst());
        command.addAll(List.of(flags));
        Path log = folder.resolve("log");
        ProcessBuilder builder = RealProcess.builder(command).directory(folder.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process server = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(server.waitFor(Duration.ofMinutes(2))).isTrue();
            return new Result(server.exitValue(), Files.readString(log));
        } finally {
            server.destroyForcibly();
        }
    }

    private static OutOfMemoryError refusal() {
        return new OutOfMemoryError("unable to create native thread: possibly out of memory");
    }

    /** Starts a server, and then fails in each way in which a refusal is reported. */
    static final class Server {
        public static void main(String[] args) throws InterruptedException {
            MainCommand.run(args);
            var log = LoggerFactory.getLogger(Server.class);
            log.error("A bug.", refusal());
            log.warn("A bug at {}.", "n2", new IllegalStateException(refusal()));
            Thread.ofPlatform()
                    .start(() -> {
                        throw refusal();
                    })
                    .join();
            log.error("Another error.", new OutOfMemoryError("Java heap space"));
            System.out.println(CONTINUES);
            System.exit(0);
        }
    }

    /**
     * A bean whose request fails because of a refused thread. Like a health check, it concludes
     * that the node is down.
     */
    static final class RequestWithoutThread {
        RequestWithoutThread() throws IOException {
            try (var node = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
                HttpRequest request =
                        HttpRequest.newBuilder(
                                        URI.create("http://127.0.0.1:" + node.getLocalPort()))
                                .POST(
                                        HttpRequest.BodyPublishers.ofInputStream(() -> {
                                            throw refusal();
                                        }))
                                .build();
                Duration timeout = Duration.ofSeconds(30);
                try {
                    new TimeLimitedHttpClient(timeout, null)
                            .send(request, HttpResponse.BodyHandlers.discarding(), timeout);
                } catch (IOException down) {
                    // A real start would now wait forever for this node.
                }
            }
        }
    }
}
