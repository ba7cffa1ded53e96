package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.TestRequests;

import org.junit.jupiter.api.Test;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The buttons of the dashboard work while nobody reads what the program prints. */
class FrozenTerminalIT {

    /** Fills the pipe that the program prints into, and keeps it full. */
    private static final String FILL = "exec cat /dev/zero >/proc/%d/fd/1";

    @Test
    void aNodeIsKilledAndRestartedWhileTheOutputStandsStill() throws IOException {
        RealFolder folder = RealFolder.create();
        int port = RealFolder.freePorts(1).getFirst();
        List<String> command = new ArrayList<>(List.of(RealProcess.java()));
        command.addAll(ClusterPlan.JVM_FLAGS);
        command.addAll(RealProcess.unpacked());
        command.addAll(List.of("--nodes=1", "--port=" + port, "--data-dir=" + folder.path()));
        Process program = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (TestRequests requests = new TestRequests(null)) {
            assertThat(readUntilItIsUp(program.inputReader()))
                    .contains("add --url=http://127.0.0.1:" + (port + 1));
            Path output = Path.of("/proc", String.valueOf(program.pid()), "fd/1");
            assumeTrue(Files.exists(output), "only Linux lets another process fill the pipe");
            Process filler = new ProcessBuilder("sh", "-c", FILL.formatted(program.pid())).start();
            try {
                String page = "http://127.0.0.1:" + port;
                for (String action : List.of("kill", "restart", "kill", "restart")) {
                    String url = page + "/control/nodes/n1/" + action;
                    assertThat(requests.send("POST", url, "", "Origin", page).statusCode())
                            .as(action)
                            .isEqualTo(200);
                }
            } finally {
                filler.destroyForcibly();
            }
        } finally {
            program.destroy();
            program.onExit().join();
            folder.remove();
        }
    }

    private static String readUntilItIsUp(BufferedReader lines) throws IOException {
        StringBuilder output = new StringBuilder();
        String line = lines.readLine();
        while (line != null && !line.startsWith("Ctrl-C")) {
            output.append(line).append('\n');
            line = lines.readLine();
        }
        assertThat(line).as("the program is up").isNotNull();
        return output.toString();
    }
}
