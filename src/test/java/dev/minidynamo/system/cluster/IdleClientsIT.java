package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Tests a server to which more clients keep idle connections than its process may have open files.
 */
class IdleClientsIT {

    private static final int FILES = 300;
    private static final int CLIENTS = 2 * FILES;

    private final RealFolder folder = RealFolder.create();
    private final List<Integer> ports = RealFolder.freePorts(2);

    @ParameterizedTest
    @CsvSource({"node, --id=n1, /health", "dashboard, --listen=127.0.0.1:PORT, /img/icon.svg"})
    void doNotKeepOthersOut(String what, String flag, String path) throws Exception {
        int port = what.equals("node") ? ports.getLast() : ports.getFirst();
        folder.write("nodes.json", new ClusterPlan(1).nodesJson(Map.of("n1", ports.getLast())));
        Process program = start(flag.replace("PORT", port + ""));
        List<Socket> idle = new ArrayList<>();
        try {
            await().atMost(Duration.ofMinutes(2)).until(() -> answers(port, path));
            for (int i = 0; i < CLIENTS; i++) {
                idle.add(ask(port, path));
            }
            await().atMost(Duration.ofSeconds(20)).until(() -> answers(port, path));
            assertThat(folder.read("log")).contains("ulimit -n");
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
            program.destroy();
            program.waitFor();
            folder.remove();
        }
    }

    private Process start(String flag) throws IOException {
        List<String> command = new ArrayList<>();
        command.addAll(
                List.of(
                        ExternalProgram.SHELL.require().toString(),
                        "-c",
                        "ulimit -n " + FILES + "; exec \"$@\"",
                        "sh"));
        command.add(RealProcess.java());
        command.addAll(ClusterPlan.JVM_FLAGS);
        command.addAll(RealProcess.unpacked());
        command.add(flag);
        command.add("--config=" + folder.path().resolve("nodes.json"));
        command.add("--data-dir=" + folder.path().resolve("data"));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.path().resolve("log").toFile())
                .start();
    }

    private static Socket ask(int port, String path) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(4_000);
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static boolean answers(int port, String path) {
        try (Socket socket = ask(port, path)) {
            byte[] begin = socket.getInputStream().readNBytes(12);
            return new String(begin, StandardCharsets.US_ASCII).equals("HTTP/1.1 200");
        } catch (IOException notYet) {
            return false;
        }
    }
}
