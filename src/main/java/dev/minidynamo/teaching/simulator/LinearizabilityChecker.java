package dev.minidynamo.teaching.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks promise P5: the strict requests to a key behave as if there were one copy. The tests
 * report a violation as I6.
 *
 * <p>Each value is written only once, which makes the check simple (Gibbons and Korach, "Testing
 * shared memories", SIAM Journal on Computing, 1997). If a request that wrote or read value A ended
 * before a request with value B began, the copy had A before B. If it also had B before A, then a
 * value has come back, and the promise is broken.
 *
 * <p>A write with an unknown outcome can take effect at any time after its start, or never. The
 * same is true of every sloppy write.
 */
public final class LinearizabilityChecker {

    /** Stands for the state of a key before its first write. */
    private static final Object NOTHING = "nothing";

    private static final Timed BEFORE_ALL = new InitialState(-1, -1);

    /** A request, with the positions of its start and its end in the order of all events. */
    public interface Timed {

        long began();

        long ended();
    }

    private record InitialState(long began, long ended) implements Timed {}

    /** A wrong answer ({@code answered}), and a request that contradicts it ({@code before}). */
    public record Contradiction(Timed before, Timed answered) {

        @Override
        public String toString() {
            return "a value came back: " + answered + "\n  after " + before;
        }
    }

    /**
     * Describes all requests that wrote or read one value: which of them ended first, and when the
     * last of them began.
     */
    private static final class Span {
        private final Timed firstEnded;
        private long lastBegan = -1;

        Span(Timed firstEnded) {
            this.firstEnded = firstEnded;
        }

        boolean isBefore(long began) {
            return firstEnded.ended() < began;
        }
    }

    private final Map<Object, Map<Object, Span>> spans = new LinkedHashMap<>();
    private final List<Contradiction> contradictions = new ArrayList<>();

    /** Records a read that found no value. */
    public void readNothing(Object key, Timed read) {
        ended(key, read, NOTHING, BEFORE_ALL);
    }

    /**
     * Records a request that wrote or read a value. Must be called in the order in which the
     * requests ended.
     *
     * @param value identifies the value among those of the key
     * @param write the request that wrote the value or, if that is unknown, {@code request}
     */
    public void ended(Object key, Timed request, Object value, Timed write) {
        Map<Object, Span> ofKey =
                spans.computeIfAbsent(
                        key, _ -> new LinkedHashMap<>(Map.of(NOTHING, new Span(BEFORE_ALL))));
        Span span = ofKey.computeIfAbsent(value, _ -> new Span(request));
        long began = Math.max(request.began(), write.began());
        Timed before = write.began() > request.ended() ? write : null;
        for (Span other : ofKey.values()) {
            if (other != span && span.isBefore(other.lastBegan) && other.isBefore(began)) {
                before = other.firstEnded;
            }
        }
        if (before == null) {
            span.lastBegan = Math.max(span.lastBegan, began);
        } else {
            contradictions.add(new Contradiction(before, request));
        }
    }

    /** Returns the answers that are impossible with one copy, in chronological order. */
    public List<Contradiction> contradictions() {
        return contradictions;
    }
}
