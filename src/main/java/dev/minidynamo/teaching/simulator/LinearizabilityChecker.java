package dev.minidynamo.teaching.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
 *
 * <p>A compare-and-set (P18) that has taken effect ties its value to the value that it expected.
 * Such values form a chain. The copy must have had them in this order, and no other value in
 * between. A compare-and-set that was refused is a read of the value that it found.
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
            return "impossible with one copy: " + answered + "\n  after " + before;
        }
    }

    /**
     * Describes all requests that wrote or read one value: which of them ended first, and when the
     * last of them began.
     */
    private static final class Span {
        private final Timed firstEnded;
        private Timed lastRequest;
        private long lastBegan = -1;

        Span(Timed firstEnded) {
            this.firstEnded = firstEnded;
            this.lastRequest = firstEnded;
        }

        void add(Timed request, long began) {
            if (began > lastBegan) {
                lastBegan = began;
                lastRequest = request;
            }
        }

        Span joinedWith(Span other) {
            Span both =
                    new Span(isBefore(other.firstEnded.ended()) ? firstEnded : other.firstEnded);
            both.add(lastRequest, lastBegan);
            both.add(other.lastRequest, other.lastBegan);
            return both;
        }

        boolean isBefore(long began) {
            return firstEnded.ended() < began;
        }
    }

    /** A compare-and-set that has taken effect, and the value that it wrote. */
    private record Successor(Timed write, Object value) {}

    /** For each key, the successors by the values that they expected. */
    private final Map<Object, Map<Object, Successor>> successors = new LinkedHashMap<>();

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
            span.add(request, began);
        } else {
            contradictions.add(new Contradiction(before, request));
        }
    }

    /**
     * Records that a compare-and-set has taken effect, even if its client has not learned of that.
     * Its answer, if it has one, is recorded by {@link #ended}.
     */
    public void replaced(Object key, Timed write, Object expected, Object value) {
        Successor rival =
                successors
                        .computeIfAbsent(key, _ -> new LinkedHashMap<>())
                        .putIfAbsent(expected, new Successor(write, value));
        if (rival != null) {
            contradictions.add(new Contradiction(rival.write, write));
        }
    }

    /**
     * Returns the answers that are impossible with one copy, in chronological order. The answers
     * that only contradict a chain come last.
     */
    public List<Contradiction> contradictions() {
        List<Contradiction> found = new ArrayList<>(contradictions);
        successors.forEach(
                (key, next) -> checkChains(spans.getOrDefault(key, Map.of()), next, found));
        return found;
    }

    /**
     * Checks the chains of values that compare-and-sets have formed. No other value may come
     * between the values of a chain, so each chain is compared with the others as if it were one
     * value.
     */
    private static void checkChains(
            Map<Object, Span> ofKey, Map<Object, Successor> next, List<Contradiction> found) {
        Set<Object> firstValues = new LinkedHashSet<>(ofKey.keySet());
        firstValues.addAll(next.keySet());
        next.values().forEach(successor -> firstValues.remove(successor.value));
        List<Span> chains = new ArrayList<>();
        for (Object first : firstValues) {
            Span chain = ofKey.get(first);
            for (Successor link = next.get(first); link != null; link = next.get(link.value)) {
                Span later = ofKey.get(link.value);
                if (later != null) {
                    if (chain != null && later.isBefore(chain.lastBegan)) {
                        found.add(new Contradiction(later.firstEnded, chain.lastRequest));
                    }
                    chain = chain == null ? later : chain.joinedWith(later);
                }
            }
            if (chain != null) {
                for (Span other : chains) {
                    if (chain.isBefore(other.lastBegan) && other.isBefore(chain.lastBegan)) {
                        found.add(new Contradiction(chain.firstEnded, other.lastRequest));
                    }
                }
                chains.add(chain);
            }
        }
    }
}
