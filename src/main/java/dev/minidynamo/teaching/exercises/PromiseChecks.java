package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.recording.RunVerdict;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.exercises.RecordingQueries.Write;

import java.util.List;

/** Checks whether a recorded run breaks a promise of the store, and at which event. */
final class PromiseChecks {

    private PromiseChecks() {}

    /**
     * Checks that all nodes hold the same value in the end, and that this value is not older than
     * an acknowledged write.
     */
    static RunVerdict latestWriteIsKept(RecordingQueries life) {
        RunVerdict difference = copiesBecomeEqual(life);
        if (!difference.equals(RunVerdict.NONE)) {
            return difference;
        }
        String kept = life.valueOf(life.lastEvent(), 0);
        return life.writes().stream()
                .filter(write -> write.done() && !write.leaves(kept) && life.isOlder(kept, write))
                .findFirst()
                .map(write -> lost(life, write, kept))
                .orElse(RunVerdict.NONE);
    }

    /**
     * Finds the event at which a node first replaces an acknowledged write with an older value. If
     * there is none, returns the event at which the client received its answer.
     */
    private static RunVerdict lost(RecordingQueries life, Write write, String kept) {
        String lost = write.inWords() + " is lost: ";
        String older = life.inWords(kept) + ", which is older.";
        int event = life.first(write.asked(), at -> life.whoReplaces(write, at, kept) >= 0);
        if (event == Recording.NEVER) {
            String text = "the client is told that it is written, but all nodes keep ";
            return new RunVerdict(write.event(), capitalised(lost + text + older));
        }
        int node = life.whoReplaces(write, event, kept);
        String who = life.name(node);
        String how =
                life.valueOf(event - 1, node).isEmpty()
                        ? "the nodes have forgotten it, and here " + who + " takes back "
                        : "here " + who + " replaces it with ";
        return new RunVerdict(event, capitalised(lost + how + older));
    }

    private static String capitalised(String sentence) {
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }

    /** Checks that a delete is not lost, and that its tombstone is removed in the end. */
    static RunVerdict deleteIsForgotten(RecordingQueries life) {
        RunVerdict lost = latestWriteIsKept(life);
        int end = life.lastEvent();
        return lost.equals(RunVerdict.NONE) && life.holds(end, 0, "deleted")
                ? new RunVerdict(end, "All nodes have the delete, but they never forget it.")
                : lost;
    }

    private static RunVerdict copiesBecomeEqual(RecordingQueries life) {
        int end = life.lastEvent();
        for (int node : life.nodes()) {
            if (!life.holds(end, node, life.valueOf(end, 0))) {
                return new RunVerdict(
                        Math.max(life.since(0), life.since(node)),
                        "All copies must become equal, but in the end "
                                + keeps(life, 0)
                                + " and "
                                + keeps(life, node)
                                + (life.areOfOneMillisecond(
                                                life.valueOf(end, 0), life.valueOf(end, node))
                                        ? ". Both were written in the same millisecond."
                                        : "."));
            }
        }
        return RunVerdict.NONE;
    }

    private static String keeps(RecordingQueries life, int node) {
        return life.name(node) + " keeps " + life.inWords(life.valueOf(life.lastEvent(), node));
    }

    /**
     * Checks the answers to writes. After a success, at least W nodes must have the write on disk
     * and keep it. After a failure, the coordinator must not know of W such nodes.
     */
    static RunVerdict copiesAreOnDisk(RecordingQueries life) {
        for (Write write : life.writes()) {
            if (!write.done() && life.knownKeepersOf(write) >= life.w()) {
                String text = " failed, although W = " + life.w() + " nodes keep it.";
                return new RunVerdict(
                        write.sent(),
                        life.name(write.node()) + " says that " + write.inWords() + text);
            }
            if (write.done() && life.keepersOf(write).size() < life.w()) {
                String told =
                        life.name(write.node()) + " says that " + write.inWords() + " is written";
                List<String> keepers = life.keepersOf(write);
                String who =
                        keepers.isEmpty() ? "no node" : "only " + String.join(" and ", keepers);
                return new RunVerdict(
                        write.sent(),
                        told + ". W = " + life.w() + ", but " + who + " will keep it.");
            }
        }
        return RunVerdict.NONE;
    }

    /**
     * Checks that in the end all nodes hold the same cart. It must contain every acknowledged value
     * that no client has replaced, and no value that an acknowledged write has replaced.
     */
    static RunVerdict cartIsRight(RecordingQueries life) {
        RunVerdict difference = copiesBecomeEqual(life);
        if (!difference.equals(RunVerdict.NONE)) {
            return difference;
        }
        for (Write write : life.writes()) {
            boolean left = life.includes(life.lastEvent(), 0, write.value());
            List<Write> after = life.replacing(write);
            if (write.done() && after.isEmpty() && !left) {
                String text = write.value() + " is lost, although no client has replaced it.";
                return new RunVerdict(life.lost(write), text);
            }
            for (Write later : after) {
                if (later.done() && left) {
                    String text =
                            " is in the cart again, although "
                                    + later.value()
                                    + " had replaced it.";
                    int event = life.comesBack(later.event(), write.value());
                    return new RunVerdict(Math.max(event, later.event()), write.value() + text);
                }
            }
        }
        return RunVerdict.NONE;
    }
}
