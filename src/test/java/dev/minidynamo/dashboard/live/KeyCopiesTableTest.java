package dev.minidynamo.dashboard.live;

import static dev.minidynamo.api.NodeCondition.CUT_OFF;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.copies.SampleCopies;

import org.junit.jupiter.api.Test;

import java.util.List;

class KeyCopiesTableTest {

    private static final long MINUTE = 60_000;

    private final SampleCopies copies = new SampleCopies();

    private KeyCopiesTable table() {
        return KeyCopiesTable.of(copies.in(healthy(3)), null, 0);
    }

    private List<String> states() {
        return table().shown().cells().stream()
                .map(cell -> cell.state() + " " + cell.note())
                .map(String::strip)
                .toList();
    }

    @Test
    void aWriteThatIsOnItsWayMakesNoCopyOld() {
        copies.copy("tea", "black", MINUTE, "n2").copy("tea", "mint", 300, "n1");
        assertThat(states()).containsExactly("current", "pending", "pending");
    }

    @Test
    void aWriteThatHasNotArrivedInTimeMakesACopyOld() {
        copies.copy("tea", "black", MINUTE, "n2").copy("tea", "mint", 2_000, "n1");
        assertThat(states()).containsExactly("current", "old old", "missing missing");
    }

    @Test
    void aHintShowsAtOnceThatAWriteWasMissed() {
        copies.copy("tea", "black", MINUTE, "n2")
                .copy("tea", "mint", 300, "n1", "n3")
                .hint("tea", "mint", 300, "n1", "n2");
        assertThat(states()).containsExactly("current", "old old", "current");
    }

    @Test
    void aHintThatALaterWriteHasReplacedIsOld() {
        copies.copy("tea", "mint", 300, "n1", "n3")
                .hint("tea", "mint", 300, "n1", "n2")
                .hint("tea", "black", MINUTE, "n3", "n2");
        assertThat(table().shown().cells())
                .flatExtracting(KeyCopiesTable.CopyCell::hints)
                .extracting(KeyCopy.Hint::old)
                .containsExactly(false, true);
    }

    @Test
    void aNewestValueThatOnlyTheCutOffNodeHasIsExplained() {
        ClusterSnapshot split = cut(snapshot(CUT_OFF, UP, UP), "n1-n2", "n1-n3");
        copies.copy("tea", "black", MINUTE, "n1")
                .copy("tea", "mint", 300, "n2")
                .hint("tea", "mint", 300, "n2", "n1");
        copies.copy("herb", "bay", MINUTE, "n2", "n3")
                .copy("herb", "basil", 9_000, "n1")
                .hint("herb", "basil", 9_000, "n1", "n2");

        assertThat(KeyCopiesTable.of(copies.in(split), null, 0).unconfirmed())
                .startsWith(
                        "The newest write of herb has reached fewer nodes than the default W=2.");

        copies.copy("herb", "basil", 9_000, "n3");
        assertThat(KeyCopiesTable.of(copies.in(split), null, 0).unconfirmed()).isEmpty();
    }

    @Test
    void theKeysWithoutARowAreCounted() {
        copies.copy("tea", "mint", MINUTE, "n1", "n2", "n3");
        assertThat(table().more()).isEmpty();
        assertThat(KeyCopiesTable.of(healthy(3), null, 0).more()).isEqualTo("1,204 more keys");
        assertThat(KeyCopiesTable.of(healthy(4), null, 0).more())
                .isEqualTo("At least 1,204 more keys");
    }

    @Test
    void keysThatDifferInBlanksHaveDifferentLabels() {
        copies.copy("tea", "mint", MINUTE, "n1").copy("tea ", "mint", MINUTE, "n1");
        assertThat(table().rows())
                .extracting(KeyCopiesTable.KeyRow::label)
                .containsExactly("tea", "tea␣");
    }

    @Test
    void theRingLeavesAQuietKeyForTheTrafficAndPrefersKeysWithHints() {
        copies.copy("hello", "world", MINUTE, "n1", "n2", "n3");
        assertThat(table().shown().label()).isEqualTo("hello");
        copies.copy("traffic/tea", "mint", 500, "n1").copy("traffic/herb", "dill", 100, "n1");
        assertThat(table().shown().label()).isEqualTo("traffic/tea");
        copies.hint("traffic/herb", "dill", 100, "n1", "n2");
        assertThat(table().shown().label()).isEqualTo("traffic/herb");
        copies.copy("lunch", "soup", 3_000, "n1");
        assertThat(table().shown().label()).isEqualTo("lunch");
    }
}
