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

/** The rows of a table that begins with the keys a to h, of which a changed first. */
class RecentKeyRowSelectorTest {

    private final RecentKeyRowSelector selector = new RecentKeyRowSelector();
    private final Map<Key, Long> changed = new HashMap<>();
    private final Set<Key> unsettled = new HashSet<>();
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
        selector.update(new RecentKeyRowSelector.Observation(now, changed, unsettled, chosen));
    }

    private String rows() {
        return selector.keys().stream().map(Key::toString).collect(Collectors.joining());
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
    void aKeyWhoseCopiesDifferStaysUntilALittleAfterTheyAgree() {
        unsettled.add(Key.utf8("a"));
        write("X");
        unsettled.clear();
        write("Y");
        assertThat(rows()).isEqualTo("aXYdefgh");
        pass(RecentKeyRowSelector.MIN_STAY_MILLIS);
        assertThat(rows()).doesNotContain("a");
    }

    @Test
    void aChosenKeyIsReplacedLast() {
        chosen.add(Key.utf8("a"));
        write("XY");
        assertThat(rows()).isEqualTo("aXYdefgh");
    }

    @Test
    void theTableGrowsToItsLimitWhileAllCopiesDifferAndShrinksAfterwards() {
        "abcdefghUVWXYZ".chars().forEach(key -> unsettled.add(Key.utf8(Character.toString(key))));
        write("UVWXYZ");
        assertThat(rows()).isEqualTo("abcdefghUVWX");
        unsettled.clear();
        pass(RecentKeyRowSelector.MIN_STAY_MILLIS);
        assertThat(rows()).isEqualTo("ZYghUVWX");
    }

    @Test
    void aKeyThatNoNodeHasAnyMoreLeaves() {
        changed.remove(Key.utf8("c"));
        pass(1);
        assertThat(rows()).isEqualTo("abdefgh");
    }
}
