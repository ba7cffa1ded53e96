package dev.minidynamo.teaching.replay;

import dev.minidynamo.teaching.recording.Recording;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * A recording of real nodes. The player of the lessons shows it, and it can be saved as a file.
 *
 * @param format always {@link #FORMAT}
 * @param startMillis the time of the first event, in milliseconds since 1970
 * @param scenes one for each step of the recording
 */
public record Replay(String format, long startMillis, List<Scene> scenes, Recording recording) {

    public static final String FORMAT = "mini-dynamo-replay-1";

    /**
     * What a step is about.
     *
     * @param key the index of the key that the step is about, or -1
     * @param request whether a client's request begins the step
     * @param latestFault whether the fault at which the replay opens begins the step; usually this
     *     is the last one
     */
    public record Scene(int key, boolean request, boolean latestFault) {}

    /** Returns the number of the step with the opening fault, or 0 if there is none. */
    public int latestFaultStep() {
        return last(step -> scenes.get(step).latestFault());
    }

    /**
     * Returns the number of the step of the last request that began at or before {@code millis}, or
     * 0 if there is none.
     */
    public int requestAt(long millis) {
        return last(step -> scenes.get(step).request() && beganMillis(step) <= millis);
    }

    /**
     * Returns the number of the last step that began at or before {@code millis}, or 0 if there is
     * none.
     */
    public int stepAt(long millis) {
        return last(step -> beganMillis(step) <= millis);
    }

    /** Returns the time at which the last step began. */
    public long lastStepMillis() {
        return scenes.size() == 1 ? startMillis : beganMillis(scenes.size() - 1);
    }

    private int last(IntPredicate isWanted) {
        int step = scenes.size() - 1;
        while (step > 0 && !isWanted.test(step)) {
            step--;
        }
        return step;
    }

    private long beganMillis(int step) {
        int event = recording.steps().get(step).from() + 1;
        return startMillis + recording.events().get(event).micros() / 1_000;
    }
}
