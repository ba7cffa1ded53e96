package dev.minidynamo;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Prints the logs of a test only if it fails, because many tests provoke errors on purpose.
 *
 * <p>The logs of other processes are always held back. Standard output and standard error are held
 * back if the system property {@code quietTests} is true.
 */
public final class FailedTestOutput implements TestExecutionListener {

    /** Enough for the logs of five nodes, and little enough to scroll past. */
    private static final int MAX_SHOWN_BYTES = 40_000;

    private static final ByteArrayOutputStream HELD_BACK = new ByteArrayOutputStream();
    private static final Set<Supplier<String>> OPEN_LOGS = ConcurrentHashMap.newKeySet();

    private final Map<TestIdentifier, Integer> startOffsets = new ConcurrentHashMap<>();
    private PrintStream out;
    private PrintStream err;

    /** Shows these logs for each test that fails from now on. */
    public static void opened(Supplier<String> logs) {
        OPEN_LOGS.add(logs);
    }

    /** Reads these logs for the last time. They are still shown if the running test fails. */
    public static void closed(Supplier<String> logs) {
        if (OPEN_LOGS.remove(logs)) {
            HELD_BACK.writeBytes(logs.get().getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        out = System.out;
        err = System.err;
        if (Boolean.getBoolean("quietTests")) {
            PrintStream heldBack = new PrintStream(HELD_BACK, true, StandardCharsets.UTF_8);
            System.setOut(heldBack);
            System.setErr(heldBack);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        startOffsets.put(test, HELD_BACK.size());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        int start = startOffsets.remove(test);
        if (result.getStatus() != TestExecutionResult.Status.FAILED) {
            return;
        }
        byte[] all = HELD_BACK.toByteArray();
        int from = Math.max(start, all.length - MAX_SHOWN_BYTES);
        StringBuilder logs =
                new StringBuilder(new String(all, from, all.length - from, StandardCharsets.UTF_8));
        OPEN_LOGS.forEach(open -> logs.append(open.get()));
        if (!logs.isEmpty()) {
            out.printf("=== Logged during %s, which failed:%n%s%n", test.getDisplayName(), logs);
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        System.setOut(out);
        System.setErr(err);
    }
}
