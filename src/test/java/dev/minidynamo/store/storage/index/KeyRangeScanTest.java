package dev.minidynamo.store.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request.ListKeys;
import dev.minidynamo.store.storage.StoreFixture;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A page of keys is right, and its cost does not depend on the other keys of the store. */
@Execution(ExecutionMode.CONCURRENT)
class KeyRangeScanTest {

    private static final int BLOCK_KEYS =
            StoreOptions.defaults("c", new NodeId("n1")).maxBlockKeys();
    private static final long NOW = 1_000;
    private static final Cell VALUE = expiringAt(Cell.NEVER);
    private static final Cell DELETED = StoreFixture.tombstone(1);
    private static final List<Key> TWINS = keysWithEqualShortTokens();

    private final SimLoop loop = new SimLoop();
    private final KeyIndex store = new KeyIndex();
    private final KeyIndex hints = new KeyIndex();

    @ParameterizedTest(name = "{0} keys that begin with {1} equal bytes")
    @CsvSource({"100000, 4", "10000, 1000"})
    void aShortListVisitsAFewBlocksOfALargeIndexWithHints(int keys, int equalBytes) {
        String beginning = "x".repeat(equalBytes);
        for (int i = 0; i < keys; i++) {
            if (i == keys / 2) {
                start(BLOCK_KEYS);
            }
            Key key = Key.utf8(beginning + i / 20 + "/" + i);
            put(store, key, VALUE);
            if (i % 3 == 0) {
                put(hints, key, VALUE);
            }
        }
        for (int user = 0; user < keys / 20; user += 37) {
            KeyRange notes = KeyRange.ofPrefix(Key.utf8(beginning + user + "/").bytes());
            assertCheap(new ListKeys(notes, user % 2 == 0, 100), 20);
        }
        assertCheap(new ListKeys(KeyRange.ALL, false, 20), 20);
        assertCheap(new ListKeys(KeyRange.ALL, true, 20), 20);
    }

    @Test
    void aShortListOfUnchangedBlocksVisitsFewOtherKeys() {
        start(BLOCK_KEYS);
        numbered(120).forEach(key -> put(store, key, VALUE));
        ListKeys request = new ListKeys(KeyRange.ofPrefix(Key.utf8("k5").bytes()), false, 20);
        assertCheap(request, 11);
        long before = store.entriesVisited;

        assertCheap(request, 11);

        // Its own keys, the one behind them, and at most seven for the binary search.
        assertThat(store.entriesVisited - before).isBetween(11L, 19L);
    }

    @Test
    void eachKeyIsFoundAfterASortedBlockHasBeenJoinedWithTheNextOne() {
        start(16);
        // The 17th key splits the block into k10 to k17, and k18 to k26.
        List<Key> keys = numbered(27).subList(10, 27);
        keys.forEach(key -> put(store, key, VALUE));
        keys.subList(2, 8).forEach(key -> put(store, key, DELETED));
        assertCheap(new ListKeys(KeyRange.ofPrefix(keys.getFirst().bytes()), false, 20), 1);

        keys.subList(8, 11).forEach(key -> put(store, key, DELETED));

        for (Key key : keys.subList(11, 17)) {
            assertCheap(new ListKeys(KeyRange.ofPrefix(key.bytes()), false, 20), 1);
        }
    }

