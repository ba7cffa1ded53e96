package dev.minidynamo.store.storage;

import static dev.minidynamo.store.storage.StoreFixture.live;
import static dev.minidynamo.store.storage.StoreFixture.tombstone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files of version 1 that are kept in {@code golden/store} are written and read as ever. */
class GoldenDirectoryTest {

    private static final List<String> FILES =
            List.of(
                    "clock",
                    "kv/0000000001.seg",
                    "kv/complete",
                    "kv/manifest",
                    "kv/snapshot",
                    "node.json");

    private static final BitSet COMPLETE = BitSet.valueOf(new long[] {0x8001, 1});

    private static StoreFixture rig(SimDisk disk) {
        StoreFixture fixture = new StoreFixture(disk, 1);
        fixture.options =
                fixture.options.withLog(fixture.options.log().withSegments(8192, 0).withReserve(0));
        return fixture;
    }

    /** A small directory: values, a tombstone, an expiry, a snapshot in the middle. */
    private static StoreFixture written() {
        StoreFixture fixture = rig(new SimDisk(new SimRandom(1)));
        fixture.loop.runNextUntil(754_000); // A log's identity is drawn from the time.
        fixture.open();
        fixture.apply("cat", live(1, "meow"));
        fixture.apply(
                "dog",
                new Cell.Live(StoreFixture.version(2), new byte[] {0, -1}, "text/plain", 99));
        fixture.snapshot();
        fixture.apply("cow", tombstone(70_000));
        fixture.store().files().clock().setSynchronised(true, () -> {});
        fixture.store().files().completePartitions().replace(COMPLETE, () -> {});
        fixture.store().files().horizon().save(new Horizon(8, 7));
        fixture.store().files().clock().persist(5, 6, () -> {});
        fixture.loop.runFor(100);
        fixture.killProcess();
        return fixture;
    }

    @Test
    void theSameCellsMakeTheSameFiles() throws IOException {
        StoreFixture fixture = written();
        List<String> files =
                Stream.concat(FILES.stream(), Stream.of("kv/horizon")).sorted().toList();
        assertThat(fixture.disk.paths())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(files.stream(), Stream.of("kv/marker.1", "kv/origin"))
                                .toList());
        TreeMap<String, String> now = new TreeMap<>();
        TreeMap<String, String> kept = new TreeMap<>();
        for (String path : files) {
            now.put(path, HexFormat.of().formatHex(fixture.disk.file(path).bytes()));
            kept.put(path, HexFormat.of().formatHex(golden(path)));
        }
        assertThat(now).isEqualTo(kept);
    }

    @Test
    @DisplayName("a directory of version 1 opens, with and without its snapshot")
    void aDirectoryOfVersion1Opens() throws IOException {
        for (boolean withSnapshot : new boolean[] {true, false}) {
            SimDisk disk = new SimDisk(new SimRandom(1));
            disk.createDirectories("kv");
            for (String path : FILES) {
                if (withSnapshot || !path.endsWith("snapshot")) {
                    disk.put(path, golden(path));
                }
            }
            StoreFixture fixture = rig(disk).open();
            assertThat(fixture.read("cat")).isEqualTo("meow");
            assertThat(fixture.read("cow")).isEqualTo("deleted");
            assertThat(fixture.store().read(StoreFixture.key("dog")))
                    .isEqualTo(
                            new Reply.Found(
                                    new Cell.Live(
                                            StoreFixture.version(2),
                                            new byte[] {0, -1},
                                            "text/plain",
                                            99)));
            assertThat(fixture.store().files().clock().synchronised()).isTrue();
            assertThat(fixture.store().files().horizon().own()).isEqualTo(Horizon.UNKNOWN);
            assertThat(fixture.store().files().clock().lastAliveMillis()).isEqualTo(6);
            assertThat(fixture.store().files().completePartitions().known()).isEqualTo(COMPLETE);
            assertThat(fixture.store().status().start().notes()).isEmpty();
            assertThat(fixture.store().status().start().recovery().records())
                    .isEqualTo(withSnapshot ? 1 : 3);
        }
    }

    private static byte[] golden(String path) throws IOException {
        String name = "/golden/store/v1-" + path.replace('/', '-') + ".hex";
        try (InputStream in = GoldenDirectoryTest.class.getResourceAsStream(name)) {
            String hex =
                    new String(
                            Objects.requireNonNull(in, name).readAllBytes(),
                            StandardCharsets.US_ASCII);
            return HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        }
    }
}
