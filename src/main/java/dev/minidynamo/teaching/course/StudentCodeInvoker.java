package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.NO_ENDLESS_LOOPS;
import static dev.minidynamo.teaching.course.CoursePromise.NO_EXCEPTIONS;
import static dev.minidynamo.teaching.course.CoursePromise.NO_WAITING;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Calls a student's code, and turns exceptions, waits, endless loops and changes of static fields
 * into broken promises. No verdict depends on the time of day, so a busy machine changes none.
 */
final class StudentCodeInvoker {

    /**
     * The time limit of one call. It counts processor time, so that a call does not exceed it just
     * because the machine is busy or a debugger has paused the call.
     */
    private static final Duration MAX_CALL_TIME = Duration.ofSeconds(2);

    /**
     * How often the thread that runs the student's code is inspected. The interval is short enough
     * to notice a waiting thread soon, and long enough not to slow down a working thread.
     */
    private static final Duration WATCH_INTERVAL = Duration.ofMillis(50);

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final String CALLBACKS =
            "Answers arrive only after your method has returned, so go on in the callbacks of ask.";

    final StudentOutput output;

    private final List<Class<?>> named;
    private final StudentExceptionExplainer explainer = new StudentExceptionExplainer();
    private Supplier<CourseNode> factory;
    private @Nullable StaticFieldWatcher staticFields;

    /**
     * The first promise that the running call has broken. It is reported even if the student's code
     * has caught the error.
     */
    private @Nullable CourseCheckFailedError brokenInCall;

    private volatile @Nullable CourseCheckFailedError brokenByOtherThread;

    /**
     * Describes the running call. Each call has its own object, so the supervising thread can tell
     * calls apart.
     */
    private volatile @Nullable Supplier<String> running;

    /** The thread that may call the student's code. */
    private volatile @Nullable Thread supervised;

    /**
     * @param factory what the student's main method passes to the grader
     * @param named the classes of the file that the student wants to have graded
     * @param out gets the student's output of the run that is shown
     */
    StudentCodeInvoker(Supplier<CourseNode> factory, List<Class<?>> named, PrintStream out) {
        this.factory = factory;
        this.named = named;
        output = new StudentOutput(out);
    }

    /** Chooses and initializes the student's class. It must come before the first step. */
    StudentClass load() {
        return call(
                () -> "The grader loads your classes.",
                () -> {
                    StudentClass chosen = StudentClass.choose(factory, named);
                    factory = chosen.factory();
                    staticFields = new StaticFieldWatcher(chosen.type());
                    return chosen;
                });
    }

    CourseNode newNode() {
        return factory.get();
    }

    void beginStep() {
        requireNonNull(staticFields).beginStep();
    }

    /**
     * Performs one run. If the student's code has changed a static field or used its own thread,
     * reports that instead of any failure that it may have caused.
     */
    void run(boolean shown, Runnable run) {
        output.beginRun(shown);
        try {
            run.run();
        } catch (CourseCheckFailedError broken) {
            if (broken.canBeRepeated) {
                checkIsolation();
            }
            throw broken;
        }
        checkIsolation();
    }

    private void checkIsolation() {
        CourseCheckFailedError broken = brokenByOtherThread;
        if (broken != null) {
            throw broken;
        }
        requireNonNull(staticFields).check();
    }

    /**
     * Runs a student's code, and returns its result.
     *
     * @param situation makes a sentence about the reason for the call
     */
    <T> T call(Supplier<String> situation, Supplier<T> code) {
        if (!Thread.currentThread().equals(supervised)) {
            // This thread was reported as stuck, and has continued since.
            throw new CancellationException();
        }
        Supplier<String> outer = running;
        running = situation;
        try {
            T result = code.get();
            if (brokenInCall != null) {
                throw brokenInCall;
            }
            if (staticFields != null) {
                staticFields.checkAfterCall();
            }
            return result;
        } catch (Throwable thrown) {
            CourseCheckFailedError broken =
                    explainer.explain(Objects.requireNonNullElse(brokenInCall, thrown));
            broken.situation = situation.get();
            throw broken;
        } finally {
            brokenInCall = null;
            running = outer;
        }
    }

    /** Runs a method of the grader that the student's code has called. */
    void serve(Runnable method) {
        if (!Thread.currentThread().equals(supervised)) {
            CourseCheckFailedError broken =
                    NO_WAITING.broken("Your code uses a thread of its own. %s", CALLBACKS);
            brokenByOtherThread = broken.withoutRepeat();
            throw broken;
        }
        try {
            method.run();
        } catch (CourseCheckFailedError broken) {
            brokenInCall = Objects.requireNonNullElse(brokenInCall, broken);
            throw broken;
        }
    }

