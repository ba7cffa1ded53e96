package dev.minidynamo.store.storage;

import static dev.minidynamo.store.storage.StoreFixture.key;
import static dev.minidynamo.store.storage.StoreFixture.live;
import static dev.minidynamo.store.storage.StoreFixture.tombstone;
import static dev.minidynamo.store.storage.StoreFixture.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.protocol.Reply.PageEntry;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.store.storage.index.IndexEntryPage;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.index.KeyRangeScan;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;
import dev.minidynamo.store.storage.records.CellRecord;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What a store tells of its entries: pages of keys, cells by token, hashes, and what is dead. */
@Execution(ExecutionMode.CONCURRENT)
class StoreQueriesTest {

    private static final byte[] K = {'k'};

    private final StoreFixture fixture = new StoreFixture(1).open();

    private Reply.Page scan(Key after, int limit) {
        List<Reply.Page> pages = new ArrayList<>();
        fixture.store()
                .queries()
                .scan(
                        new Request.ListKeys(KeyRange.ofPrefix(K), false, limit).following(after),
                        List.of(),
                        pages::add);
        fixture.loop.runUntil(() -> !pages.isEmpty(), StoreFixture.MINUTE);
        return pages.getFirst();
    }

    @Test
    void aPageOfLongKeysEndsAtItsLimitOfBytes() {
        int fit = KeyRangeScan.MAX_KEY_BYTES / Key.MAX_BYTES;
        for (int i = 0; i < fit + 3; i++) {
            fixture.apply("k%01023d".formatted(i), live(1, "x"));
        }

        Reply.Page first = scan(null, 10_000);
        Reply.Page second = scan(first.entries().getLast().key(), 10_000);

        assertThat(first.entries()).hasSize(fit);
        assertThat(first.more()).isTrue();
        assertThat(second.entries()).hasSize(3);
        assertThat(second.more()).isFalse();
    }

    @Test
    void aLongPageOfManyKeysIsFull() {
        fixture.fill(20_000, 1);

        assertThat(scan(null, 2_000).entries())
                .extracting(entry -> entry.key().toString())
                .isEqualTo(
                        IntStream.range(0, 20_000)
                                .mapToObj(i -> "k" + i)
                                .sorted()
                                .limit(2_000)
                                .toList());
    }

    @Test
    void aScanGivesKeysInOrderPageByPage() {
        fixture.fill(300, 1);
        fixture.apply("other", live(1, "x"));
        List<String> seen = new ArrayList<>();
        Reply.Page page = scan(null, 7);
        while (true) {
            page.entries().forEach(entry -> seen.add(entry.key().toString()));
            if (!page.more()) {
                break;
            }
            page = scan(page.entries().getLast().key(), 7);
        }
        assertThat(seen).hasSize(300).isSorted();
        page = scan(null, 400);
        assertThat(page.entries()).hasSize(300);
        assertThat(page.more()).isFalse();
    }

    @Test
    void aScanBeginsWithWhatIsAliveHoweverMuchIsDeadBefore() {
        fixture.fill(300, 1);
        for (int i = 0; i < 300; i++) {
            if (i != 99) {
                fixture.apply("k" + i, i % 2 == 0 ? tombstone(5000) : expired(5000));
            }
        }
        Reply.Page page = scan(null, 7);
        assertThat(page.entries()).extracting(PageEntry::key).containsExactly(key("k99"));
        assertThat(page.more()).isFalse();
    }

    private static Cell expired(long version) {
        return new Cell.Live(version(version), new byte[1], Cell.DEFAULT_CONTENT_TYPE, 1);
    }

    @Test
    void theKeysWithAValueAreNeitherDeletedNorExpiredNorHidden() {
        fixture.apply("a", live(1, "x"));
        fixture.apply("deleted", tombstone(2));
        fixture.apply("expired", expired(3));
        Key hidden = HiddenKey.PROPOSAL.of(key("a"));
        List<Reply> stored = new ArrayList<>();
        fixture.store().apply(hidden, live(4, "x"), stored::add);
        fixture.loop.runUntil(() -> !stored.isEmpty(), StoreFixture.MINUTE);

        assertThat(fixture.store().byToken(hidden.token())).hasSize(1);
        assertThat(List.of(key("a"), key("deleted"), key("expired"), hidden))
                .flatMap(key -> fixture.store().queries().keysWithValue(key.token()))
                .containsExactly(key("a"));
    }

    @Test
    void cellsAreFoundByToken() {
        fixture.apply("a", live(3, "x"));
        assertThat(fixture.store().byToken(key("a").token()))
                .containsExactly(new KeyCell(key("a"), live(3, "x")));
        assertThat(fixture.store().byToken(key("b").token())).isEmpty();
    }

    @Test
    void aListenerHearsOfEveryEntryAndEveryChange() {
        fixture.fill(50, 1);
        Map<Integer, Long> sums = new HashMap<>();
        fixture.store()
                .queries()
                .onChange((leaf, before, after) -> sums.merge(leaf, after - before, Long::sum));
        fixture.fill(80, 1000);
        fixture.apply("k3", tombstone(5000));
        fixture.giveUp("k3", version(5000));
        for (int leaf = 0; leaf < KeyIndex.LEAVES; leaf++) {
            long sum =
                    fixture.store().queries().leaf(leaf).stream()
                            .mapToLong(MerkleLeafEntry::hash)
                            .sum();
            assertThat(sums.getOrDefault(leaf, 0L)).isEqualTo(sum);
        }
    }

    @Test
    @DisplayName("an expired value counts as dead from its expiry, with the same hash")
    void anExpiredValueKeepsItsHashAndCountsAsDead() {
        long expiry = StoreFixture.START_MILLIS + 5000;
        Cell cell = new Cell.Live(version(1), new byte[1], Cell.DEFAULT_CONTENT_TYPE, expiry);
        fixture.apply("a", cell);
        long before = fixture.store().queries().leaf(leafOf("a")).getFirst().hash();
        assertThat(fixture.store().queries().tombstones(expiry, 0, 10).entries()).isEmpty();
        fixture.loop.runFor(10_000);
        IndexEntryPage page = fixture.store().queries().tombstones(expiry + 1, 0, 10);
        for (int leaf = page.nextLeaf(); page.entries().isEmpty(); leaf = page.nextLeaf()) {
            page = fixture.store().queries().tombstones(expiry + 1, leaf, 10);
        }
        assertThat(page.entries().getFirst())
                .isEqualTo(new IndexEntry(key("a"), version(1), 1, expiry, false, false));
        assertThat(fixture.store().queries().leaf(leafOf("a")).getFirst().hash()).isEqualTo(before);
        assertThat(before).isEqualTo(CellRecord.of(key("a"), cell).hash());
    }

    private static int leafOf(String key) {
        return KeyIndex.leafOf(key(key).token());
    }

    @Test
    void anExpiredValueIsNoLongerCountedAsAlive() {
        fixture.fill(3, 1);
        long inAMinute = StoreFixture.START_MILLIS + fixture.loop.nowMillis() + StoreFixture.MINUTE;
        fixture.apply(
                "k1", new Cell.Live(version(9), new byte[1], Cell.DEFAULT_CONTENT_TYPE, inAMinute));
        assertThat(fixture.store().queries().liveKeys()).isEqualTo(3);
        fixture.loop.runFor(2 * StoreFixture.MINUTE);
        assertThat(fixture.store().queries().liveKeys()).isEqualTo(2);
        fixture.apply("k1", live(10, "x"));
        assertThat(fixture.store().queries().liveKeys()).isEqualTo(3);
    }
}
