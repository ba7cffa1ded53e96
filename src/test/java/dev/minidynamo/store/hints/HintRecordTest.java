package dev.minidynamo.store.hints;

import static dev.minidynamo.store.hints.HintFixture.N2;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.records.HintRecord;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

@DisplayName("The records of a hint log")
class HintRecordTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final Version VERSION = new Version(0x018bcfe593040005L, new NodeId("a"), 9);
    private static final Key CAT = Key.utf8("cat");

    private final HintRecord record = new HintRecord();

    @Test
    void theFormOfAHintNeverChanges() {
        Cell live = new Cell.Live(VERSION, new byte[] {1, 2}, "a/b", 6);
        assertThat(HEX.formatHex(record.wrap(CellRecord.encode(CAT, live))))
                .isEqualTo(
                        "03060"
                                + "18bcfe593040561000000090363617400"
                                + "03612f620000000000000006"
                                + "0102");
        assertThat(HEX.formatHex(record.wrap(CellRecord.encodeRemoval(CAT, VERSION))))
                .isEqualTo("03050" + "18bcfe5930405610000000903636174");
    }

    @Test
    @DisplayName("the hints that version 1 left are there, and those it delivered are not")
    void theHintsOfVersion1AreRead() throws IOException {
        HintFixture fixture = new HintFixture(1);
        fixture.disk.createDirectories("hints/n2");
        for (String name : List.of("manifest", "0000000001.seg")) {
            fixture.disk.put("hints/n2/" + name, golden(name));
        }
        assertThat(fixture.start()).isTrue();
        assertThat(fixture.status(N2).count()).isEqualTo(5);
        assertThat(fixture.disk.file("hints/n2/manifest").bytes()[5])
                .as("the version, which the program that wrote version 1 refuses")
                .isEqualTo((byte) 2);
        assertThat(fixture.status(N2).damaged()).isZero();
        assertThat(text(fixture, "bee")).isEqualTo("text/plain again");
        assertThat(text(fixture, "cat")).isEqualTo("text/plain meow");
        assertThat(text(fixture, "cow")).isEqualTo("deleted");
        assertThat(text(fixture, "ant")).isEqualTo("deleted");
        assertThat(text(fixture, "eel")).isEqualTo("missing");
        assertThat(fixture.hints().find(Key.utf8("ant")).version().writer()).hasToString("a");
        assertThat(fixture.hints().find(Key.utf8("dog")))
                .isInstanceOfSatisfying(
                        Cell.Live.class,
                        dog -> {
                            assertThat(dog.value()).containsExactly(0, -1);
                            assertThat(dog.expiresAtMillis()).isEqualTo(1L << 41);
                        });
        fixture.store(N2, "new", fixture.cell("of today"));
        fixture.losePower();
        fixture.start();
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(10_000)).isTrue();
        assertThat(fixture.target(N2).held).hasSize(6);
        fixture.loop.runFor(2_000);
        fixture.losePower();
        fixture.start();
        assertThat(fixture.hints().status().count()).isZero();
    }

    private static String text(HintFixture fixture, String key) {
        return switch (fixture.hints().find(Key.utf8(key))) {
            case Cell.Live live ->
                    live.contentType() + " " + new String(live.value(), StandardCharsets.UTF_8);
            case Cell.Tombstone _ -> "deleted";
            case Siblings _ -> "siblings";
            case null -> "missing";
        };
    }

    private static byte[] golden(String name) throws IOException {
        String path = "/golden/hints/v1-hints-n2-" + name + ".hex";
        try (InputStream in = HintRecordTest.class.getResourceAsStream(path)) {
            String hex = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            return HEX.parseHex(hex.replaceAll("\\s", ""));
        }
    }

    @Test
    void aTruncatedOrOverlongRecordOfVersion1IsRefused() {
        byte[] whole =
                HEX.parseHex(
                        "01000000000000000500036361740101020304050607080000000"
                                + "9026e3100000000000000060003612f62000000020102");
        assertThat(record.readKnown(ByteBuffer.wrap(whole))).hasSize(1);
        for (int length = 1; length <= whole.length + 1; length++) {
            byte[] other = Arrays.copyOf(whole, length);
            assertThat(record.readKnown(ByteBuffer.wrap(other)))
                    .hasSize(length == whole.length ? 1 : 0);
        }
    }
}
