package dev.minidynamo.teaching.recording;

/**
 * The result of a recording: the goal of a puzzle is reached, or a rule that the viewer has written
 * breaks a promise.
 *
 * @param event the first event at which the result is visible, or {@link Recording#NEVER}
 * @param text a description of the result in one or more sentences. Without a result, the part of a
 *     puzzle's goal that is not met; otherwise empty
 * @param request the request whose answer breaks the promise, or {@link Recording#NEVER}
 */
public record PuzzleOrRuleVerdict(int event, String text, int request) {

    public static final PuzzleOrRuleVerdict NONE = new PuzzleOrRuleVerdict(Recording.NEVER, "");

    public PuzzleOrRuleVerdict(int event, String text) {
        this(event, text, Recording.NEVER);
    }

    public static PuzzleOrRuleVerdict unmet(String part) {
        return new PuzzleOrRuleVerdict(Recording.NEVER, part);
    }
}
