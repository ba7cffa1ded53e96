package dev.minidynamo.dashboard.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.ValueTextDecoder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

class TextMappingTest {

    /**
     * {@code named} is the charset parameter of the content type, and {@code exact} is the charset
     * that really encodes the bytes.
     */
    private record Encoding(String named, String exact, String letters) {}

    private static final List<Encoding> ENCODINGS =
            List.of(
                    new Encoding("", "utf-8", "aé€🦄␍\uFEFF"),
                    new Encoding("; charset=iso-8859-1", "iso-8859-1", "aé"),
                    new Encoding(";charset=\"windows-1252\"", "windows-1252", "aé€"),
                    new Encoding("; charset=shift_jis", "shift_jis", "aあ"),
                    new Encoding("; charset=utf-16", "utf-16be", "aé🦄"),
                    new Encoding("; charset=utf-16", "utf-16le", "aé🦄"),
                    new Encoding("; charset=utf-16le", "utf-16le", "aé🦄"));

    private static final List<String> TYPES =
            List.of(
                    "application/json",
                    "application/ld+json",
                    "application/x-ndjson",
                    "text/csv",
                    "text/plain");

    /** Marks the one character that the edit replaces. */
    private static final String OLD = "Q";

    @Test
    @Tag("slow")
    void anEditOfOneCharacterChangesOnlyItsBytes() {
        long seed = Long.getLong("dynamo.seed", 1);
        Random random = new Random(seed);
        Set<TextMapping> used = new HashSet<>();
        int withoutMapping = 0;
        for (int i = 0; i < 20_000; i++) {
            Encoding encoding = pick(random, ENCODINGS);
            String type = pick(random, TYPES) + encoding.named;
            boolean needsMark = encoding.named.endsWith("utf-16") && encoding.exact.endsWith("le");
            boolean marked =
                    needsMark || (encoding.exact.startsWith("utf") && random.nextInt(4) == 0);
            String text =
                    (marked ? "\uFEFF" : "")
                            + (random.nextBoolean()
                                    ? json(random, encoding)
                                    : lines(random, encoding));
            Charset charset = Charset.forName(encoding.exact);
            byte[] bytes = text.getBytes(charset);
            String other =
                    pick(
                            random,
                            encoding.letters
                                    .replaceAll("[␍\uFEFF]", "")
                                    .codePoints()
                                    .mapToObj(Character::toString)
                                    .toList());

            StoredValue value = EditedValueTest.stored(bytes, type, null);
            EditedValue untouched = EditedValueTest.edited(value, same -> same);
            EditedValue edited = EditedValueTest.edited(value, shown -> shown.replace(OLD, other));

            String place = "seed %d, value %d, %s: %s".formatted(seed, i, type, text);
            assertThat(untouched.isSameAs(value)).as(place).isTrue();
            if (value.mapping() == null) {
                withoutMapping++;
                assertThat(text).as(place).contains("␍");
                assertThat(edited.bytes()).as(place).isEqualTo(bytes);
            } else {
                used.add(value.mapping());
                assertThat(edited.bytes())
                        .as(place)
                        .isEqualTo(text.replace(OLD, other).getBytes(charset));
            }
        }
        assertThat(withoutMapping).isPositive();
        assertThat(used).extracting(TextMapping::mark).contains(TextMapping.Mark.values());
        assertThat(used).extracting(TextMapping::lineEnds).contains(TextMapping.LineEnds.values());
        assertThat(used).extracting(TextMapping::json).contains(TextMapping.Json.values());
    }

    private static String lines(Random random, Encoding encoding) {
        List<String> pieces = new ArrayList<>(List.of(" ", "\t", ",", "\"", "{\"a\":1}"));
        pieces.addAll(
                pick(
                        random,
                        List.of(
                                List.of("\n"),
                                List.of("\r\n"),
                                List.of("\r"),
                                List.of("\n", "\r\n", "\r"))));
        encoding.letters.codePoints().mapToObj(Character::toString).forEach(pieces::add);
        List<String> text =
                new ArrayList<>(
                        Stream.generate(() -> pick(random, pieces))
                                .limit(random.nextInt(12))
                                .toList());
        text.add(random.nextInt(text.size() + 1), OLD);
        return String.join("", text);
    }

    private static String json(Random random, Encoding encoding) {
        List<String> gaps =
                pick(
                        random,
                        List.of(
                                List.of(""),
                                List.of(" "),
                                List.of("", " ", "\t"),
                                List.of("\r\n  "),
                                List.of("\n")));
        String document =
                "{\"a\":~[1.10,~1e400,~{},~[]],~\"b, \\\": \":~\"%s\\n %s\\u00e9\"}"
                        .formatted(encoding.letters, OLD);
        return Pattern.compile("~").matcher(document).replaceAll(_ -> pick(random, gaps))
                + pick(random, List.of("", "\n", "\r\n", " "));
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Test
    void onlyJsonOfAJsonTypeIsShownIndented() {
        byte[] compact = "{\"a\":1}\n".getBytes(StandardCharsets.UTF_8);

        assertThat(TextMapping.show(compact, "application/json").text())
                .isEqualTo("{\n  \"a\": 1\n}\n");
        assertThat(TextMapping.show(compact, "application/x-ndjson").text())
                .isEqualTo("{\"a\":1}\n");
    }

    @Test
    void aCharsetWithTwoCodesForACharacterHasNoMappingForTheOtherOne() {
        // This charset also encodes the character ≒ as 0x81 0xe0.
        byte[] secondCode = {(byte) 0x87, (byte) 0x90};

        assertThat(ValueTextDecoder.decode(secondCode, "a/b; charset=windows-31j")).isEqualTo("≒");
        assertThat(TextMapping.show(secondCode, "a/b; charset=windows-31j")).isNull();
    }
}
