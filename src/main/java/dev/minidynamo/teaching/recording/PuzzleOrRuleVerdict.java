package dev.minidynamo.teaching.recording;

/**
 * The result of a recording: the goal of a puzzle is reached, or a rule that the viewer has written
 * breaks a promise.
 *
 * @param event the first event at which the result is visible, or {@link Recording#NEVER}
 * @param text a description of the result in one or more sentences; empty if there is no result
 */
public record PuzzleOrRuleVerdict(int event, String text) {

    public static final PuzzleOrRuleVerdict NONE = new PuzzleOrRuleVerdict(Recording.NEVER, "");
}
