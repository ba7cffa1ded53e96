package dev.minidynamo.server.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * When copies count as different. A copy is written as its time and its value, such as "1soup". The
 * value can also be "deleted" or "expired", and a node can have "none" or be "silent".
 */
class KeyInspectionTest {

    private static final Key KEY = Key.utf8("lunch");
    private static final List<NodeId> OWNERS =
            List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
    private static final long NOW_MILLIS = 100;

    @ParameterizedTest
    @CsvSource({
        "1soup 1soup 1soup, false",
        "1soup 2rice 2rice, true",
        "1soup 2soup 2soup, true",
        "1soup 1rice 1rice, true",
        "1soup none 1soup, true",
        "1soup 2deleted 2deleted, true",
        "1soup 2expired 2expired, true",
        "2deleted none none, false",
        "1expired 2deleted none, false",
        "1soup silent 1soup, false",
        "1soup silent 2rice, true",
        "2rice 2rice 2rice 1soup, false"
    })
    void copiesDifferIfTheLiveValuesOrVersionsOfTheOwnersDo(String copies, boolean differs) {
        assertThat(inspection(copies).differs()).isEqualTo(differs);
    }

    @ParameterizedTest
    @CsvSource({
        "1a 2b 2b, 1a 2b 2b, true",
        "1a 2b 2b, 2b 2b 2b, false",
        "1a 2b 2b, 2b 3c 3c, false",
        "1a 2b 2b, 1a 3c 3c, true",
        "none 2b 2b, none 3c 3c, true",
        "1a 2deleted 2deleted, none none 2deleted, false",
        "1a 1b 1b, 1a 1b 1b, true"
    })
    void aDifferenceLastsOnlyIfAnOwnerStillLacksAWriteOfTheFirstLook(
            String first, String second, boolean lasts) {
        assertThat(inspection(second).stillDiffers(inspection(first))).isEqualTo(lasts);
    }

    @Test
    void eachNodeHasItsState() {
        assertThat(inspection("1soup none 2rice none silent").copies())
                .extracting(KeyCopy::state)
                .containsExactly(
                        CopyState.OLD,
                        CopyState.MISSING,
                        CopyState.CURRENT,
                        CopyState.ABSENT,
                        CopyState.UNREACHABLE);
        assertThat(inspection("1soup silent 1soup").silentOwners()).containsExactly(OWNERS.get(1));
    }

    private static KeyInspection inspection(String copies) {
        Map<NodeId, Reply> entries = new TreeMap<>();
        Map<NodeId, Reply> cells = new TreeMap<>();
        for (String copy : copies.split(" ")) {
            NodeId node = new NodeId("n" + (entries.size() + 1));
            switch (copy) {
                case "none" -> entries.put(node, new Reply.Inspected(null, false, List.of()));
                case "silent" -> entries.put(node, new Reply.Failed(Reply.Failure.TIMEOUT, ""));
                default -> {
                    Cell cell = cell(copy.charAt(0) - '0', copy.substring(1));
                    Reply.PageEntry own =
                            new Reply.PageEntry(
                                    KEY, cell.version(), cell.valueBytes(), cell.deadSinceMillis());
                    entries.put(node, new Reply.Inspected(own, !cell.hasValue(), List.of()));
                    if (cell.hasValue()) {
                        cells.put(node, new Reply.Found(cell));
                    }
                }
            }
        }
        return new KeyInspection(KEY, OWNERS, false, NOW_MILLIS, entries, cells, Map.of());
    }

    private static Cell cell(int millis, String value) {
        Version version = new Version(Version.timestampOf(millis), OWNERS.getFirst(), 1);
        return value.equals("deleted")
                ? new Cell.Tombstone(version)
                : new Cell.Live(
                        version,
                        value.getBytes(StandardCharsets.UTF_8),
                        Cell.DEFAULT_CONTENT_TYPE,
                        value.equals("expired") ? NOW_MILLIS : Cell.NEVER);
    }
}
