package dev.minidynamo.store.storage.index;

import static dev.minidynamo.store.storage.StoreFixture.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.StoreFixture;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class KeyFolderScanTest {

    private static final long NOW = StoreFixture.START_MILLIS;

    private final StoreFixture fixture = new StoreFixture(1).open();
    private final Ring ring = new Ring(TestNode.cluster(5));

    private KeyFolderPage scan(KeyFolderQuery query) {
        return scan(ring, query, NOW, 0);
    }

    private KeyFolderPage scan(Ring ofNodes, KeyFolderQuery query, long now, long since) {
        List<KeyFolderPage> pages = new ArrayList<>();
        fixture.store().queries().countFolders(ofNodes, query, now, since, pages::add);
        fixture.loop.runUntil(() -> !pages.isEmpty(), StoreFixture.MINUTE);
        return pages.getFirst();
    }

    private static long keys(Map<String, KeyFolderPage.Tally> byOwners) {
        return byOwners.values().stream().mapToLong(KeyFolderPage.Tally::keys).sum();
    }

    /** Returns the rows of all pages, as "name count". */
    private List<String> rows(String prefix, String pattern) {
        List<String> rows = new ArrayList<>();
        for (String after = ""; ; ) {
            List<KeyFolderPage.Row> page =
                    scan(new KeyFolderQuery(prefix, pattern, after, 3)).rows();
            if (page.isEmpty()) {
                return rows;
            }
            page.forEach(row -> rows.add(row.name() + " " + keys(row.byOwners())));
            after = page.getLast().name();
        }
    }

    @Test
    void thePagesHaveEachFolderWithAllItsKeysAndThenTheOtherKeys() {
        Random random = new Random(7);
        Set<String> keys = new TreeSet<>();
        while (keys.size() < 1_500) {
            keys.add(
                    random.ints(1 + random.nextInt(6), 0, 6)
                            .mapToObj(i -> "" + "abcd/:".charAt(i))
                            .collect(Collectors.joining()));
        }
        keys.forEach(key -> fixture.apply(key, live(1, "x")));

        for (String prefix : List.of("", "a", "a/", "b:c")) {
            Map<String, Long> folders = new TreeMap<>();
            Map<String, Long> others = new TreeMap<>();
            for (String key : keys.stream().filter(key -> key.startsWith(prefix)).toList()) {
                String rest = key.substring(prefix.length()).replaceFirst("([/:]).*", "$1");
                (rest.matches(".*[/:]") ? folders : others).merge(prefix + rest, 1L, Long::sum);
            }
            assertThat(rows(prefix, ""))
                    .isEqualTo(
                            Stream.concat(folders.entrySet().stream(), others.entrySet().stream())
                                    .map(row -> row.getKey() + " " + row.getValue())
                                    .toList());
        }
        for (String pattern : List.of("a*a", "*/*:*", "ab**", "*b*bb")) {
            assertThat(rows("", pattern))
                    .isNotEmpty()
                    .isEqualTo(
                            keys.stream()
                                    .filter(key -> key.matches(pattern.replace("*", ".*")))
                                    .map(key -> key + " 1")
                                    .toList());
        }
    }

    @Test
    void theLastPageIsRepeatedOnlyWhileItIsTrue() {
        KeyFolderQuery all = new KeyFolderQuery("", "", "", 10);
        Version version = StoreFixture.version(1);
        long written = version.wallMillis();
        fixture.apply("f/brief", new Cell.Live(version, new byte[1], "a/b", NOW + 10));
        KeyFolderPage first = scan(ring, all, NOW, written - 5);

        assertThat(scan(ring, all, NOW + 9, written)).isSameAs(first);
        assertThat(scan(ring, all, NOW + 10, written).total()).as("expired").isEmpty();
        assertThat(scan(ring, all, NOW, written)).as("the clock went back").isEqualTo(first);
        assertThat(scan(ring, all, NOW, written + 1).total().values())
                .extracting(KeyFolderPage.Tally::recent)
                .containsExactly(0L);
        assertThat(scan(ring, all, NOW, written)).isEqualTo(first);
        Ring alone = new Ring(TestNode.cluster(1));
        assertThat(scan(alone, all, NOW, written).total()).containsOnlyKeys("n1");
        fixture.apply("f/further", live(1, "x"));
        assertThat(keys(scan(alone, all, NOW, written).total())).isEqualTo(2);
    }

    @Test
    void onlyLiveValuesAreCountedAndEachForItsOwners() {
        fixture.apply("f/deleted", StoreFixture.tombstone(1));
        fixture.apply("f/expired", new Cell.Live(StoreFixture.version(1), new byte[9], "a/b", NOW));
        fixture.apply(
                "f/lasting", new Cell.Live(StoreFixture.version(1), new byte[5], "a/b", NOW + 1));

        KeyFolderPage page = scan(new KeyFolderQuery("", "", "", 10));

        Key key = Key.utf8("f/lasting");
        String owners =
                ring.owners(key).stream()
                        .map(NodeId::value)
                        .sorted()
                        .collect(Collectors.joining(" "));
        var counted =
                Map.of(
                        owners,
                        new KeyFolderPage.Tally(
                                1,
                                5,
                                key.token(),
                                StoreFixture.version(1).wallMillis(),
                                fixture.index().find(key).hash(),
                                1));
        assertThat(page.rows())
                .containsExactly(new KeyFolderPage.Row("f/", "f/lasting", NOW + 1, counted));
        assertThat(page.total()).isEqualTo(counted);
    }

    @Test
    void aLargeIndexIsCountedInSeveralSteps() {
        fixture.fill(20_000, 1);
        List<KeyFolderPage> pages = new ArrayList<>();

        fixture.store()
                .queries()
                .countFolders(ring, new KeyFolderQuery("", "", "", 1), NOW, 0, pages::add);

        assertThat(pages).isEmpty();
        fixture.loop.runUntil(() -> !pages.isEmpty(), StoreFixture.MINUTE);
        assertThat(keys(pages.getFirst().total())).isEqualTo(20_000);
    }

    @Test
    void aQueryHasLimits() {
        assertThatThrownBy(() -> new KeyFolderQuery("", "", "", KeyFolderQuery.MAX_LIMIT + 1))
                .hasMessageContaining("limit");
        assertThatThrownBy(() -> new KeyFolderQuery("", "*".repeat(1_025), "", 1))
                .hasMessageContaining("1024");
        assertThatThrownBy(() -> new KeyFolderQuery("€", "", "", 1))
                .hasMessageContaining("each byte");
    }
}
