package dev.minidynamo.api;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minidynamo.dashboard.console.ConsoleValueFormat;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Tests how values are decoded and labelled for display. */
class ValueLabelTest {

    private static final Version VERSION = new Version(1, new NodeId("n1"), 1);

    private static List<ValueLabel> labels(Cell cell) {
        return ValueLabel.of(CellPreview.of(cell, 1_000));
    }

    private static ValueLabel label(byte[] value, String type) {
        return labels(new Cell.Live(VERSION, value, type, Cell.NEVER)).getFirst();
    }

    private static ValueLabel label(String text) {
        return label(text.getBytes(UTF_8), Cell.DEFAULT_CONTENT_TYPE);
    }

    @Test
    void theCharsetOfTheContentTypeDecodesIt() {
        ValueLabel cafe = new ValueLabel("café", true);
        assertThat(label("café")).isEqualTo(cafe);
        assertThat(label("café".getBytes(UTF_16), "text/plain;Charset=\"UTF-16\"")).isEqualTo(cafe);
        byte[] latin = "café".getBytes(ISO_8859_1);
        assertThat(label(latin, "text/plain; charset=iso-8859-1")).isEqualTo(cafe);
        assertThat(ConsoleValueFormat.TEXT.show(latin, "text/plain; charset=iso-8859-1"))
                .isEqualTo("café");
        assertThat(label(latin, "text/plain")).isEqualTo(new ValueLabel("4 B", false));
        assertThat(label("café".getBytes(UTF_8), "text/plain; charset=no such").literal())
                .isFalse();
    }

    @Test
    void aValueIsNotMistakenForAWordOfThePage() {
        assertThat(label("deleted")).isEqualTo(new ValueLabel("deleted", true));
        assertThat(labels(new Cell.Tombstone(VERSION)))
                .containsExactly(new ValueLabel("deleted", false));
        assertThat(labels(new Cell.Live(VERSION, new byte[] {'x'}, "", 999)))
                .containsExactly(new ValueLabel("expired", false));
        assertThat(label("")).isEqualTo(new ValueLabel("empty", false));
        assertThat(label("\0\1")).isEqualTo(new ValueLabel("2 B", false));
    }

    @Test
    void whiteSpaceIsVisibleAndNoCharacterIsCutInHalf() {
        assertThat(label("milk\r\nbread").text()).isEqualTo("milk↵bread");
        assertThat(label("  ").text()).isEqualTo("␣␣");
        assertThat(label("🦄".repeat(50)).text()).isEqualTo("🦄".repeat(39) + "…");
    }

    @Test
    void inANarrowPlaceARecordIsShownByItsValues() {
        assertThat(label("{\"alpha_2\":\"CH\",\"numeric\":756,\"name\":\"Switzerland\"}").brief())
                .isEqualTo("{CH, 756, S …}");
        assertThat(label("{\n  \"a\": {\"b\": \"x\\\"y\"},\n  \"c\": true\n}").brief())
                .isEqualTo("{x\\\"y, true …}");
        assertThat(List.of("{\"qty\":2}", "{no JSON, and long}", "a text with \"a\": 1"))
                .allMatch(text -> label(text).brief().equals(text));
    }

    @Test
    void inAWidePlaceOnlyARecordThatIsCutOffIsShownByItsValues() {
        assertThat(label("{\"has\":\"3 Bread\",\"added/Bread/Ann-b74pz2hicg\":3}").wholeOrBrief())
                .isEqualTo("{3 Bread …}");
        assertThat(label("{\"name\":\"Switzerland\"}").wholeOrBrief())
                .isEqualTo("{\"name\":\"Switzerland\"}");
    }

    @Test
    void equalSiblingsAreShownOnceAndThoseWithoutRoomAreCounted() {
        List<Cell.Live> values =
                Stream.of("a", "a", "b", "c", "d", "e", "f")
                        .map(text -> text.getBytes(UTF_8))
                        .map(bytes -> new Cell.Live(chain(), bytes, "", Cell.NEVER))
                        .toList();
        List<Version> seen = values.stream().map(Cell.Live::version).toList();

        assertThat(labels(new Siblings(Siblings.NOTHING, seen, values)))
                .extracting(ValueLabel::text)
                .containsExactly("a", "b", "c", "d", "2 more");
    }

    private int chains;

    private Version chain() {
        return new Version(++chains, VERSION.writer(), chains);
    }
}
