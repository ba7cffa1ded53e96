package dev.minidynamo.dashboard.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.LocalCopiesReport.Hint;
import dev.minidynamo.api.LocalCopiesReport.KeyState;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.CellMerge;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The copies of a key whose owners are n1, n2 and n3. n4 is a fallback. */
class KeyCopyComparisonTest {

    private static final Key KEY = Key.utf8("key");
    private static final List<NodeId> OWNERS =
            Stream.of("n1", "n2", "n3").map(NodeId::new).toList();
    private static final Map<String, Cell> CELLS =
            Map.of(
                    "soup", live(1, Cell.NEVER),
                    "fish", live(2, Cell.NEVER),
                    "expired", live(3, 10),
                    "deleted", new Cell.Tombstone(version(4)),
                    "milk", sibling(5),
                    "bread", sibling(6),
                    "both", CellMerge.join(sibling(5), sibling(6)),
                    "emptied", Siblings.of(CellMerge.join(sibling(5), sibling(6))).context());

    private static Version version(int number) {
        return new Version(number, OWNERS.getFirst(), number);
    }

    private static Cell.Live live(int number, long expiresAtMillis) {
        return new Cell.Live(version(number), new byte[] {(byte) number}, "", expiresAtMillis);
    }

    private static Cell sibling(int number) {
        return Siblings.NONE.including(version(number)).adding(live(number, Cell.NEVER));
    }

    /**
     * Returns the report of a node. {@code has} is the value of its copy, or "-" for no copy, or
     * "?" if the node has not reported the key. A leading plus, as in "+fish", makes the value a
     * hint.
     */
    private static LatestNodeCopiesReport node(String has) {
        Cell cell = CELLS.get(has.replace("+", ""));
        CellPreview preview = cell == null ? null : CellPreview.of(cell, 1_000);
        KeyState state =
                has.startsWith("+")
                        ? new KeyState(
                                KEY.bytes(),
                                null,
                                null,
                                List.of(new Hint(OWNERS.get(1), preview, null)))
                        : new KeyState(KEY.bytes(), preview, null, List.of());
        List<KeyState> keys = has.equals("?") ? List.of() : List.of(state);
        return LatestNodeCopiesReport.NONE.after(
                new LocalCopiesReport(1, keys, false, 0, null, null), 60_000);
    }

    @ParameterizedTest
    @CsvSource({
        "fish fish fish -, CURRENT CURRENT CURRENT ABSENT, false",
        "fish soup - -, CURRENT OLD MISSING ABSENT, true",
        "soup soup ? +fish, OLD OLD UNKNOWN ABSENT, true",
        "fish fish fish soup, CURRENT CURRENT CURRENT OLD, false",
        "deleted fish - -, CURRENT OLD ABSENT ABSENT, true",
        "deleted deleted - -, CURRENT CURRENT ABSENT ABSENT, false",
        "expired soup - -, CURRENT OLD ABSENT ABSENT, true",
        "milk bread bread -, CONCURRENT CONCURRENT CONCURRENT ABSENT, true",
        "milk both both -, OLD CURRENT CURRENT ABSENT, true",
        "both both both +milk, CURRENT CURRENT CURRENT ABSENT, false",
        "emptied both - -, CURRENT OLD ABSENT ABSENT, true"
    })
    void eachCopyIsComparedWithAllCopiesAndHints(String held, String states, boolean differs) {
        Map<NodeId, LatestNodeCopiesReport> nodes = new LinkedHashMap<>();
        Stream.of(held.split(" "))
                .forEach(has -> nodes.put(new NodeId("n" + (nodes.size() + 1)), node(has)));

        KeyCopyComparison comparison = KeyCopyComparison.of(KEY, OWNERS, nodes);

        assertThat(comparison.holdings().stream().map(Holding::state).map(Enum::name))
                .containsExactly(states.split(" "));
        assertThat(comparison.differs()).isEqualTo(differs);
    }

    @ParameterizedTest
    @CsvSource({
        "100, n1, CURRENT OLD PENDING",
        "100, n4, PENDING OLD PENDING",
        "3000, n1, CURRENT OLD OLD"
    })
    void aWriteIsUnderWayToAnOwnerUntilItIsOldOrAHintForThatOwner(
            long ageMillis, String storedOn, String states) {
        ClusterSnapshot cluster =
                new SampleCopies()
                        .copy("tea", "rose", 9_000, "n1", "n2", "n3")
                        .copy("tea", "green", ageMillis, storedOn)
                        .hint("tea", "green", ageMillis, "n1", "n2")
                        .in(SampleSnapshots.healthy(3));

        assertThat(cluster.copies().rows().getFirst().holdings())
                .map(holding -> holding.state().name())
                .containsExactly(states.split(" "));
    }
}
