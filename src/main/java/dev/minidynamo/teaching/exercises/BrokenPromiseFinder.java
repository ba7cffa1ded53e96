package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.exercises.RecordedRunQueries.Write;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.Recording;

import java.util.List;

/** Checks whether a recorded run breaks a promise of the store, and at which event. */
final class BrokenPromiseFinder {

    private BrokenPromiseFinder() {}

    /**
     * Checks that all nodes hold the same value in the end, and that this value is not older than
     * an acknowledged write.
     */
    static PuzzleOrRuleVerdict latestWriteIsKept(RecordedRunQueries run) {
        PuzzleOrRuleVerdict difference = copiesBecomeEqual(run);
        if (!difference.equals(PuzzleOrRuleVerdict.NONE)) {
            return difference;
        }
        String kept = run.valueOf(run.lastEvent(), 0);
        return run.writes().stream()
                .filter(write -> write.done() && !write.leaves(kept) && run.isOlder(kept, write))
                .findFirst()
                .map(write -> lost(run, write, kept))
                .orElse(PuzzleOrRuleVerdict.NONE);
    }

    /**
     * Finds the event at which a node first replaces an acknowledged write with an older value. If
     * there is none, returns the event at which the client received its answer.
     */
    private static PuzzleOrRuleVerdict lost(RecordedRunQueries run, Write write, String kept) {
        String lost = write.description() + " is lost: ";
        String older = run.description(kept) + ", which is older.";
        int event = run.first(write.asked(), at -> run.replacingNode(write, at, kept) >= 0);
        if (event == Recording.NEVER) {
            String text = "the client is told that it is written, but all nodes keep ";
            return new PuzzleOrRuleVerdict(write.event(), capitalised(lost + text + older));
        }
        int node = run.replacingNode(write, event, kept);
        String who = run.name(node);
        String manner =
                run.valueOf(event - 1, node).isEmpty()
                        ? "the nodes have forgotten it, and here " + who + " takes back "
                        : "here " + who + " replaces it with ";
        return new PuzzleOrRuleVerdict(event, capitalised(lost + manner + older));
    }

    private static String capitalised(String sentence) {
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }

    /** Checks that a delete is not lost, and that its tombstone is removed in the end. */
    static PuzzleOrRuleVerdict deleteIsForgotten(RecordedRunQueries run) {
        PuzzleOrRuleVerdict lost = latestWriteIsKept(run);
        int end = run.lastEvent();
        return lost.equals(PuzzleOrRuleVerdict.NONE) && run.holds(end, 0, "deleted")
                ? new PuzzleOrRuleVerdict(
                        end, "All nodes have the delete, but they never forget it.")
                : lost;
    }

    private static PuzzleOrRuleVerdict copiesBecomeEqual(RecordedRunQueries run) {
        int end = run.lastEvent();
        for (int node : run.nodes()) {
            if (!run.holds(end, node, run.valueOf(end, 0))) {
                return new PuzzleOrRuleVerdict(
                        Math.max(run.since(0), run.since(node)),
                        "All copies must become equal, but in the end "
                                + keeps(run, 0)
                                + " and "
                                + keeps(run, node)
                                + (run.areOfOneMillisecond(
                                                run.valueOf(end, 0), run.valueOf(end, node))
                                        ? ". Both were written in the same millisecond."
                                        : "."));
            }
        }
        return PuzzleOrRuleVerdict.NONE;
    }

    private static String keeps(RecordedRunQueries run, int node) {
        return run.name(node) + " keeps " + run.description(run.valueOf(run.lastEvent(), node));
    }

    /**
     * Checks the answers to writes. After a success, at least W nodes must have the write on disk
     * and keep it. After a failure, the coordinator must not know of W such nodes.
     */
    static PuzzleOrRuleVerdict copiesAreOnDisk(RecordedRunQueries run) {
        for (Write write : run.writes()) {
            if (!write.done() && run.knownKeepersOf(write) >= run.w()) {
                String text = " failed, although W = " + run.w() + " nodes keep it.";
                return new PuzzleOrRuleVerdict(
                        write.sent(),
                        run.name(write.node()) + " says that " + write.description() + text,
                        run.requestOf(write));
            }
            if (write.done() && run.keepersOf(write).size() < run.w()) {
                String sentence =
                        run.name(write.node())
                                + " says that "
                                + write.description()
                                + " is written";
                List<String> keepers = run.keepersOf(write);
                String who =
                        keepers.isEmpty() ? "no node" : "only " + String.join(" and ", keepers);
                // By the time of the answer, a hint that has counted may already be delivered and
                // gone.
                int event = run.lastEventWithMostCopies(write);
                List<String> hints = run.hintsAt(event, write.value());
                String shown =
                        hints.isEmpty() ? "" : " Here, " + String.join(", and ", hints) + ".";
                return new PuzzleOrRuleVerdict(
                        event,
                        sentence + ". W = " + run.w() + ", but " + who + " will keep it." + shown,
                        run.requestOf(write));
            }
        }
        return PuzzleOrRuleVerdict.NONE;
    }

    /**
     * Checks that in the end all nodes hold the same cart. It must contain every acknowledged value
     * that no client has replaced, and no value that an acknowledged write has replaced.
     */
    static PuzzleOrRuleVerdict cartIsRight(RecordedRunQueries run) {
        PuzzleOrRuleVerdict difference = copiesBecomeEqual(run);
        if (!difference.equals(PuzzleOrRuleVerdict.NONE)) {
            return difference;
        }
        for (Write write : run.writes()) {
            boolean left = run.includes(run.lastEvent(), 0, write.value());
            List<Write> after = run.replacing(write);
            if (write.done() && after.isEmpty() && !left) {
                String text = write.value() + " is lost, although no client has replaced it.";
                return new PuzzleOrRuleVerdict(run.lost(write), text);
            }
            for (Write later : after) {
                if (later.done() && left) {
                    String text =
                            " is in the cart again, although "
                                    + later.value()
                                    + " had replaced it.";
                    int event = run.comesBack(later.event(), write.value());
                    return new PuzzleOrRuleVerdict(
                            Math.max(event, later.event()), write.value() + text);
                }
            }
        }
        return PuzzleOrRuleVerdict.NONE;
    }
}
