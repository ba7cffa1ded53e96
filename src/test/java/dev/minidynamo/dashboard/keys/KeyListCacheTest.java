package dev.minidynamo.dashboard.keys;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.hinted;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.keys.KeyListCache.Count;
import dev.minidynamo.dashboard.keys.KeyListCache.State;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Tests when the nodes count their keys for open pages. Each page asks once a second. */
class KeyListCacheTest {

    /** With this many keys, the pause between two counts is three seconds. */
    private static final long KEYS = 375_000;

    private long seconds;
    private final KeyListCache cache =
            new KeyListCache(() -> Duration.ofSeconds(seconds).toNanos());

    private static KeyFolderQuery list(int number) {
        return new KeyFolderQuery("folder" + number, "", "", 26);
    }

    private static Count count(State state) {
        return new Count(new KeyListing(List.of(), null, null, ""), 0, state, false);
    }

    private static State after(long writes) {
        return new State(
                0, KEYS, List.of(new KeyListCache.NodeState("n1", 0, writes, 0, false, false)));
    }

    /** Returns how often each list is counted in the minute after its first count. */
    private int[] counts(int lists, int visitorsOfEach, LongFunction<State> stateAtSecond) {
        int[] counts = new int[lists];
        for (seconds = 0; seconds <= 60; seconds++) {
            State state = stateAtSecond.apply(seconds);
            for (int visitor = 0; visitor < lists * visitorsOfEach; visitor++) {
                if (cache.reuse(list(visitor % lists), state) == null) {
                    cache.put(list(visitor % lists), count(state));
                    counts[visitor % lists] += seconds == 0 ? 0 : 1;
                }
            }
        }
        return counts;
    }

    @Test
    void nothingIsCountedWhileNothingChanges() {
        assertThat(counts(1, 5, _ -> after(7))).containsExactly(0);
    }

    @Test
    void oneChangeIsCountedOnce() {
        assertThat(counts(1, 5, second -> after(second < 2 ? 7 : 8))).containsExactly(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 20", "1, 30, 20", "4, 2, 5"})
    void allVisitorsAndListsShareTheTimeForCountingEvenly(
            int lists, int visitors, int countsOfEach) {
        assertThat(counts(lists, visitors, KeyListCacheTest::after)).containsOnly(countsOfEach);
    }

    @Test
    void aListThatNobodyWatchesAnyMoreDoesNotSlowTheOthers() {
        seconds = -KeyListCache.WATCHED.toSeconds();
        cache.put(list(9), count(after(0)));

        assertThat(counts(1, 1, KeyListCacheTest::after)).containsExactly(20);
    }

    @Test
    void aNodeThatHasCaughtUpIsCountedWithoutAPause() {
        KeyListCache.NodeState behind = new KeyListCache.NodeState("n1", 0, 0, 0, true, true);
        cache.put(list(0), count(new State(0, KEYS, List.of(behind))));

        assertThat(cache.reuse(list(0), after(1))).isNull();
    }

    @Test
    void aFailedCountIsRepeatedByOneVisitorWhileTheOthersGetTheLastOne() {
        Count failed = new Count(count(after(0)).listing(), 0, after(0), true);
        cache.put(list(0), failed);
        seconds = 3;

        assertThat(cache.reuse(list(0), after(0))).isNull();
        assertThat(cache.reuse(list(0), after(0))).isSameAs(failed);
    }

    @Test
    void theListThatWasRequestedLeastRecentlyMakesRoom() {
        for (int i = 0; i <= KeyListCache.MAX_LISTS; i++) {
            cache.put(list(i), count(after(0)));
            assertThat(cache.reuse(list(0), after(0))).isNotNull();
        }

        assertThat(cache.reuse(list(1), after(0))).isNull();
        assertThat(cache.reuse(list(2), after(0))).isNotNull();
    }

    @Test
    void aWriteAnExpiryAHintAFaultAndAnotherRingEachChangeTheState() {
        assertThat(State.of(healthy(3))).isEqualTo(State.of(healthy(3)));
        assertThat(List.of(reporting(1, 5), reporting(2, 5), reporting(1, 4)))
                .doesNotHaveDuplicates();
        assertThat(
                        List.of(
                                healthy(3),
                                healthy(4),
                                snapshot(UP, DOWN, UP),
                                hinted(0, UP, UP, UP),
                                hinted(1, UP, UP, UP)))
                .map(State::of)
                .doesNotHaveDuplicates();
    }

    private static State reporting(long records, long liveKeys) {
        Map<String, Object> store =
                Map.of("liveKeys", liveKeys, "log", Map.of("appended", records));
        return State.of(told(healthy(3), "n1", Map.of("store", store)));
    }
}
