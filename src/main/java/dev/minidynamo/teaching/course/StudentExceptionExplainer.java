package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.NO_ENDLESS_LOOPS;
import static dev.minidynamo.teaching.course.CoursePromise.NO_EXCEPTIONS;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.HashMap;
import java.util.Map;

/** Turns anything that a student's code throws into a broken promise with the student's line. */
final class StudentExceptionExplainer {

    /**
     * For each class of exception, the last one that had a stack trace. The JVM omits the stack
     * trace and the message of an exception that is thrown often.
     */
    private final Map<Class<?>, Throwable> lastWithStack = new HashMap<>();

    CourseCheckFailedError explain(Throwable wrapped) {
        Throwable thrown = unwrap(wrapped);
        if (thrown instanceof CourseCheckFailedError broken) {
            return broken;
        }
        if (thrown.getStackTrace().length > 0) {
            lastWithStack.put(thrown.getClass(), thrown);
        }
        Throwable known = lastWithStack.getOrDefault(thrown.getClass(), thrown);
        CourseCheckFailedError broken =
                switch (known) {
                    case StackOverflowError _ ->
                            NO_ENDLESS_LOOPS.broken("A method calls itself without end.");
                    case OutOfMemoryError _ ->
                            NO_ENDLESS_LOOPS.broken("Your code fills all memory.").withoutRepeat();
                    case AssertionError _ ->
                            NO_EXCEPTIONS.broken(
                                    "An assertion fails%s",
                                    known.getMessage() == null ? "." : ": " + known.getMessage());
                    default -> NO_EXCEPTIONS.broken("Your code throws %s", describe(known));
                };
        return broken.at(known.getStackTrace());
    }

    /** Removes the wrappers of Java and of reflection, and those that only repeat their cause. */
    private static Throwable unwrap(Throwable thrown) {
        Throwable cause = thrown.getCause();
        boolean wraps =
                thrown instanceof ExceptionInInitializerError
                        || thrown instanceof InvocationTargetException
                        || thrown instanceof UndeclaredThrowableException
                        || cause instanceof InvocationTargetException
                        || (cause != null && describe(thrown).endsWith(": " + describe(cause)));
        return wraps && cause != null ? unwrap(cause) : thrown;
    }

    /**
     * Returns the text of an exception. If the code was compiled without the names of variables,
     * Java prints numbers such as {@code <local4>}, which are replaced by "a variable".
     */
    private static String describe(Throwable thrown) {
        try {
            return thrown.toString()
                    .replaceAll("\"[^\"]*<(local|parameter)\\d+>[^\"]*\"", "a variable");
        } catch (RuntimeException _) { // the student's own getMessage has failed
            return thrown.getClass().getName();
        }
    }
}
