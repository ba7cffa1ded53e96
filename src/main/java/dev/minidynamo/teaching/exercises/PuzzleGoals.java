package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.exercises.RecordedRunQueries.Write;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.Recording;

import java.util.HashSet;
import java.util.List;

/**
 * Checks whether a recorded run reaches the goal of a puzzle, and at which event. Otherwise, names
 * the first part of the goal that is not met.
 */
final class PuzzleGoals {

    /**
     * The time in which a write must reach a node, counted from the answer to its client. A node
     * that gets it later has missed it.
     */
    private static final long MISSED_MILLIS = 1_000;

    private static final String FEWER_THAN_TWO = "Fewer than two writes have succeeded.";

    private PuzzleGoals() {}

    /** Finds a write that fails on a running node while exactly two nodes are up. */
    static PuzzleOrRuleVerdict refused(RecordedRunQueries run) {
        for (Write write : run.writes()) {
            long up = run.nodes().stream().filter(n -> run.isUp(write.event(), n)).count();
            if (!write.done() && run.isUp(write.event(), write.node()) && up == 2) {
                String node = run.name(write.node());
                return new PuzzleOrRuleVerdict(
                        write.event(), node + " refuses the write: " + write.answer() + ".");
            }
        }
        return PuzzleOrRuleVerdict.unmet(
                run.writes().isEmpty()
                        ? "No client has written."
                        : run.writes().stream().allMatch(Write::done)
                                ? "Every write has succeeded."
                                : "A write has failed, but not on a running node while exactly two"
                                        + " nodes were up.");
    }

    static PuzzleOrRuleVerdict both(RecordedRunQueries run) {
        for (int node : run.nodes()) {
            int event = run.first(0, at -> run.valueOf(at, node).contains(" + "));
            if (event != Recording.NEVER) {
                String both = run.valueOf(event, node);
                return new PuzzleOrRuleVerdict(event, run.name(node) + " holds " + both + ".");
            }
        }
        return PuzzleOrRuleVerdict.unmet(
                succeeded(run).size() < 2
                        ? FEWER_THAN_TWO
                        : "No node has held two values at once.");
    }

    static PuzzleOrRuleVerdict caughtUp(RecordedRunQueries run) {
        for (Write write : run.writes()) {
            for (int node : run.nodes()) {
                int event = run.first(write.event(), at -> run.holds(at, node, write.value()));
                if (!run.hasReads()
                        && event != Recording.NEVER
                        && run.millisBetween(write.event(), event) > MISSED_MILLIS) {
                    String who = run.name(node);
                    return new PuzzleOrRuleVerdict(
                            event, who + " missed " + write.value() + ", and has it now.");
                }
            }
        }
        var values = new HashSet<String>();
        run.nodes().forEach(node -> values.add(run.valueOf(run.lastEvent(), node)));
        return PuzzleOrRuleVerdict.unmet(
                run.hasReads()
                        ? "A client has read the key."
                        : run.writes().size() < 2
                                ? "No client has written after soup."
                                : values.size() == 1
                                        ? "No node has missed a write for more than a second."
                                        : "A node has missed a write, but has not got it later.");
    }

    static PuzzleOrRuleVerdict back(RecordedRunQueries run) {
        for (Write write : run.writes()) {
            if (!write.done() || !write.value().equals("delete") || run.isReplaced(write)) {
                continue;
            }
            for (int node : run.nodes()) {
                int event = run.first(write.event(), at -> run.gets(at, node, "soup"));
                if (event != Recording.NEVER) {
                    String who = run.name(node);
                    return new PuzzleOrRuleVerdict(
                            event, who + " had deleted soup, and has it again.");
                }
            }
        }
        List<Write> deletes = succeeded(run).stream().filter(write -> write.leaves("")).toList();
        return PuzzleOrRuleVerdict.unmet(
                deletes.isEmpty()
                        ? "No delete has succeeded."
                        : run.isReplaced(deletes.getLast())
                                ? "A client has written again after the delete."
                                : run.isAnywhere(run.lastEvent(), "soup")
                                        ? "A node still has soup, but no node that has deleted soup"
                                                + " has got it back."
                                        : "The delete has reached every node, so no copy of soup is"
                                                + " left that could come back.");
    }

    static PuzzleOrRuleVerdict lost(RecordedRunQueries run) {
        for (Write write : run.writes()) {
            int event = run.first(write.event(), at -> !run.isAnywhere(at, write.value()));
            if (write.done()
                    && !write.value().equals("delete")
                    && !run.isReplaced(write)
                    && event != Recording.NEVER) {
                String what = "The client was told that " + write.value() + " is written.";
                return new PuzzleOrRuleVerdict(event, what + " No node has it any more.");
            }
        }
        List<Write> puts = succeeded(run).stream().filter(write -> !write.leaves("")).toList();
        return PuzzleOrRuleVerdict.unmet(
                puts.isEmpty()
                        ? "No client was told that a value is written."
                        : run.isReplaced(puts.getLast())
                                ? "A client has replaced or deleted the value, which is no loss."
                                : "A node still has the value, as its copy or as a hint.");
    }

    /**
     * Finds two successful writes of which the nodes hold only one value in the end. Neither
     * coordinator had the other value when its client sent the write.
     */
    static PuzzleOrRuleVerdict oneLeft(RecordedRunQueries run) {
        int end = run.lastEvent();
        for (Write kept : run.writes()) {
            for (Write gone : run.writes()) {
                int event =
                        run.first(
                                Math.max(kept.event(), gone.event()),
                                at ->
                                        run.holds(at, kept.node(), kept.value())
                                                && run.holds(at, gone.node(), kept.value()));
                if (kept.done()
                        && gone.done()
                        && kept.node() != gone.node()
                        && !run.holds(kept.asked(), kept.node(), gone.value())
                        && !run.holds(gone.asked(), gone.node(), kept.value())
                        && event != Recording.NEVER
                        && run.holds(end, kept.node(), kept.value())
                        && run.nodes().stream().noneMatch(n -> run.holds(end, n, gone.value()))) {
                    String both = gone.value() + " and " + kept.value() + " were both written. ";
                    String nodes = run.name(kept.node()) + " and " + run.name(gone.node());
                    String hint =
                            run.isAnywhere(end, gone.value())
                                    ? " The hint with " + gone.value() + " is older and loses."
                                    : "";
                    return new PuzzleOrRuleVerdict(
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
        return PuzzleOrRuleVerdict.unmet(
                succeeded(run).size() < 2
                        ? FEWER_THAN_TWO
                        : succeeded(run).stream().map(Write::node).distinct().count() == 1
                                ? "Both writes went through the same node."
                                : "Neither value has replaced the other on a node that did not know"
                                        + " of it.");
    }

    static PuzzleOrRuleVerdict old(RecordedRunQueries run) {
        var found = run.recording().told().contradictions();
        if (!found.isEmpty()) {
            int event = run.answerEventOf(found.getFirst().answered());
            return new PuzzleOrRuleVerdict(event, found.getFirst().text());
        }
        return PuzzleOrRuleVerdict.unmet(
                succeeded(run).size() < 2
                        ? "No write after soup has succeeded, so no value is old."
                        : run.hasReads()
                                ? "No read has returned an old value."
                                : "No client has read the key.");
    }

    private static List<Write> succeeded(RecordedRunQueries run) {
        return run.writes().stream().filter(Write::done).toList();
    }
}
