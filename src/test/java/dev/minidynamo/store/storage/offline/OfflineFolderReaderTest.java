package dev.minidynamo.store.storage.offline;

import static dev.minidynamo.store.storage.StoreFixture.key;
import static dev.minidynamo.store.storage.StoreFixture.live;
import static dev.minidynamo.store.storage.StoreFixture.tombstone;
import static dev.minidynamo.store.storage.StoreFixture.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.SetAsideFolder;
import dev.minidynamo.store.storage.StoreFixture;
import dev.minidynamo.store.storage.wal.ChecksummedFile;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimDisk.Operation;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

@Execution(ExecutionMode.CONCURRENT)
class OfflineFolderReaderTest {

    private static final Set<Operation> READING =
            Set.of(Operation.OPEN, Operation.READ, Operation.LIST);

    private final List<String> damage = new ArrayList<>();

    /** Reads folders, and fails if anything in them is changed. */
    private Map<Key, Cell> read(long maxBytes, SimDisk... disks) throws IOException {
        List<OfflineFolder> folders = new ArrayList<>();
        for (SimDisk disk : disks) {
            disk.setFaults((operation, path, _) -> {
                assertThat(operation).as(path).isIn(READING);
                return null;
            });
            folders.add(OfflineFolder.open(disk));
        }
        Map<Key, Cell> cells = new LinkedHashMap<>();
        try (OfflineFolderReader reader =
                new OfflineFolderReader(folders, new byte[0], maxBytes, _ -> {})) {
            reader.forEach(found -> assertThat(cells.put(found.key(), found.cell())).isNull());
        }
        assertThat(List.copyOf(cells.keySet())).isSorted();
        damage.clear();
        folders.forEach(folder -> damage.addAll(folder.damage()));
        Arrays.stream(disks).forEach(disk -> disk.setFaults(SimDisk.NONE));
        return cells;
    }

    private Map<Key, Cell> read(SimDisk... disks) throws IOException {
        return read(Long.MAX_VALUE, disks);
    }

    private static void setAside(StoreFixture fixture, KeyCell... cells) {
        fixture.store().setAside().add(List.of(cells), _ -> {});
        fixture.loop.runFor(100);
    }

    /** A stopped store with 500 keys in several segments, and one value that is set aside. */
    private static StoreFixture filled() {
        StoreFixture fixture = new StoreFixture(1).open();
        fixture.fill(500, 1);
        setAside(fixture, new KeyCell(key("old"), live(1, "aside")));
        fixture.store().files().clock().setSynchronised(true, () -> {});
        fixture.loop.runFor(100);
        fixture.killProcess();
        return fixture;
    }

