package dev.minidynamo.cli.commands;

import java.time.Duration;
import java.util.function.Consumer;

/** Tells the user for what a command is waiting, whenever that changes. */
final class WaitProgress {

    /** The least time between two lines, so that a falling count floods no log. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final Consumer<String> printer;
    private String shown = "";
    private long nextNanos = System.nanoTime();

    WaitProgress(Consumer<String> printer) {
        this.printer = printer;
    }

    void show(String sentences) {
        if (!sentences.equals(shown) && System.nanoTime() - nextNanos >= 0) {
            printer.accept("waiting: " + sentences);
            shown = sentences;
            nextNanos = System.nanoTime() + PAUSE.toNanos();
        }
    }
}
