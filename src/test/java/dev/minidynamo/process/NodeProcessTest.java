package dev.minidynamo.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Real processes, real signals. */
@Tag("slow")
class NodeProcessTest {

    private static final Duration SOON = Duration.ofSeconds(20);

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final List<NodeProcessEvent> events = new CopyOnWriteArrayList<>();
    private final OsProcessOperations system = new OsProcessOperations();
    private final NodeProcess node = process("echo hello; exec sleep 600");

    private NodeProcess process(String script) {
        return new NodeProcess(
                new NodeLaunchSpec(
                        new NodeId("n1"), "127.0.0.1:1", List.of("/bin/sh", "-c", script)),
                surroundings(NodeProcess.MAX_PAUSE));
    }

    private NodeProcess.Dependencies surroundings(Duration longestPause) {
        return surroundings(system, address -> true, longestPause);
    }

    private NodeProcess.Dependencies surroundings(
            OsProcessOperations system, Predicate<String> answers, Duration longestPause) {
        return new NodeProcess.Dependencies(
                new ChildProcessStarter(system, command -> command),
                previous -> previous,
                answers,
                longestPause,
                (id, line) -> lines.add(line),
                events::add);
    }

    /** Returns a process that keeps running until its standard input is closed. */
    private static NodeLaunchSpec patient() {
        return new NodeLaunchSpec(new NodeId("n2"), "127.0.0.1:1", List.of("cat"));
    }

    @BeforeAll
    static void findTheShell() {
        ExternalProgram.SHELL.require();
    }

    @AfterEach
    void stop() {
        node.stop();
    }

    private ProcessHandle up() {
        node.start();
        awaitState(node, ProcessState.UP);
        return handle(node);
    }

    private static ProcessHandle handle(NodeProcessControl control) {
        Long pid = control.view().pid();
        assertThat(pid).isNotNull();
        return ProcessHandle.of(pid).orElseThrow();
    }

