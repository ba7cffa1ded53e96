package dev.minidynamo.client.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Files as people have them, and what becomes of their records. */
class ImportFileTest {

    private static final List<String> CLEAN =
            List.of(
                    "p/007 {\"code\":\"007\",\"name\":\"Zoë, \\\"the\\\""
                            + " first\",\"price\":\"1,50\"}",
                    "p/008 {\"code\":\"008\",\"name\":\"Ann\",\"price\":\"\"}");

    private static final String COMMAS =
            "code,name,price\n007,\"Zoë, \"\"the\"\" first\",\"1,50\"\n008,Ann,\n";
    private static final String SEMICOLONS =
            "code;name;price\n007;\"Zoë, \"\"the\"\" first\";1,50\n008;Ann;\n";
    private static final String OBJECTS =
            CLEAN.get(0).substring(6) + "," + CLEAN.get(1).substring(6);

    private static ImportOptions key(String field) {
        return new ImportOptions(field, "p/", null, null, null);
    }

    private static List<String> read(byte[] file, ImportOptions options) throws IOException {
        KeySource entries = new ImportFile(new ByteArrayInputStream(file), options).entries();
        List<String> lines = new ArrayList<>();
        ImportPreview.of(
                new KeySource() {
                    @Override
                    public KeyLine next() throws IOException {
                        KeyLine line = entries.next();
                        if (line != null) {
                            assertThat(line.values().getFirst().contentType())
                                    .isEqualTo("application/json");
                            lines.add(
                                    Key.of(line.key())
                                            + " "
                                            + SiblingValue.text(line.values().getFirst().bytes()));
                        }
                        return line;
                    }

                    @Override
                    public int line() {
                        return entries.line();
                    }
                },
                _ -> true);
        return lines;
    }

    private static List<String> read(String file, ImportOptions options) throws IOException {
        return read(file.getBytes(StandardCharsets.UTF_8), options);
    }