    /**
     * Runs a callback of {@code ask}. Java casts and unboxes the answer before it enters the
     * callback. If that fails, the stack trace contains no line of the student's code, so the line
     * that called {@code ask} is reported instead.
     */
    void callBack(Runnable callback, StackTraceElement[] request) {
        try {
            callback.run();
        } catch (RuntimeException thrown) {
            CourseCheckFailedError broken = explainer.explain(thrown);
            if (broken.studentLine().isPresent()) {
                throw broken;
            }
            throw switch (thrown) {
                case ClassCastException _ ->
                        NO_EXCEPTIONS
                                .broken("The callback of ask expects an answer of another type.")
                                .at(request);
                case NullPointerException _ ->
                        NO_EXCEPTIONS
                                .broken("The callback of ask is null, or cannot take null.")
                                .at(request);
                default -> broken.at(request);
            };
        }
    }

    /**
     * Runs a task on a thread of its own, and returns its result.
     *
     * @throws CourseCheckFailedError if the task throws it, or if one call of the student's code
     *     waits or does not end. Java cannot stop the thread then, so the program should end.
     */
    <T> T supervise(Supplier<T> task) throws InterruptedException {
        FutureTask<T> result = new FutureTask<>(task::get);
        Thread thread = Thread.ofPlatform().name("grader").daemon().unstarted(result);
        supervised = thread;
        thread.start();
        try {
            watch(thread);
        } finally {
            supervised = null;
            thread.interrupt();
        }
        if (result.state() == FutureTask.State.SUCCESS) {
            return result.resultNow();
        }
        Throwable thrown = result.exceptionNow();
        if (thrown instanceof CourseCheckFailedError || thrown instanceof OutOfMemoryError) {
            throw explainer.explain(thrown);
        }
        throw new IllegalStateException("The grader has failed.", thrown);
    }

    private void watch(Thread thread) throws InterruptedException {
        Supplier<String> watched = null;
        long beganNanos = 0;
        while (!thread.join(WATCH_INTERVAL)) {
            Supplier<String> call = running;
            long nanos = THREADS.getThreadCpuTime(thread.threadId());
            ThreadInfo sample = THREADS.getThreadInfo(thread.threadId(), Integer.MAX_VALUE);
            if (call == null || sample == null || !call.equals(running)) {
                continue; // the measurements may belong to another call
            }
            if (!call.equals(watched)) {
                watched = call;
                beganNanos = nanos;
            }
            boolean waits = studentWaits(sample);
            if (waits || nanos - beganNanos > MAX_CALL_TIME.toNanos()) {
                CourseCheckFailedError broken =
                        waits
                                ? NO_WAITING.broken("Your code sleeps or waits. %s", CALLBACKS)
                                : NO_ENDLESS_LOOPS.broken("A loop does not end. %s", CALLBACKS);
                broken.situation = call.get();
                throw broken.at(sample.getStackTrace());
            }
        }
    }

    /**
     * Returns whether the student's code has called a method whose purpose is to wait, such as
     * {@code Thread.sleep}. Waiting in other methods does not count, because they may wait for an
     * internal lock of the JDK, which can take long on a busy machine.
     */
    private static boolean studentWaits(ThreadInfo sample) {
        Thread.State state = sample.getThreadState();
        if (state != Thread.State.WAITING && state != Thread.State.TIMED_WAITING) {
            return false;
        }
        StackTraceElement[] stack = sample.getStackTrace();
        for (int i = 1; i < stack.length; i++) {
            if (CourseCheckFailedError.isStudents(stack[i])) {
                return stack[i - 1]
                        .getClassName()
                        .matches("java\\.lang\\.(Thread|Object)|java\\.util\\.concurrent\\..*");
            }
        }
        return false;
    }

    /** Returns a broken promise if the student's code is ending the program. */
    Optional<CourseCheckFailedError> exitOfStudent() {
        Thread thread = supervised;
        Supplier<String> call = running;
        if (thread == null || call == null) {
            return Optional.empty();
        }
        StackTraceElement[] stack = thread.getStackTrace();
        if (Arrays.stream(stack)
                .noneMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"))) {
            return Optional.empty();
        }
        CourseCheckFailedError broken = NO_EXCEPTIONS.broken("Your code ends the program.");
        broken.situation = call.get();
        return Optional.of(broken.at(stack));
    }
}
