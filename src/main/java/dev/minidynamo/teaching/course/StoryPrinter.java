package dev.minidynamo.teaching.course;

import dev.minidynamo.teaching.course.CourseNode.Copy;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;
import java.util.Locale;

/** Prints a failed run while it happens, so that the student's own output appears in between. */
final class StoryPrinter implements RunObserver {

    private final PrintStream out;
    private @Nullable CourseCluster cluster;

    StoryPrinter(PrintStream out) {
        this.out = out;
    }

    @Override
    public void started(CourseCluster started) {
        cluster = started;
    }

    @Override
    public void acted(String sentence) {
        String time = cluster == null ? "" : cluster.loop.nowMillis() + " ms";
        out.printf(Locale.ROOT, "%10s  %s%n", time, sentence);
    }

    /** Ends the story with the broken promise, and with what is on the disks at that moment. */
    void finish(BrokenPromise broken) {
        if (!broken.situation.isEmpty()) {
            acted(broken.situation);
        }
        out.println();
        out.println(broken.sentence());
        if (cluster != null) {
            for (String key : cluster.history.writtenKeys()) {
                out.println();
                out.println("What the disks have for " + key + " at that moment:");
                for (SimulatedMachine machine : cluster.preferenceList(key)) {
                    String role = cluster.owners(key).contains(machine) ? "owner" : "fallback";
                    out.println("  " + machine + " (" + role + "): " + diskOf(machine, key));
                }
            }
        }
    }

    private static String diskOf(SimulatedMachine machine, String key) {
        StringBuilder text = new StringBuilder(describe(machine.copies.get(key)));
        for (String owner : machine.cluster.names) {
            Copy hinted = machine.hints.get(new CourseNode.Hint(owner, key));
            if (hinted != null) {
                text.append("; a hint for ").append(owner).append(": ").append(describe(hinted));
            }
        }
        return text.toString();
    }

    private static String describe(@Nullable Copy copy) {
        return copy == null
                ? "no copy"
                : "%s (time %s, writer %s)"
                        .formatted(DiskChecker.describe(copy), copy.time(), copy.writer());
    }
}
