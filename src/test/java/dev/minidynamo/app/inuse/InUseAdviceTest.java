package dev.minidynamo.app.inuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.minidynamo.app.inuse.FolderUser.State;
import dev.minidynamo.config.OperatingSystem;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Tests the advice for each operating system. {@code InUseIT} carries out the advice on the system
 * that runs the tests.
 */
class InUseAdviceTest {

    private static final InUseAdvice LINUX = new InUseAdvice(OperatingSystem.LINUX);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "LINUX|RUNNING|in its terminal, or run: kill 6",
                "LINUX|SUSPENDED|type fg in its terminal. To stop it, run: kill -CONT 6; kill 6",
                "MACOS|UNKNOWN|type fg first), or run: kill -CONT 6; kill 6",
                "WINDOWS|UNKNOWN|in its terminal, or run: taskkill /F /PID 6"
            })
    void theWayToStopANodeFitsTheSystem(OperatingSystem system, State state, String end) {
        FolderUser supervised = new FolderUser("n1", 7, 6, state);

        assertThat(new InUseAdvice(system).nodeRuns("n1", supervised))
                .startsWith(
                        "n1 is already running (process 7, a part of the program in process 6). ")
                .endsWith(end);
    }

    @ParameterizedTest
    @CsvSource({"LINUX, ss -ltnp", "MACOS, lsof -nP", "WINDOWS, netstat -ano"})
    void theWayToFindAProgramFitsTheSystem(OperatingSystem system, String command) {
        assertThat(new InUseAdvice(system).portIsTaken(9001, PortUser.UNKNOWN, ""))
                .contains("end that program. To see its process id, run: " + command, ":9001");
    }

    @ParameterizedTest
    @EnumSource(OperatingSystem.class)
    void onlyOnWindowsAPortMayBeReserved(OperatingSystem system) {
        String advice = new InUseAdvice(system).portIsTaken(9001, PortUser.UNKNOWN, "");

        assertThat(advice.contains("netsh interface ipv4 show excludedportrange protocol=tcp"))
                .isEqualTo(system == OperatingSystem.WINDOWS);
    }

    @ParameterizedTest
    @EnumSource(PortUser.class)
    void miniDynamoIsStoppedWhereItWasStarted(PortUser user) {
        assertThat(LINUX.portIsTaken(9001, user, "move"))
                .containsSubsequence("stop it where you started it", "type fg first", " move.");
        assertThat(new InUseAdvice(OperatingSystem.WINDOWS).portIsTaken(9001, user, ""))
                .contains("Ctrl+C")
                .doesNotContain("Ctrl+Z");
    }

    @Test
    void aSupervisorIsStoppedInsteadOfItsNodesAndEachProgramIsNamedOnce() {
        FolderUser n1 = new FolderUser("n1", 11, 10, State.RUNNING);
        FolderUser n2 = new FolderUser("n2", 12, 10, State.RUNNING);
        FolderUser n4 = new FolderUser("n4", 20, 20, State.RUNNING);

        assertThat(LINUX.nodeRuns("n1", n1)).contains("process 11").endsWith(": kill 10");
        assertThat(LINUX.clusterRuns(Path.of("data"), List.of(n1, n2, n4)))
                .endsWith(
                        "data: a cluster or agent (process 10) and n4 (process 20). To stop them,"
                                + " press Ctrl+C in their terminals, or run: kill 10 20");
    }

    /** Windows reports no command line. */
    @ParameterizedTest
    @CsvSource({
        "java, java, java --id=n1 --supervised, true",
        "java, java, java --id=n1, false",
        "java.exe, java.exe, , true",
        "pwsh.exe, java.exe, , false",
        ", , , false"
    })
    void aSupervisorIsToldFromAShell(String parent, String node, String line, boolean supervises) {
        assertThat(FolderUser.supervises(info(parent, null), info(node, line)))
                .isEqualTo(supervises);
    }

    private static ProcessHandle.Info info(String command, String line) {
        ProcessHandle.Info info = mock();
        when(info.command()).thenReturn(Optional.ofNullable(command));
        when(info.commandLine()).thenReturn(Optional.ofNullable(line));
        return info;
    }
}
