package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.server.TestNode;
import dev.minidynamo.store.model.Cell;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Imports random files. Each import must either store nothing and suggest a command, or store
 * exactly the file's records and account for every line in its summary. {@code -Dimport.seeds} sets
 * the number of files, and {@code -Dimport.firstSeed} chooses others.
 */
@Tag("slow")
class ImportAccountsTest extends CommandLineFixture {

    private static final Pattern WORD = Pattern.compile("(?:[^ ']|'[^']*')+");

    /**
     * Seeds of rare cases: a first record with an empty cell, and quotes with backslashes in
     * irregular tables.
     */
    private static final long[] RARE_SEEDS = {2102, 2474, 4001, 8518, 708532};

    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.withCarts();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void forget() {
        node.replica.cells.clear();
    }

    static LongStream seeds() {
        long first = Long.getLong("import.firstSeed", 0);
        return LongStream.concat(
                LongStream.of(RARE_SEEDS),
                LongStream.range(first, first + Long.getLong("import.seeds", 150)));
    }

    private int runAnew(List<String> words) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return run(words.toArray(String[]::new));
    }

    private List<String> command(String text, String... flags) throws IOException {
        Path file = Files.writeString(folder.resolve("my file"), text);
        return Stream.concat(
                        Stream.of("import", "--url=" + node.port(), file.toString()),
                        Stream.of(flags))
                .toList();
    }

    /** Runs a command, and the one that it advises if it fails. Returns the one that succeeds. */
    private List<String> follow(List<String> first, String file) {
        if (runAnew(first) == 0) {
            return first;
        }
        String message = err.toString().strip();
        assertThat(stored()).as("stored before a question").isEmpty();
        assertThat(message).as(file).contains("type: import ");
        List<String> words =
                WORD.matcher(message.replaceFirst(".*type: ", ""))
                        .results()
                        .map(word -> word.group().replace("'", ""))
                        .toList();
        assertThat(runAnew(words)).as("%s%n%s", file, message).isZero();
        assertThat(message.substring(message.lastIndexOf("records kept")))
                .startsWith("records kept: " + stored().size() + " of ");
        return words;
    }

    private static Map<String, String> stored() {
        Map<String, String> values = new TreeMap<>();
        node.replica.cells.forEach((key, cell) ->
                values.put(
                        key.toString(),
                        new String(((Cell.Live) cell).value(), StandardCharsets.UTF_8)));
        return values;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theAdviceLeadsToTheRecordsAndTheSummaryAddsUp(long seed) throws IOException {
        RandomImportFile file = new RandomImportFile(seed);
        List<String> words =
                follow(
                        file.keyIsGiven ? command(file.text, "--key=id") : command(file.text),
                        file.text);
        String said = file.text + "\n" + words + "\n" + out;

        assertThat(stored()).as(said).isEqualTo(file.records);
        List<String> summary = out.toString().lines().toList();
        assertThat(summary.getLast())
                .as(said)
                .isEqualTo("keys stored: " + file.records.size() + ".");
        assertThat(summary.size() > 1).as(said).isEqualTo(file.hasAdditions);
        if (file.hasAdditions) {
            assertThat(
                            summary.stream()
                                    .filter(line -> !line.contains("filled up"))
                                    .mapToInt(line ->
                                            Integer.parseInt(
                                                    line.replaceFirst(".*?: (\\d+).*", "$1")))
                                    .sum())
                    .as(said)
                    .isEqualTo(file.units);
        }

        runAnew(Stream.concat(words.stream(), Stream.of("--dry-run")).toList());
        assertThat(out.toString().lines().filter(line -> line.contains("at line ")).toList())
                .isEqualTo(summary.subList(0, summary.size() - 1));
    }

    @Test
    void aPipeIsCheckedWholeBeforeAnyRowIsStored() {
        String table =
                "id,name\n"
                        + IntStream.range(0, 30_000)
                                .mapToObj("%d,some name\n"::formatted)
                                .collect(Collectors.joining())
                        + ",Total\n";
        List<String> words =
                List.of(
                        "import",
                        "--url=" + node.port(),
                        "--key=id",
                        "--token=hush",
                        "--missing",
                        "--only=2999");
        System.setIn(new ByteArrayInputStream(table.getBytes(StandardCharsets.UTF_8)));
        assertThat(runAnew(words)).isEqualTo(2);
        assertThat(stored()).isEmpty();
        assertThat(err.toString().strip())
                .contains("(records kept: 30001 of 30001), use --key-number instead of --key=id.")
                .endsWith(
                        "type: import --key=id --skip-invalid --url="
                                + node.port()
                                + " --missing --only=2999");

        System.setIn(new ByteArrayInputStream(table.getBytes(StandardCharsets.UTF_8)));
        assertThat(runAnew(Stream.concat(words.stream(), Stream.of("--skip-invalid")).toList()))
                .isZero();
        assertThat(stored()).hasSize(11);
    }

    @Test
    void theRefusalOfALargeValueNamesTheSetting() throws IOException {
        for (int bytes : List.of(2 << 20, KeyLimits.MAX_VALUE_BYTES)) {
            String value = "x".repeat(bytes);
            assertThat(runAnew(command("{\"key\":\"k\",\"value\":\"" + value + "\"}\n")))
                    .isEqualTo(2);
            assertThat(err.toString()).containsOnlyOnce("max-value-bytes");
        }
        assertThat(runAnew(List.of("put", "--url=" + node.port(), "k", "x".repeat((1 << 20) + 1))))
                .isEqualTo(2);
        assertThat(err.toString()).containsOnlyOnce("max-value-bytes");
    }

    @Test
    void aRecordThatTheNodesWouldRefuseIsFoundBeforeAnyIsStored() throws IOException {
        String table = "id,text\na,1\nb," + "x".repeat(1 << 20) + "\nc,3\n";
        follow(command(table, "--key=id"), "a large record");
        assertThat(stored()).containsOnlyKeys("a", "c");
        assertThat(out.toString()).contains("invalid records that were skipped: 1, at line 3.");
    }

    @Test
    void onlyTheChosenFoldersOfAnExportAreStoredAndRepeatedKeysCountOnce() throws IOException {
        String export =
                Stream.of("a/1", "b/1", "c/1", "a/1")
                        .map("{\"key\":\"%s\",\"value\":\"v\"}\n"::formatted)
                        .collect(Collectors.joining());
        assertThat(runAnew(command(export, "--only=a/", "--only=c/"))).isZero();
        assertThat(stored()).containsOnlyKeys("a/1", "c/1");
        assertThat(out.toString().lines())
                .containsExactly(
                        "keys of other folders that were left out: 1, at line 2.",
                        "records that were replaced by a later one with the same key: 1, at line 1,"
                                + " with the key a/1.",
                        "keys stored: 2.");
        assertThat(err.toString()).isEmpty();
        assertThat(runAnew(command(export, "--only=a/", "--only=d/"))).isZero();
        assertOneSentence(
                "no key begins with \"d/\". The file has the folders \"a/\", \"b/\", \"c/\".");
        String many =
                IntStream.range(10, 40)
                        .mapToObj("{\"key\":\"a/%d/x\",\"value\":\"v\"}\n"::formatted)
                        .collect(Collectors.joining());
        assertThat(runAnew(command(many, "--only=a/1/", "--dry-run"))).isZero();
        assertThat(err.toString()).contains("folders \"a/10/\", ", "\"a/29/\" and more.");
        assertThat(runAnew(command(export, "--only="))).isEqualTo(2);
    }

    @Test
    void theLinesOfAnExportAreStoredWhileItsPipeIsOpen() throws Exception {
        PipedOutputStream producer = new PipedOutputStream();
        System.setIn(new PipedInputStream(producer));
        FutureTask<Integer> status = new FutureTask<>(() -> run("import", "--url=" + node.port()));
        new Thread(status).start();
        producer.write("{\"key\":\"a\",\"value\":\"1\"}\n".getBytes(StandardCharsets.UTF_8));
        producer.flush();
        await().until(() -> stored().containsKey("a"));
        producer.close();
        assertThat(status.get()).as("%s", err).isZero();
    }

    private static String groups(int... sizes) {
        return IntStream.range(0, sizes.length)
                .mapToObj(group ->
                        IntStream.range(0, sizes[group])
                                .mapToObj(i -> "{\"verse\":" + i + "}")
                                .collect(Collectors.joining(",", "\"g" + group + "\":[", "]")))
                .collect(Collectors.joining(",", "{", "}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "--key=verse", "--key-number"})
    void theCommandThatIsAdvisedForAnArrayPerGroupKeepsAllGroups(String flag) throws IOException {
        String file = groups(2, 3, 4, 5);

        assertThat(follow(command(file, flag), file)).contains("--key-names");

        assertThat(stored()).containsOnlyKeys("g0", "g1", "g2", "g3");
        assertThat(stored().get("g3")).contains("{\"verse\":4}");
    }

    @ParameterizedTest
    @CsvSource({"2, --key-names", "20, --array=g0"})
    void theSuggestionThatKeepsAllArraysComesFirst(int firstSize, String typed) throws IOException {
        assertThat(runAnew(command(groups(firstSize, 3, 4)))).isEqualTo(2);

        assertThat(err.toString().split(" To ", 3)[1]).contains("--key-names");
        assertThat(err.toString()).contains("type: import " + typed);
    }
}
