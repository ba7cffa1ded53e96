package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A hosted node behaves as a process does. With {@code -DrealProcesses}, the same tests pass. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "nodes cannot be paused")
class HostedProgramIT {

    private static final int SILENCE_MILLIS = 300;
    private static final int PATIENCE_MILLIS = 20_000;

    @Test
    void aPausedNodeAnswersOnlyAfterItsResumptionAndAKillClosesItsConnections() throws IOException {
        try (RealCluster cluster = RealCluster.hosted(1).start()) {
            cluster.pause("n1");
            try (Socket waiting = askForAKey(cluster)) {
                assertSilent(waiting);
                cluster.resume("n1");
                assertThat(waiting.getInputStream().readNBytes(12)).asString().endsWith("404");
            }

            cluster.pause("n1");
            try (Socket waiting = askForAKey(cluster)) {
                assertSilent(waiting);
                cluster.kill("n1");
                assertThat(isClosed(waiting)).isTrue();
            }
            assertThat(cluster.process("n1").exitStatus()).isEqualTo(128 + 9);
        }
    }

    @Test
    void eachNodeHasItsOwnOutputAndLeavesNoThreadWhenItEnds() {
        try (RealCluster cluster = RealCluster.hosted(2).start()) {
            cluster.kill("n1");
            cluster.process("n2").terminate();

            assertThat(cluster.log("n1")).contains("Node n1 is up").doesNotContain("Node n2");
            assertThat(cluster.log("n2")).contains("Node n2 is up").doesNotContain("Node n1");
            cluster.await("their threads have ended", () -> threadsOfNodes().isEmpty());
        }
    }

    /** These threads are named after a node, such as {@code log-n1} and {@code to-n2-reads}. */
    private static List<String> threadsOfNodes() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.matches(".*[-=]n\\d.*"))
                .toList();
    }

    private static Socket askForAKey(RealCluster cluster) throws IOException {
        Socket socket = new Socket("127.0.0.1", cluster.port("n1"));
        String request = "GET /kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static void assertSilent(Socket socket) throws IOException {
        socket.setSoTimeout(SILENCE_MILLIS);
        assertThatThrownBy(socket.getInputStream()::read)
                .isInstanceOf(SocketTimeoutException.class);
        socket.setSoTimeout(PATIENCE_MILLIS);
    }

    private static boolean isClosed(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }
}
