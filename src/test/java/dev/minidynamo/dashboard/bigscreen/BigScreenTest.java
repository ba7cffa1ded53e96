package dev.minidynamo.dashboard.bigscreen;

import static dev.minidynamo.dashboard.cluster.NodeCondition.DOWN;
import static dev.minidynamo.dashboard.cluster.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.bigscreen.BigScreen.NodeCard;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.dashboard.live.KeyCopiesTable.HintTag;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;

import java.util.stream.Collectors;

class BigScreenTest {

    private final SampleCopies copies = new SampleCopies();

    private BigScreen screen(ClusterSnapshot cluster) {
        return BigScreen.of(copies.in(cluster), Key.utf8("lunch"), new ConsoleHistory());
    }

    private String sides(ClusterSnapshot cluster) {
        return screen(cluster).sides().stream()
                .map(side -> side.stream().map(NodeCard::node).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(" | "));
    }

    @Test
    void theColumnsAreTheSidesOfASplitOrThoseThatTheButtonWouldMake() {
        assertThat(sides(healthy(3))).isEqualTo("n1 | n2 n3");
        assertThat(sides(healthy(5))).isEqualTo("n1 n2 | n3 n4 n5");
        assertThat(sides(cut(healthy(3), "n1-n2", "n2-n3"))).isEqualTo("n1 n3 | n2");
        assertThat(sides(cut(snapshot(UP, UP, DOWN), "n1-n2"))).isEqualTo("n1 | n2 | n3");
        assertThat(screen(cut(healthy(3), "n1-n2")).split()).isFalse();
    }

    @Test
    void theHeadlineFollowsTheCopiesOfTheKey() {
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("No owner has reported a value of lunch.");
        copies.copy("lunch", "soup", 9_000, "n1", "n2", "n3");
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("n1, n2 and n3 have the newest value of lunch.");
        copies.copy("lunch", "fish", 5_000, "n1", "n3");
        assertThat(screen(healthy(3)).keyHeadline()).isEqualTo("n2 has missed a write of lunch.");
        copies.hint("lunch", "fish", 5_000, "n3", "n2");
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("n2 has missed a write of lunch. n3 keeps it as a hint.");
        assertThat(screen(cut(healthy(3), "n1-n2", "n2-n3")).keyHeadline())
                .isEqualTo("The sides have different values of lunch.");
        copies.copy("lunch", null, 3_000, "n1", "n2", "n3");
        assertThat(screen(healthy(3)).keyHeadline()).isEqualTo("lunch is deleted.");
    }

    @Test
    void aHintWithAnEarlierWriteIsNotSaidToKeepTheMissedOne() {
        copies.copy("lunch", "soup", 9_000, "n2")
                .copy("lunch", "cake", 3_000, "n1", "n3")
                .hint("lunch", "rice", 5_000, "n1", "n2")
                .hint("lunch", "cake", 3_000, "n3", "n2");
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("n2 has missed a write of lunch. n3 keeps it as a hint.");
    }

    @Test
    void hintsWithOneValueShareATag() {
        copies.hint("lunch", "fish", 5_000, "n1", "n2")
                .hint("lunch", "fish", 5_000, "n1", "n3")
                .hint("lunch", "soup", 9_000, "n1", "n4");
        assertThat(screen(healthy(4)).sides().getFirst().getFirst().hints())
                .extracting(HintTag::target)
                .containsExactly("n2 and n3", "n4");
    }

    @Test
    void withoutAChosenKeyItFollowsOneThatChangesAndLeavesTheConsoleEmpty() {
        copies.copy("traffic/tea", "mint", 5_000, "n1", "n2", "n3")
                .copy("traffic/herb", "dill", 5_000, "n1", "n3")
                .hint("traffic/herb", "dill", 5_000, "n1", "n2");

        BigScreen screen = BigScreen.of(copies.in(healthy(3)), null, new ConsoleHistory());

        assertThat(screen.keyHeadline())
                .isEqualTo("n2 has missed a write of traffic/herb. n1 keeps it as a hint.");
        assertThat(screen.consoleKey()).isNull();
        assertThat(screen(healthy(3)).consoleKey().text()).isEqualTo("lunch");
    }
}