    @Test
    void aSortedBlockIsSkippedOnceAllItsValuesHaveExpired() {
        start(BLOCK_KEYS);
        numbered(50).forEach(key -> put(store, key, VALUE));
        assertCheap(new ListKeys(KeyRange.ofPrefix(Key.utf8("k4").bytes()), false, 20), 11);
        numbered(50).forEach(key -> put(store, key, expiringAt(NOW)));
        ListKeys all = new ListKeys(KeyRange.ALL, false, 20);
        assertCheap(all, 0);
        long before = store.entriesVisited;

        assertCheap(all, 0);

        assertThat(store.entriesVisited).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aListSkipsDeletedAndExpiredKeys(boolean expired) {
        start(BLOCK_KEYS);
        numbered(20_000).forEach(key -> put(store, key, expired ? expiringAt(NOW) : VALUE));
        if (!expired) {
            numbered(20_000).forEach(key -> put(store, key, DELETED));
        }
        put(store, Key.utf8("k5"), VALUE);

        assertCheap(new ListKeys(KeyRange.ALL, false, 20), 1);
        assertCheap(new ListKeys(KeyRange.ALL, true, 20), 1);
    }

    @Test
    void valuesWhoseLifeWasShortenedArePassedOnceAndInSteps() {
        start(BLOCK_KEYS);
        numbered(20_000).forEach(key -> put(store, key, VALUE));
        numbered(20_000).forEach(key -> put(store, key, expiringAt(NOW)));
        ListKeys all = new ListKeys(KeyRange.ALL, false, 20);

        List<Reply.Page> answer = begin(all, NOW);

        assertThat(store.entriesVisited).isBetween(1L, 2_000L);
        assertThat(await(answer).entries()).isEmpty();
        assertCheap(all, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keysThatMoveBetweenLogsDuringAScanAreListedOnce(boolean reverse) {
        start(4);
        List<Key> keys = numbered(500);
        keys.forEach(key -> put(hints, key, VALUE));
        List<Reply.Page> answer = begin(new ListKeys(KeyRange.ALL, reverse, 1_000), NOW);
        assertThat(answer).isEmpty();

        for (Key key : keys) {
            put(store, key, VALUE);
            hints.remove(hints.find(key));
        }

        assertThat(keysOf(await(answer))).containsExactlyInAnyOrderElementsOf(keys);
    }

    /** Few copies of the store are in transit, as at the end of a handover. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allPagesOfCellsInTransitVisitEachEntryAFewTimes(boolean reverse) {
        List<Key> keys = numbered(20_000);
        List<Cell> cells = List.of(VALUE, DELETED, expiringAt(1));
        Set<Key> inTransit = new HashSet<>();
        for (int i = 0; i < keys.size(); i++) {
            if (i == keys.size() / 2) {
                start(BLOCK_KEYS);
            }
            put(store, keys.get(i), cells.get(i % 3));
            if (i < 2_000) {
                put(hints, keys.get(i), cells.get(i / 3 % 3));
            }
            if (i < 2_000 || keys.get(i).token() % 1_000 == 0) {
                inTransit.add(keys.get(i));
            }
        }
        List<TransitScan.Source> sources =
                List.of(
                        new TransitScan.Source(hints, _ -> true),
                        new TransitScan.Source(store, slot -> slot.token() % 1_000 == 0));
        ListKeys request = new ListKeys(KeyRange.ALL, reverse, 500);
        List<Key> found = new ArrayList<>();
        int pages = 0;
        Reply.Page page;
        do {
            List<Reply.Page> answer = new ArrayList<>();
            Key after = found.isEmpty() ? null : found.getLast();
            new TransitScan(loop.scheduler(new SimProcess()), sources, request.following(after))
                    .run(answer::add);
            page = await(answer);
            found.addAll(keysOf(page));
            pages++;
        } while (page.more());

        assertThat(pages).isEqualTo(keys.size() / request.limit());
        assertThat(new HashSet<>(found).containsAll(inTransit)).isTrue();
        assertThat(found)
                .doesNotHaveDuplicates()
                .isSortedAccordingTo(request.order())
                .hasSizeLessThan(inTransit.size() + pages);
        assertThat(store.entriesVisited + hints.entriesVisited).isLessThan(8L * keys.size());
    }

    @Test
    void theOrderTakesTheMemoryThatIsCountedAndGivesItBack() {
        start(BLOCK_KEYS);
        List<Key> keys = numbered(20_000);
        keys.forEach(key -> put(store, key, VALUE));
        assertThat(store.order().allocatedBytes())
                .isBetween(4 * 20_000L, KeyOrder.KEY_BYTES * 20_000L);

        keys.stream()
                .filter(key -> key.token() % 100 != 0)
                .forEach(key -> put(store, key, DELETED));
        assertThat(store.order().allocatedBytes())
                .isLessThan(KeyOrder.KEY_BYTES * store.liveKeys(NOW));
    }

    /** The clock also goes back, which revives expired values. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 16, 128})
    void pagesEqualThoseOfASortedMapUnderRandomChanges(int blockKeys) {
        Random random = new Random(blockKeys);
        List<TreeMap<Key, Cell>> models = List.of(new TreeMap<>(), new TreeMap<>());
        for (int step = 0; step < 6_000; step++) {
            if (step % 2_500 == 0) {
                start(blockKeys);
            }
            int log = random.nextInt(4) / 3;
            change(
                    log == 0 ? store : hints,
                    models.get(log),
                    random,
                    step / 1_000 % 2 == 0 ? 8 : 1);
            if (step % 5 == 0) {
                compareAPage(models, random);
            }
        }
    }

    private static void change(
            KeyIndex index, Map<Key, Cell> model, Random random, int valuesOfTen) {
        Key key = anyKey(random);
        if (random.nextInt(10) < valuesOfTen) {
            model.put(key, random.nextInt(4) == 0 ? VALUE : expiringAt(1 + random.nextLong(NOW)));
            put(index, key, model.get(key));
        } else if (model.remove(key) != null && random.nextBoolean()) {
            index.remove(index.find(key));
        } else {
            put(index, key, DELETED);
        }
    }

    private void compareAPage(List<TreeMap<Key, Cell>> models, Random random) {
        byte[] prefix = random.nextInt(3) == 0 ? anyKey(random).bytes() : new byte[0];
        Key start = random.nextBoolean() ? anyKey(random) : Key.of(new byte[1]);
        Key end = random.nextBoolean() ? anyKey(random) : null;
        long now = random.nextLong(NOW);
        KeyRange range = KeyRange.ofPrefix(prefix).from(start.bytes());
        ListKeys request =
                new ListKeys(
                        end == null ? range : range.before(end.bytes()),
                        random.nextBoolean(),
                        1 + random.nextInt(100));
        List<Key> sorted =
                models.stream()
                        .flatMap(model -> model.tailMap(start).entrySet().stream())
                        .filter(entry -> !entry.getValue().isDeadAt(now))
                        .map(Map.Entry::getKey)
                        .filter(key ->
                                key.startsWith(prefix) && (end == null || key.compareTo(end) < 0))
                        .distinct()
                        .sorted()
                        .toList();
        List<Key> expected = request.reverse() ? sorted.reversed() : sorted;

        Reply.Page page = await(begin(request, now));

        assertThat(keysOf(page)).isEqualTo(expected.stream().limit(request.limit()).toList());
        assertThat(page.more()).isEqualTo(expected.size() > request.limit());
    }

    private static Key anyKey(Random random) {
        if (random.nextInt(8) == 0) {
            return TWINS.get(random.nextInt(TWINS.size()));
        }
        byte[] letters = {0, 'a', 'b', (byte) 0xff};
        byte[] key = new byte[1 + random.nextInt(5)];
        for (int i = 0; i < key.length; i++) {
            key[i] = letters[random.nextInt(letters.length)];
        }
        return Key.of(key);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aListSkipsAllHiddenKeysInOneStepAndFindsTheKeysBehindThem(boolean reverse) {
        start(BLOCK_KEYS);
        put(store, Key.utf8("before"), VALUE);
        put(store, Key.of(HiddenKey.RESERVED.end()), VALUE);
        numbered(20_000).forEach(key -> put(hints, HiddenKey.PROPOSAL.of(key), VALUE));

        assertCheap(new ListKeys(KeyRange.ALL, reverse, 10), 2);
        assertCheap(new ListKeys(HiddenKey.PROPOSAL.range(), reverse, 10), 0);
    }

    private static List<Key> keysWithEqualShortTokens() {
        Map<Long, Key> seen = new HashMap<>();
        List<Key> twins = new ArrayList<>();
        for (int i = 0; twins.size() < 8; i++) {
            Key key = Key.utf8("a" + i);
            Key other = seen.put(key.token() >>> Integer.SIZE, key);
            if (other != null) {
                twins.addAll(List.of(key, other));
            }
        }
        return twins;
    }

    private void assertCheap(ListKeys request, int keys) {
        long before = store.entriesVisited + hints.entriesVisited;
        assertThat(await(begin(request, NOW)).entries()).hasSize(keys);
        assertThat(store.entriesVisited + hints.entriesVisited - before)
                .isBetween((long) keys, 8L * BLOCK_KEYS);
    }

    private void start(int blockKeys) {
        store.orderKeys(blockKeys);
        hints.orderKeys(blockKeys);
    }

    /** Runs the first step of a scan; the returned list gets its page. */
    private List<Reply.Page> begin(ListKeys request, long nowMillis) {
        List<Reply.Page> answer = new ArrayList<>();
        new KeyRangeScan(
                        loop.scheduler(new SimProcess()), List.of(store, hints), request, nowMillis)
                .run(answer::add);
        return answer;
    }

    private Reply.Page await(List<Reply.Page> answer) {
        loop.runUntil(() -> !answer.isEmpty(), StoreFixture.MINUTE);
        return answer.getFirst();
    }

    private static List<Key> keysOf(Reply.Page page) {
        return page.entries().stream().map(Reply.PageEntry::key).toList();
    }

    private static List<Key> numbered(int keys) {
        return IntStream.range(0, keys).mapToObj(i -> Key.utf8("k" + i)).toList();
    }

    private static Cell expiringAt(long millis) {
        return new Cell.Live(
                StoreFixture.version(1), new byte[1], Cell.DEFAULT_CONTENT_TYPE, millis);
    }

    private static void put(KeyIndex index, Key key, Cell cell) {
        index.put(CellRecord.of(key, cell), 0, 70);
    }
}
