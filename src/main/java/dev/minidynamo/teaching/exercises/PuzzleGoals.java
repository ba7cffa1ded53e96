package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.recording.RunVerdict;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.exercises.RecordingQueries.Write;

/** Checks whether a recorded run reaches the goal of a puzzle, and at which event. */
final class PuzzleGoals {

    /**
     * The time in which a write must reach a node, counted from the answer to its client. A node
     * that gets it later has missed it.
     */
    private static final long MISSED_MILLIS = 1_000;

    private PuzzleGoals() {}

    /** Finds a write that fails on a running node while exactly two nodes are up. */
    static RunVerdict refused(RecordingQueries life) {
        for (Write write : life.writes()) {
            long up = life.nodes().stream().filter(n -> life.isUp(write.event(), n)).count();
            if (!write.done() && life.isUp(write.event(), write.node()) && up == 2) {
                String node = life.name(write.node());
                return new RunVerdict(
                        write.event(), node + " refuses the write: " + write.answer() + ".");
            }
        }
        return RunVerdict.NONE;
    }

    static RunVerdict both(RecordingQueries life) {
        for (int node : life.nodes()) {
            int event = life.first(0, at -> life.valueOf(at, node).contains(" + "));
            if (event != Recording.NEVER) {
                String both = life.valueOf(event, node);
                return new RunVerdict(event, life.name(node) + " holds " + both + ".");
            }
        }
        return RunVerdict.NONE;
    }

    static RunVerdict caughtUp(RecordingQueries life) {
        for (Write write : life.writes()) {
            for (int node : life.nodes()) {
                int event = life.first(write.event(), at -> life.holds(at, node, write.value()));
                if (!life.hasReads()
                        && event != Recording.NEVER
                        && life.millisBetween(write.event(), event) > MISSED_MILLIS) {
                    String who = life.name(node);
                    return new RunVerdict(
                            event, who + " missed " + write.value() + ", and has it now.");
                }
            }
        }
        return RunVerdict.NONE;
    }

    static RunVerdict back(RecordingQueries life) {
        for (Write write : life.writes()) {
            if (!write.done() || !write.value().equals("delete") || life.isReplaced(write)) {
                continue;
            }
            for (int node : life.nodes()) {
                int event = life.first(write.event(), at -> life.gets(at, node, "soup"));
                if (event != Recording.NEVER) {
                    String who = life.name(node);
                    return new RunVerdict(event, who + " had deleted soup, and has it again.");
                }
            }
        }
        return RunVerdict.NONE;
    }

    static RunVerdict lost(RecordingQueries life) {
        for (Write write : life.writes()) {
            int event = life.first(write.event(), at -> !life.isAnywhere(at, write.value()));
            if (write.done()
                    && !write.value().equals("delete")
                    && !life.isReplaced(write)
                    && event != Recording.NEVER) {
                String what = "The client was told that " + write.value() + " is written.";
                return new RunVerdict(event, what + " No node has it any more.");
            }
        }
        return RunVerdict.NONE;
    }

    /**
     * Finds two successful writes of which the nodes hold only one value in the end. Neither
     * coordinator had the other value when its client sent the write.
     */
    static RunVerdict oneLeft(RecordingQueries life) {
        int end = life.lastEvent();
        for (Write kept : life.writes()) {
            for (Write gone : life.writes()) {
                int event =
                        life.first(
                                Math.max(kept.event(), gone.event()),
                                at ->
                                        life.holds(at, kept.node(), kept.value())
                                                && life.holds(at, gone.node(), kept.value()));
                if (kept.done()
                        && gone.done()
                        && kept.node() != gone.node()
                        && !life.holds(kept.asked(), kept.node(), gone.value())
                        && !life.holds(gone.asked(), gone.node(), kept.value())
                        && event != Recording.NEVER
                        && life.holds(end, kept.node(), kept.value())
                        && life.nodes().stream().noneMatch(n -> life.holds(end, n, gone.value()))) {
                    String both = gone.value() + " and " + kept.value() + " were both written. ";
                    String nodes = life.name(kept.node()) + " and " + life.name(gone.node());
                    String hint =
                            life.isAnywhere(end, gone.value())
                                    ? " The hint with " + gone.value() + " is older and loses."
                                    : "";
                    return new RunVerdict(
                            event,
                            both
                                    + "The copies of "
                                    + nodes
                                    + " are now "
                                    + kept.value()
                                    + "."
                                    + hint);
                }
            }
        }
        return RunVerdict.NONE;
    }
}
