package dev.minidynamo.dashboard.live;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** The numbers of keys in the table of the page Live. */
class KeyCountsTest {

    private static ClusterSnapshot with(long tombstones, long... keys) {
        ClusterSnapshot all = healthy(keys.length);
        for (int i = 0; i < keys.length; i++) {
            all =
                    told(
                            all,
                            "n" + (i + 1),
                            Map.of(
                                    "store",
                                    Map.of(
                                            "keys",
                                            keys[i] + tombstones,
                                            "liveKeys",
                                            keys[i],
                                            "tombstones",
                                            tombstones)));
        }
        return all;
    }

    @Test
    void theTotalDoesNotFallWhileNodesGiveKeysToANewOne() {
        KeyTotal total = new KeyTotal();
        total.after(with(0, 1000, 1000, 1000));
        ClusterSnapshot joined = with(0, 750, 750, 750, 700);

        assertThat(KeyCopiesTable.of(joined, null, total.after(joined)).more())
                .isEqualTo("At least 1,000 more keys");
    }

    @Test
    void aNewDashboardHasTheCurrentTotalOfMoreNodesThanCopies() {
        ClusterSnapshot atRest = with(0, 36_263, 40_187, 36_426, 37_766);
        ClusterSnapshot written = with(0, 36_264, 40_187, 36_426, 37_766);

        assertThat(KeyCopiesTable.of(atRest, null, new KeyTotal().after(atRest)).more())
                .isEqualTo("50,214 more keys");
        assertThat(KeyCopiesTable.of(written, null, new KeyTotal().after(written)).more())
                .isEqualTo("At least 50,215 more keys");
    }

    @Test
    void copiesThatAreStillToBeHandedOverAreNotCountedAsKeys() {
        ClusterSnapshot moving =
                told(
                        with(0, 1000, 1000, 1000, 750),
                        "n1",
                        Map.of(
                                "store",
                                Map.of("liveKeys", 1000),
                                "antiEntropy",
                                Map.of("strays", 250)));

        assertThat(KeyCopiesTable.of(moving, null, new KeyTotal().after(moving)).more())
                .isEqualTo("At least 1,000 more keys");
    }

    @Test
    void theTotalStaysALowerBoundWhenKeysAreDeletedOrLost() {
        KeyTotal total = new KeyTotal();
        total.after(with(0, 1000, 1000, 1000));
        total.after(with(0, 750, 750, 750, 750));

        assertThat(total.after(with(30, 720, 720, 720, 720))).isEqualTo(960);
        assertThat(total.after(with(30, 0, 0, 0, 0))).isZero();
    }

    @Test
    void aNodeWithAHundredthOfItsKeysHasAShortBar() {
        ClusterSnapshot all =
                told(
                        with(0, 1000, 1000, 1000),
                        "n2",
                        Map.of("store", Map.of("keys", 10, "liveKeys", 10), "synchronised", false));

        assertThat(KeyCopiesTable.of(all, null, 0).columns())
                .extracting(HintsAndDiskColumn::share)
                .containsExactly(
                        new HintsAndDiskColumn.KeyBar("1,000", 100, false),
                        new HintsAndDiskColumn.KeyBar("10", 1, false),
                        new HintsAndDiskColumn.KeyBar("1,000", 100, false));
    }
}
