package dev.minidynamo.teaching.course;

import java.util.Arrays;
import java.util.Optional;

/** Ends a run. It is an error, so that it passes a student's {@code catch (Exception e)}. */
final class CourseCheckFailedError extends AssertionError {

    /** A sentence about what the student's code was handling; empty if it was not running. */
    String situation = "";

    /** Whether the cause lies in earlier messages, which the story does not show. */
    boolean needsMessages;

    CourseCheckFailedError(String title, String sentence) {
        super("Broken promise \"" + title + "\": " + sentence);
    }

    /** Takes the student's line from another stack than the one on which this error was made. */
    CourseCheckFailedError at(StackTraceElement[] stack) {
        setStackTrace(stack);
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
                .filter(frame -> frame.getModuleName() == null)
                .filter(frame -> !frame.getClassName().startsWith("dev.minidynamo."))
                .findFirst();
    }
}