    static Stream<Arguments> sameRecords() {
        return Stream.of(
                arguments("commas", COMMAS),
                arguments("semicolons", SEMICOLONS),
                arguments("tabs", SEMICOLONS.replace(';', '\t')),
                arguments("Windows", COMMAS.replace("\n", "\r\n")),
                arguments("old Mac", COMMAS.replace('\n', '\r')),
                arguments("no last line end", COMMAS.strip()),
                arguments("a short row", COMMAS.replace("Ann,", "Ann")),
                arguments("empty rows", "\n" + SEMICOLONS.replace("\n", "\n;;\n\n")),
                arguments("a title", "Prices, by code\nCode\n\n" + SEMICOLONS),
                arguments("a title with separators", "Prices;;\nas of;2020;\n;;\n" + SEMICOLONS),
                arguments("a declared separator", "sep=;\n" + SEMICOLONS),
                arguments(
                        "empty columns",
                        SEMICOLONS.replace("\n", ";;\n").replaceAll("(?m)^(?=.)", ";")),
                arguments(
                        "a quoted header with blanks",
                        COMMAS.replace("code,name,", "\"code\", name ,")),
                arguments("blanks after the separators", SEMICOLONS.replace(";", "; ")),
                arguments("two files in one", COMMAS.replace("008,", "code,name,price\n008,")),
                arguments("JSON lines", OBJECTS.replace("},{", "}\n{")),
                arguments("an array", " [\n" + OBJECTS + "\n]\n"),
                arguments("two arrays", "[" + OBJECTS.replace("},{", "}] [{") + "]"),
                arguments(
                        "an object around an array",
                        "{\"n\":2,\"tags\":[1],\"items\":["
                                + OBJECTS
                                + "],\"links\":[{\"a\":1}]}"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("sameRecords")
    void everyWayToSaveAFileGivesTheSameValues(String name, String text) throws IOException {
        for (Charset charset :
                List.of(
                        StandardCharsets.UTF_8,
                        StandardCharsets.UTF_16LE,
                        StandardCharsets.UTF_16BE)) {
            assertThat(read(text.getBytes(charset), key("code"))).isEqualTo(CLEAN);
            assertThat(read(("\uFEFF" + text).getBytes(charset), key("CODE"))).isEqualTo(CLEAN);
        }
    }

    @Test
    void bytesThatAreNotUtf8NameTheirLineAndTheOption() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        byte[] file = (SEMICOLONS.replace("ë", "e") + "009;Zoë;1\n").getBytes(windows);
        assertThatThrownBy(() -> read(file, key("code")))
                .hasMessageContainingAll(
                        "entry 3: line 4 has bytes that are not UTF-8", "--charset=windows-1252");
        assertThat(
                        read(
                                SEMICOLONS.getBytes(windows),
                                new ImportOptions("code", "p/", windows, null, null)))
                .isEqualTo(CLEAN);
    }

    @Test
    void jsonKeepsItsNumbersAndItsStructure() throws IOException {
        String record =
                "{\"o\":{\"id\":1.50},\"n\":[1e3,-0.0,12345678901234567890123,null,true],\"e\":\"😀\"}";
        assertThat(read(record.replace(",", " ,\n "), key("o.id")))
                .containsExactly("p/1.50 " + record);
        assertThat(read("{\"key\":\"a\",\"value\":" + record + "}", ImportOptions.OF_EXPORT))
                .containsExactly("a " + record);
    }

    @Test
    void aRecordWithAnArrayOfObjectsIsStillARecord() throws IOException {
        String order = "{\"id\":1,\"items\":[{\"id\":2}]}";
        assertThat(read(order + "\n" + order, key("id"))).containsOnly("p/1 " + order);
        assertThat(read(order, new ImportOptions("id", "", null, null, "items")))
                .containsExactly("2 {\"id\":2}");
    }

    @Test
    void aTableMayHaveOneColumnAndColumnsWithoutOrWithTheSameName() throws IOException {
        assertThat(read("code\n1,5\n2\n", key("code")))
                .containsExactly("p/1,5 {\"code\":\"1,5\"}", "p/2 {\"code\":\"2\"}");
        assertThat(read(",code,x,x\n0,a,\"1\r\n2\",3\n", key("code")))
                .containsExactly(
                        "p/a {\"column 1\":\"0\",\"code\":\"a\",\"x\":\"1\\r\\n2\",\"x 4\":\"3\"}");
    }

    static Stream<Arguments> faults() {
        String big = "x".repeat(KeyLimits.MAX_VALUE_BYTES + 1);
        String many = "{\"id\":1},".repeat(40_000) + "{\"id\":1}";
        return Stream.of(
                arguments(
                        "a,b\n1,2\n",
                        "the table has no column \"id\"; its columns are \"a\", \"b\""),
                arguments(
                        "id,b\n1,2\n\n,total\n",
                        "line 4, entry 2: the record {\"id\":\"\",\"b\":\"total\"} has no text"),
                arguments(
                        "id,b\n1,2\n2,3,4\n",
                        "line 3, entry 2: the row has 3 cells, and the header has 2"),
                arguments(
                        "id,b\n1,\"2\n2,3\n",
                        "line 2, entry 1: the row has a quote that is not closed"),
                arguments("id,a;id\n1,2;3\n", "choose one with --separator"),
                arguments("Id,ID\n1,2\n", "write --key exactly"),
                arguments("id,b\n1," + big, "larger than the largest value"),
                arguments("id,b\n1,\"" + big + big, "perhaps a quote is not closed"),
                arguments("id,b\n1" + ",".repeat(20_000), "more than 16384 cells"),
                arguments("id\n" + "k".repeat(1_023), "the key has 1025 bytes"),
                arguments(
                        "{\"id\":1}\n{\"di\":2}",
                        "line 2, entry 2: the record {\"di\":2} has no text or number in the field"
                                + " \"id\"; it has \"di\""),
                arguments("[{\"id\":1},\n2]", "line 2, entry 2: a record must be an object"),
                arguments("[{\"id\":1}", "invalid JSON"),
                arguments("{\"id\":1,\"b\":\"" + big + "\"}", "larger than the largest value"),
                arguments("{\"a\":[{\"id\":1}],\"b\":[{\"id\":2}]}", "--array=a"),
                arguments("{\"a\":[" + many + "],\"b\":[{\"id\":2}]}", "--array=a"),
                arguments("{\"id\":1,\"a\":[{\"id\":2}]}", "--array=a"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("faults")
    void aFaultIsNamedWithItsPlaceAndItsRemedy(String file, String message) {
        assertThatThrownBy(() -> read(file, key("id")))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }

    @Test
    void repeatedKeysAreCountedUpToALimit() {
        RepeatedKeys repeated = new RepeatedKeys();
        for (int i = 0; i <= RepeatedKeys.MAX_KEYS; i++) {
            repeated.add(ByteBuffer.allocate(4).putInt(i).array());
        }
        repeated.add(ByteBuffer.allocate(4).putInt(7).array());
        assertThat(repeated.summary(false))
                .contains("earlier key: 1,", "Only the first 1500000 keys");
    }
}
