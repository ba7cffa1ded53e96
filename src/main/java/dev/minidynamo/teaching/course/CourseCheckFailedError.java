package dev.minidynamo.teaching.course;

import java.util.Arrays;
import java.util.Optional;

/**
 * Ends a run. It is an error, so that it is not caught by a student's {@code catch (Exception e)}.
 */
final class CourseCheckFailedError extends AssertionError {

    static final String GRADER_PACKAGES = "dev.minidynamo.";

    /** A sentence about what the student's code was handling; empty if it was not running. */
    String situation = "";

    /** The key that the failure is about; empty if it is unknown. */
    String key = "";

    /** Whether the cause lies in earlier messages, which the story does not show. */
    boolean needsMessages;

    /** Whether the run can be repeated, in order to shorten and show it. */
    boolean canBeRepeated = true;

    CourseCheckFailedError(String title, String sentence) {
        super("Broken promise \"" + title + "\": " + sentence);
    }

    /**
     * Replaces the stack trace of this error, so that the student's line is taken from {@code
     * stack}.
     */
    CourseCheckFailedError at(StackTraceElement[] stack) {
        setStackTrace(stack);
        return this;
    }

    CourseCheckFailedError about(String brokenKey) {
        key = brokenKey;
        return this;
    }

    /** Marks a failure that has left the student's class unfit for another run. */
    CourseCheckFailedError withoutRepeat() {
        canBeRepeated = false;
        return this;
    }

    /** Returns the broken promise, with the student's file and line if there are any. */
    String sentence() {
        return getMessage()
                + studentLine()
                        .map(line -> " (" + line.getFileName() + ":" + line.getLineNumber() + ")")
                        .orElse("");
    }

    /** Returns the innermost place on the stack that belongs neither to Java nor to the grader. */
    Optional<StackTraceElement> studentLine() {
        return Arrays.stream(getStackTrace())
                .filter(CourseCheckFailedError::isStudents)
                .findFirst();
    }

    static boolean isStudents(StackTraceElement frame) {
        return frame.getModuleName() == null
                && frame.getFileName() != null
                && !frame.getClassName().startsWith(GRADER_PACKAGES);
    }
}
