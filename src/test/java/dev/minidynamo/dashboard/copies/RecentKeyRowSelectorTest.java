package dev.minidynamo.dashboard.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Each test starts with a full table of the keys "a" to "h", which have changed in this order. */
class RecentKeyRowSelectorTest {

    private final RecentKeyRowSelector selector = new RecentKeyRowSelector();
    private final Map<Key, Long> changed = new HashMap<>();
    private final Set<Key> chosen = new HashSet<>();
    private long now = 1_000_000;

    @BeforeEach
    void theTableIsFull() {
        write("abcdefgh");
        pass(RecentKeyRowSelector.MIN_STAY_MILLIS);
    }

    private void write(String keys) {
        for (String key : keys.split("")) {
            changed.put(Key.utf8(key), now);
            pass(1);
        }
    }

    private void pass(long millis) {
        now += millis;
        selector.update(new RecentKeyRowSelector.Observation(now, changed, chosen), _ -> true);
    }

    private String rows() {
        return selector.keys().stream().map(Key::toString).collect(Collectors.joining());
    }

    @Test
    void theKeyOfAScenarioGetsOnlyARowThatNoKeyOfTheUserNeeds() {
        Key tea = Key.utf8("scenario:mydviyz1:tea");
        changed.put(tea, now);
        pass(1);
        assertThat(rows()).isEqualTo("abcdefgh");

        changed.remove(Key.utf8("c"));
        pass(1);
        assertThat(selector.keys()).contains(tea);

        changed.put(Key.utf8("X"), 1L);
        pass(RecentKeyRowSelector.MIN_STAY_MILLIS);
        assertThat(rows()).isEqualTo("abdefghX");
    }

    @Test
    void aNewKeyTakesThePlaceOfTheOneThatChangedLongestAgo() {
        write("aX");
        assertThat(rows()).isEqualTo("aXcdefgh");
        pass(10 * RecentKeyRowSelector.MIN_STAY_MILLIS);
        assertThat(rows()).isEqualTo("aXcdefgh");
    }

    @Test
    void underLoadARowStaysLongEnoughToBeRead() {
        write("ABCDEFGHIJ");
        assertThat(rows()).isEqualTo("ABCDEFGH");
        pass(RecentKeyRowSelector.MIN_STAY_MILLIS);
        assertThat(rows()).isEqualTo("JICDEFGH");
    }

    @Test
    void theKeysOfAnEarlierRunGiveWayAtOnce() {
        RecentKeyRowSelector restarted = new RecentKeyRowSelector();
        restarted.update(new RecentKeyRowSelector.Observation(now, changed, chosen), _ -> true);
        changed.put(Key.utf8("X"), now);
        restarted.update(new RecentKeyRowSelector.Observation(now, changed, chosen), _ -> true);
        assertThat(restarted.keys()).map(Key::toString).containsExactly("hgfedcbX".split(""));
    }

    @Test
    void aChosenKeyIsReplacedLast() {
        chosen.add(Key.utf8("a"));
        write("XY");
        assertThat(rows()).isEqualTo("aXYdefgh");
    }

    @Test
    void afterManyWritesTheTableHasTheNewestKeys() {
        write("ABCDEFGHIJKLMNO");
        pass(RecentKeyRowSelector.MIN_STAY_MILLIS);
        assertThat(rows().split("")).containsExactlyInAnyOrder("HIJKLMNO".split(""));
    }

    @Test
    void aKeyThatNoNodeHasAnyMoreLeaves() {
        changed.remove(Key.utf8("c"));
        pass(1);
        assertThat(rows()).isEqualTo("abdefgh");
    }
}
