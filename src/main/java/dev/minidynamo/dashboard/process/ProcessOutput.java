package dev.minidynamo.dashboard.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the output of a node's process. If the process ends, the last error in its output is
 * reported as the reason.
 */
final class ProcessOutput {

    /**
     * The pattern of output lines with a reason for the end of the process: a refused start, an
     * error in the log, an unreadable jar, or an exhausted heap.
     */
    private static final Pattern REASON =
            Pattern.compile("(?:mini-dynamo:|\\S+ ERROR|Error:|Terminating due to) (.+)");

    /** The rest of a pipe is read at once, unless another process keeps the pipe open. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Thread reader;
    private volatile String reason = "";

    ProcessOutput(Process process, String name, Consumer<String> log) {
        reader = Thread.ofPlatform().name(name).daemon().start(() -> read(process, log));
    }

    private void read(Process process, Consumer<String> log) {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            lines.lines()
                    .forEach(line -> {
                        Matcher matcher = REASON.matcher(line);
                        reason = matcher.matches() ? matcher.group(1) : reason;
                        log.accept(line);
                    });
        } catch (IOException | UncheckedIOException e) {
            log.accept("(its output ended: " + e.getMessage() + ")");
        }
    }

    /** Returns the reason for the end of the process as a sentence, or an empty text. */
    String reason() {
        try {
            boolean _ = reader.join(TIMEOUT); // the last lines may not have been read yet
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return reason;
    }
}