    private static List<String> segments(SimDisk disk) {
        return disk.paths().stream().filter(path -> path.matches("kv/.*seg")).toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2_000, Long.MAX_VALUE})
    void afterAPowerLossItFindsWhatTheNextStartFindsWithAnyMemory(long maxBytes)
            throws IOException {
        for (long seed = 1; seed <= 10; seed++) {
            StoreFixture fixture = new StoreFixture(seed).open();
            SimRandom random = new SimRandom(seed);
            for (int step = 1; step <= 300; step++) {
                String name = "k" + random.nextInt(30);
                switch (random.nextInt(20)) {
                    case 0 -> fixture.compact();
                    case 1 -> fixture.snapshot();
                    case 2, 3 -> fixture.apply(name, tombstone(step));
                    case 4, 5, 6 -> {
                        if (fixture.store().version(key(name)) != null) {
                            fixture.giveUp(name, fixture.store().version(key(name)));
                        }
                    }
                    default -> fixture.apply(name, live(random.nextInt(step), "v".repeat(step)));
                }
            }
            fixture.disk.crashAtOperation(fixture.disk.operations() + random.nextInt(3));
            fixture.fill(20, 1_000);
            fixture.losePower();

            Map<Key, Cell> offline = read(maxBytes, fixture.disk);

            fixture.open();
            Map<Key, Cell> started = new TreeMap<>();
            for (int i = 0; i < 30; i++) {
                if (fixture.store().read(key("k" + i)) instanceof Reply.Found(Cell cell)) {
                    started.put(key("k" + i), cell);
                }
            }
            assertThat(offline).as("seed " + seed).isNotEmpty().isEqualTo(started);
            assertThat(damage).isEmpty();
        }
    }

    @Test
    void hiddenKeysAreNeitherSetAsideNorCountedThere() throws IOException {
        StoreFixture fixture = new StoreFixture(1).open();
        KeyCell proposal =
                new KeyCell(
                        HiddenKey.PROPOSAL.of(key("seat")),
                        new Proposal(version(2), live(2, "Ann")).toCell());
        List<Boolean> mayBeDropped = new ArrayList<>();

        fixture.store().setAside().add(List.of(proposal), mayBeDropped::add);
        setAside(fixture, proposal, new KeyCell(key("seat"), live(1, "free")));

        assertThat(mayBeDropped).containsExactly(true);
        assertThat(fixture.store().setAside().status().values()).isOne();
        fixture.killProcess();
        assertThat(read(fixture.disk)).containsOnlyKeys(key("seat"));
    }

    @Test
    void aDeleteHidesOlderValuesEverywhereButAHandoverOnlyInItsOwnLog() throws IOException {
        StoreFixture a = new StoreFixture(1).open();
        StoreFixture b = new StoreFixture(2).open();
        for (StoreFixture both : List.of(a, b)) {
            both.apply("deleted", live(1, "old"));
            both.apply("handed over", live(1, "kept"));
        }
        a.apply("deleted", tombstone(2));
        a.giveUp("handed over", version(1));
        setAside(
                a,
                new KeyCell(key("deleted"), live(1, "old")),
                new KeyCell(key("new"), live(3, "3")));
        b.apply("new", live(2, "2"));

        Map<Key, Cell> expected =
                Map.of(
                        key("deleted"), tombstone(2),
                        key("handed over"), live(1, "kept"),
                        key("new"), live(3, "3"));
        assertThat(read(a.disk, b.disk)).isEqualTo(expected);
        assertThat(read(b.disk, a.disk)).isEqualTo(expected);
    }

    @Test
    void whateverIsDamagedOrLostTheKeysAreCompleteOrTheDamageIsReported() throws IOException {
        SimDisk whole = filled().disk;
        Map<Key, Cell> all = read(whole);
        assertThat(all).hasSize(501);
        SimRandom random = new SimRandom(1);
        int reported = 0;
        for (String path : whole.paths()) {
            for (int attempt = 0; attempt < 20; attempt++) {
                SimDisk disk = SimDisk.copyOf(whole, random);
                byte[] bytes = disk.file(path).bytes();
                int place = random.nextInt(bytes.length);
                switch (attempt) {
                    case 0 -> disk.remove(path);
                    case 1, 2, 3 -> disk.put(path, Arrays.copyOf(bytes, place));
                    case 4, 5 -> disk.file(path).makeSectorUnreadable(place);
                    default -> disk.file(path).flipBit(8L * place);
                }

                Map<Key, Cell> found = read(disk);

                assertThat(all).containsAllEntriesOf(found);
                boolean deletedByOperator = attempt == 0 && path.startsWith(SetAsideFolder.NAME);
                assertThat(found.equals(all) || !damage.isEmpty() || deletedByOperator)
                        .as("attempt %d at %d of %s", attempt, place, path)
                        .isTrue();
                if (attempt > 5) {
                    assertThat(found.size()).isGreaterThanOrEqualTo(all.size() - 1);
                }
                reported += damage.size();
            }
        }
        assertThat(reported).isPositive();
    }

    @Test
    void segmentsThatTheCopiedManifestDoesNotListYetAreRead() throws IOException {
        StoreFixture fixture = new StoreFixture(1).open();
        byte[] early = fixture.disk.file("kv/manifest").bytes();
        fixture.fill(500, 1);
        fixture.killProcess();
        fixture.disk.put("kv/manifest", early);

        assertThat(segments(fixture.disk)).hasSizeGreaterThan(2);
        assertThat(read(fixture.disk)).hasSize(500);
        assertThat(damage).isEmpty();
    }

    @Test
    void aSegmentThatCompactionHadDroppedBringsNothingBack() throws IOException {
        StoreFixture fixture = new StoreFixture(1).open();
        fixture.apply("gone", live(1, "old"));
        String first = segments(fixture.disk).getFirst();
        byte[] dropped = fixture.disk.file(first).bytes();
        fixture.giveUp("gone", version(1));
        fixture.compact();
        fixture.killProcess();
        fixture.disk.put(first, dropped);

        assertThat(read(fixture.disk)).isEmpty();
    }

    @Test
    void damageThatTheNodeHasFoundButNotRepairedIsReported() throws IOException {
        StoreFixture fixture = filled();
        fixture.disk.file(segments(fixture.disk).getFirst()).flipBit(8 * 500);
        fixture.open().killProcess();

        assertThat(read(fixture.disk)).hasSize(500);
        assertThat(damage).containsExactly("kv has damage that its node had not repaired yet");
    }

    @Test
    void aLogOfALaterFormatIsRefused() throws IOException {
        SimDisk disk = filled().disk;
        disk.put("kv/manifest", ChecksummedFile.encode(0x4d444d46, 9, new byte[0]));

        assertThatThrownBy(() -> read(disk)).hasMessageContaining("has format version 9");
    }

    @Test
    void theFilesOfVersion1AreRead() throws IOException {
        SimDisk disk = new SimDisk(new SimRandom(1));
        disk.createDirectories("kv");
        disk.createDirectories("hints/n2");
        for (String path : List.of("clock", "kv/manifest", "kv/0000000001.seg")) {
            disk.put(path, golden("store", path));
        }
        assertThat(read(disk)).containsOnlyKeys(key("cat"), key("cow"), key("dog"));

        for (String path : List.of("hints/n2/manifest", "hints/n2/0000000001.seg")) {
            disk.put(path, golden("hints", path));
        }
        assertThat(read(disk)).hasSizeGreaterThan(3);
        assertThat(damage).isEmpty();
    }

    @Test
    void theSameValuesAreSetAsideInTheSameFile() throws IOException {
        SimDisk disk = filled().disk;
        String path = disk.paths().getLast();

        assertThat(path + " " + HexFormat.of().formatHex(disk.file(path).bytes()))
                .isEqualTo(
                        "set-aside/7f1f92e0d27a1911-1.seg "
                            + "4d444c47000100247f1f92e0d27a191100000000000000010000000000000000110f9346"
                            + "b4da6b6a170000000008018bcfe56800016e3100000007036f6c646173696465");
    }

    private static byte[] golden(String kind, String path) throws IOException {
        String name = "/golden/" + kind + "/v1-" + path.replace('/', '-') + ".hex";
        try (InputStream in = OfflineFolderReaderTest.class.getResourceAsStream(name)) {
            String hex = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            return HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        }
    }
}