    private static void awaitState(NodeProcess process, ProcessState state) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    process.tick();
                    return process.view().state() == state;
                });
    }

    @Test
    void anInterruptedStartDoesNotLoseItsProcess() {
        Thread.currentThread().interrupt();
        node.start();

        assertThat(Thread.interrupted()).as("the caller still sees the interrupt").isTrue();
        assertThat(node.view().state()).isEqualTo(ProcessState.STARTING);
        assertThat(handle(node).isAlive()).isTrue();
    }

    @Test
    void aStartedNodeIsUpOnceItAnswersAndItsLinesAreForwarded() {
        up();
        await().atMost(SOON).until(() -> lines.contains("hello"));
        assertThat(events)
                .extracting(NodeProcessEvent::state)
                .containsExactly(ProcessState.STARTING, ProcessState.UP);
    }

    @Test
    void killIsSigkillAndTheNodeStaysDown() {
        ProcessHandle before = up();

        NodeProcessView view = node.act(Action.KILL);

        assertThat(view.state()).isEqualTo(ProcessState.KILLED);
        assertThat(view.exitStatus()).isEqualTo(128 + 9);
        assertThat(view.pid()).isNull();
        assertThat(before.isAlive()).isFalse();
        node.tick();
        assertThat(node.view().state()).isEqualTo(ProcessState.KILLED);
        assertThatThrownBy(() -> node.act(Action.KILL))
                .isInstanceOf(ControlException.class)
                .hasMessage("n1 is killed, so it cannot be killed.");
    }

    @Test
    void aCrashJustBeforeARestartIsReportedAsACrash() {
        ProcessHandle crashing = up();
        crashing.destroyForcibly();
        crashing.onExit().join();
        events.clear();

        node.act(Action.RESTART);

        assertThat(events)
                .extracting(NodeProcessEvent::state)
                .containsExactly(ProcessState.CRASHED, ProcessState.STARTING);
    }

    @Test
    void aNodeThatHasLeftTheRingIsNotStartedAgain() {
        NodeProcess leaving = process("exit 0");
        leaving.start();
        awaitState(leaving, ProcessState.STOPPED);
        await().during(Duration.ofMillis(NodeProcess.FIRST_BACKOFF_MILLIS * 2))
                .atMost(SOON)
                .until(() -> {
                    leaving.tick();
                    return leaving.view().state() == ProcessState.STOPPED;
                });
        assertThat(leaving.view().note()).isEqualTo("It has left the ring.");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void pauseIsSigstopAndResumeLetsTheSameProcessRunOn() {
        ProcessHandle process = up();

        assertThat(node.act(Action.PAUSE).state()).isEqualTo(ProcessState.PAUSED);
        assertThat(system.stopped(process.pid())).contains(true);

        assertThat(node.act(Action.RESUME).state()).isEqualTo(ProcessState.UP);
        assertThat(system.stopped(process.pid())).contains(false);
        assertThat(handle(node).pid()).isEqualTo(process.pid());
        assertThatThrownBy(() -> node.act(Action.RESUME)).hasMessage("n1 is up, not paused.");
    }

    @Test
    void aNodeThatIsPausedWhileItStartsIsStartingAgainWhenItRunsOn() {
        NodeProcess silent =
                new NodeProcess(
                        patient(), surroundings(system, address -> false, NodeProcess.MAX_PAUSE));
        silent.start();
        silent.act(Action.PAUSE);

        assertThat(silent.act(Action.RESUME).state()).isEqualTo(ProcessState.STARTING);
        silent.stop();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void aProcessThatSomebodyElseStoppedIsShownAsPaused() throws Exception {
        ProcessHandle process = up();
        system.signal("STOP", process.pid());
        awaitState(node, ProcessState.PAUSED);
        system.signal("CONT", process.pid());
        awaitState(node, ProcessState.UP);
    }

    @Test
    void restartEndsAPausedProcessAndStartsAFreshOne() {
        ProcessHandle before = up();
        node.act(Action.PAUSE);

        assertThat(node.act(Action.RESTART).state()).isEqualTo(ProcessState.STARTING);

        assertThat(before.isAlive()).isFalse();
        awaitState(node, ProcessState.UP);
        assertThat(handle(node).pid()).isNotEqualTo(before.pid());
    }

    @Test
    void aNodeThatSomebodyElseKilledIsShownAsCrashedAndStartedAgain() {
        ProcessHandle before = up();
        before.destroyForcibly();

        awaitState(node, ProcessState.CRASHED);
        assertThat(node.view().note())
                .isEqualTo("It ended by itself, exit status 137; it is started again.");
        awaitState(node, ProcessState.UP);
        assertThat(node.view().restarts()).isEqualTo(1);
    }

    @Test
    void theReasonThatAProcessGivesForItsEndIsShown(@TempDir Path folder) {
        String script =
                """
                [ -e %1$s/second ] && echo 'mini-dynamo: nodes.json is not JSON.' && exit 2
                touch %1$s/second; echo first; exec sleep 600
                """;
        NodeProcess failing = process(script.formatted(folder));
        failing.start();
        awaitState(failing, ProcessState.UP);
        await().atMost(SOON).until(() -> lines.contains("first"));
        failing.act(Action.RESTART);
        awaitState(failing, ProcessState.CRASHED);
        assertThat(failing.view().note())
                .isEqualTo(
                        "It ended by itself, exit status 2: nodes.json is not JSON. It is started"
                                + " again.");
        failing.stop();
    }

    @Test
    void aNodeThatRefusesItsFirstStartIsNotStartedAgain() {
        NodeProcess refusing =
                new NodeProcess(
                        new NodeLaunchSpec(
                                new NodeId("n1"),
                                "127.0.0.1:1",
                                List.of("/bin/sh", "-c", "exit 2")),
                        surroundings(system, address -> false, NodeProcess.MAX_PAUSE));
        refusing.start();
        awaitState(refusing, ProcessState.CRASHED);
        assertThat(refusing.view().exitStatus()).isEqualTo(2);
        assertThat(refusing.view().note())
                .isEqualTo("It could not start. See its log for the reason.");
        await().during(Duration.ofMillis(NodeProcess.FIRST_BACKOFF_MILLIS * 2))
                .atMost(SOON)
                .until(() -> {
                    refusing.tick();
                    return refusing.view().state() == ProcessState.CRASHED;
                });
    }

    @Test
    void aPauseThatNobodyEndsEndsByItself() {
        NodeProcess paused =
                new NodeProcess(
                        new NodeLaunchSpec(
                                new NodeId("n2"), "127.0.0.1:1", List.of("sleep", "600")),
                        surroundings(Duration.ZERO));
        paused.start();
        awaitState(paused, ProcessState.UP);
        paused.act(Action.PAUSE);
        awaitState(paused, ProcessState.UP);
        paused.stop();
        assertThat(events)
                .extracting(NodeProcessEvent::state)
                .containsExactly(
                        ProcessState.STARTING,
                        ProcessState.UP,
                        ProcessState.PAUSED,
                        ProcessState.UP,
                        ProcessState.STOPPED);
    }

    /**
     * A process that another program has paused with a signal stays paused until that program
     * resumes it.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void aPauseByAnotherProgramDoesNotEndByItself(boolean afterOneOfThePage) throws Exception {
        Duration longest = Duration.ofMillis(500);
        NodeProcess stopped = new NodeProcess(patient(), surroundings(longest));
        stopped.start();
        awaitState(stopped, ProcessState.UP);
        if (afterOneOfThePage) {
            stopped.act(Action.PAUSE);
            system.signal("CONT", handle(stopped).pid());
            awaitState(stopped, ProcessState.UP);
        }
        system.signal("STOP", handle(stopped).pid());
        awaitState(stopped, ProcessState.PAUSED);
        await().during(longest.multipliedBy(2))
                .atMost(SOON)
                .until(() -> {
                    stopped.tick();
                    return stopped.view().state() == ProcessState.PAUSED;
                });
        stopped.stop();
    }

    /** Imitates Windows, where a process can be ended only by killing it, and cannot be paused. */
    @Test
    void withoutSignalsANodeEndsAtTheEndOfItsInputAndCannotBePaused() {
        OsProcessOperations windows =
                new OsProcessOperations() {
                    @Override
                    Process spawn(List<String> command) throws IOException {
                        return new WindowsProcess(super.spawn(command));
                    }

                    @Override
                    boolean canPause() {
                        return false;
                    }
                };
        NodeProcess process =
                new NodeProcess(
                        patient(), surroundings(windows, address -> true, NodeProcess.MAX_PAUSE));
        process.start();
        awaitState(process, ProcessState.UP);
        assertThat(process.view().pausable()).isFalse();
        assertThatThrownBy(() -> process.act(Action.PAUSE))
                .hasMessage("n2 cannot be paused, because this system has no SIGSTOP.");

        process.stop();

        assertThat(process.view().state()).isEqualTo(ProcessState.STOPPED);
        assertThat(process.view().exitStatus()).as("ended in order").isZero();
    }

    /** Imitates macOS, which has no /proc and so does not report whether a process is paused. */
    @Test
    void withoutProcfsAPauseIsDerivedFromSignalsAndHealthChecks() throws IOException {
        AtomicBoolean answers = new AtomicBoolean(true);
        OsProcessOperations silent =
                new OsProcessOperations() {
                    @Override
                    Optional<Boolean> stopped(long pid) {
                        return Optional.empty();
                    }
                };
        NodeProcess process =
                new NodeProcess(
                        patient(),
                        surroundings(silent, address -> answers.get(), NodeProcess.MAX_PAUSE));
        process.start();
        awaitState(process, ProcessState.UP);
        answers.set(false);
        assertThat(process.act(Action.PAUSE).state()).isEqualTo(ProcessState.PAUSED);
        process.tick();
        assertThat(process.view().state()).isEqualTo(ProcessState.PAUSED);
        assertThat(process.act(Action.RESUME).state()).isEqualTo(ProcessState.UP);

        process.act(Action.PAUSE);
        system.signal("CONT", handle(process).pid()); // by somebody else
        answers.set(true);
        awaitState(process, ProcessState.UP);
        process.stop();
    }

    @Test
    void aProgramThatDoesNotExistIsACrashWithItsReason() {
        NodeProcess missing =
                new NodeProcess(
                        new NodeLaunchSpec(
                                new NodeId("n2"), "127.0.0.1:1", List.of("/no/such/program")),
                        surroundings(NodeProcess.MAX_PAUSE));
        missing.start();
        awaitState(missing, ProcessState.CRASHED);
        assertThat(missing.view().note()).startsWith("It could not be started").contains("program");
        missing.stop();
        assertThat(missing.view().state()).isIn(ProcessState.STOPPED, ProcessState.CRASHED);
    }

    /** A process that behaves as on Windows, where a request to terminate it kills it. */
    private static final class WindowsProcess extends Process {

        private final Process real;

        WindowsProcess(Process real) {
            this.real = real;
        }

        @Override
        public ProcessHandle toHandle() {
            return real.toHandle();
        }

        @Override
        public boolean supportsNormalTermination() {
            return false;
        }

        @Override
        public void destroy() {
            real.destroyForcibly();
        }

        @Override
        public OutputStream getOutputStream() {
            return real.getOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return real.getInputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return real.getErrorStream();
        }

        @Override
        public int waitFor() throws InterruptedException {
            return real.waitFor();
        }

        @Override
        public int exitValue() {
            return real.exitValue();
        }

        @Override
        public long pid() {
            return real.pid();
        }
    }
}
