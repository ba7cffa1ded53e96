package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.NO_ENDLESS_LOOPS;
import static dev.minidynamo.teaching.course.CoursePromise.NO_EXCEPTIONS;
import static dev.minidynamo.teaching.course.CoursePromise.NO_WAITING;

import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/** Calls a student's code, and turns exceptions, waits and endless loops into broken promises. */
final class StudentCodeInvoker {

    /** Counted in processor time, so that neither a busy machine nor a breakpoint reaches it. */
    private static final Duration MAX_CALL_TIME = Duration.ofSeconds(2);

    private static final Duration WATCH_INTERVAL = Duration.ofMillis(50);
    private static final String CALLBACKS =
            "Answers arrive only after your method has returned, so go on in the callbacks of ask.";

    final Supplier<CourseNode> factory;

    /** Java omits the stack and the message of an exception that is thrown often. */
    private final Map<Class<?>, Throwable> lastWithStack = new HashMap<>();

    /** Describes the running call. It is another object for each call. */
    private volatile @Nullable Supplier<String> running;

    StudentCodeInvoker(Supplier<CourseNode> factory) {
        this.factory = factory;
    }

    /**
     * Runs a student's code, and returns its result.
     *
     * @param situation makes a sentence about the reason for the call
     */
    <T> T call(Supplier<String> situation, Supplier<T> code) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        Supplier<String> outer = running;
        running = situation;
        try {
            return code.get();
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            CourseCheckFailedError broken = explain(e);
            broken.situation = situation.get();
            throw broken;
        } finally {
            running = outer;
        }
    }

    private CourseCheckFailedError explain(Throwable thrown) {
        if (thrown instanceof CourseCheckFailedError broken) {
            return broken;
        }
        if (thrown.getStackTrace().length > 0) {
            lastWithStack.put(thrown.getClass(), thrown);
        }
        Throwable known = lastWithStack.getOrDefault(thrown.getClass(), thrown);
        CourseCheckFailedError broken =
                known instanceof StackOverflowError
                        ? NO_ENDLESS_LOOPS.broken("A method calls itself without end.")
                        : NO_EXCEPTIONS.broken("Your code throws %s", describe(known));
        if (broken.at(known.getStackTrace()).studentLine().isEmpty()
                && known instanceof ClassCastException) {
            // Java casts the answer before it enters the callback, so there is no line.
            return NO_EXCEPTIONS.broken("The callback of ask expects an answer of another type.");
        }
        return broken;
    }

    /** Java compiles a source file without the names of its variables, and numbers them. */
    private static String describe(Throwable thrown) {
        return thrown.toString().replaceAll("\"<local\\d+>\"", "a variable");
    }

    /**
     * Runs a task on a thread of its own, and returns its result.
     *
     * @throws CourseCheckFailedError if one call of the student's code waits or does not end. Java
     *     cannot stop the thread then, so the program should end.
     */
    <T> T supervise(Supplier<T> task) throws InterruptedException {
        FutureTask<T> result = new FutureTask<>(task::get);
        Thread thread = Thread.ofPlatform().name("grader").daemon().start(result);
        try {
            watch(thread);
        } finally {
            thread.interrupt();
        }
        if (result.state() == FutureTask.State.SUCCESS) {
            return result.resultNow();
        }
        if (result.exceptionNow() instanceof OutOfMemoryError full) {
            throw NO_ENDLESS_LOOPS.broken("Your code fills all memory.").at(full.getStackTrace());
        }
        throw new IllegalStateException("The grader has failed.", result.exceptionNow());
    }

    private void watch(Thread thread) throws InterruptedException {
        Supplier<String> watched = null;
        long beganNanos = 0;
        int waitsInARow = 0;
        while (!thread.join(WATCH_INTERVAL)) {
            Supplier<String> call = running;
            long nanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
            if (!Objects.equals(call, watched)) {
                watched = call;
                beganNanos = nanos;
            }
            Thread.State state = thread.getState();
            boolean parked = state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
            waitsInARow = parked ? waitsInARow + 1 : 0;
            boolean waits = waitsInARow > 1; // a single one can be a lock within Java
            if (call != null && (waits || nanos - beganNanos > MAX_CALL_TIME.toNanos())) {
                CourseCheckFailedError broken =
                        waits
                                ? NO_WAITING.broken("Your code sleeps or waits. %s", CALLBACKS)
                                : NO_ENDLESS_LOOPS.broken("A loop does not end. %s", CALLBACKS);
                broken.situation = call.get();
                throw broken.at(thread.getStackTrace());
            }
        }
    }
}
