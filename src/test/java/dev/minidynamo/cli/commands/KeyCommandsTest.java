package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.protocol.Reply;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The commands for keys do what their words say. They run against one node. */
@Tag("slow")
class KeyCommandsTest extends CommandLineFixture {

    private static final String LINE = "{\"key\":\"a\",\"value\":\"1\"}\n";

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

    private static void store(String... encodedKeys) throws IOException {
        for (String key : encodedKeys) {
            assertThat(
                            RawHttp.send(node.port(), "PUT", "/kv?key=" + key, "", new byte[] {'1'})
                                    .status())
                    .isEqualTo(204);
        }
    }

    private int atNode(String command, String... words) {
        return run(
                Stream.concat(Stream.of(command, "--url=" + node.port()), Stream.of(words))
                        .toArray(String[]::new));
    }

    private String printedBy(String command, String... words) {
        PrintStream usual = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed));
        try {
            assertThat(atNode(command, words)).as("%s", err).isZero();
        } finally {
            System.setOut(usual);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SHOP%5Ctill", "%C3%A9%5Cx41", "a%5Cx1b", "a%1Bb%5C", "%FF%C3%A9"})
    void aKeyGoesFromListToGetAndDelete(String encoded) throws IOException {
        store(encoded);
        String listed = printedBy("list").strip();
        assertThat(printedBy("get", listed)).isEqualTo("1");
        assertThat(atNode("delete", listed)).isZero();
        assertThat(printedBy("list")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete a\\x09b", "put a\\x09b 2", "delete --yes --prefix=a\\x09b"})
    void aCommandDoesNotChangeOneOfTwoKeysThatPrintAlike(String command) throws IOException {
        store("a%09b", "a%5Cx09b");

        assertThat(run((command + " --url=" + node.port()).split(" "))).isEqualTo(2);

        assertThat(err.toString())
                .contains("nothing was changed", "--encoded", "a%09b", "a%5Cx09b");
        assertThat(printedBy("get", "--encoded", "a%09b")).isEqualTo("1");
        assertThat(printedBy("get", "--encoded", "a%5Cx09b")).isEqualTo("1");
    }

    @Test
    void putDoesNotCreateASecondKeyThatPrintsLikeAStoredOne() throws IOException {
        store("a%09b");

        assertThat(atNode("put", "a\\x09b", "2")).isEqualTo(2);
        assertThat(atNode("put", "c\\x09d", "2")).isZero();

        assertThat(printedBy("list").lines()).hasSize(2);
        assertThat(printedBy("get", "--encoded", "c%5Cx09d")).isEqualTo("2");
        assertThat(atNode("get", "--explain", "a\\x09b")).isZero();
    }

    @Test
    void anEncodedKeyHasOneMeaning() throws IOException {
        store("a%09b", "a%5Cx09b", "%C3%A9%2B%FF");

        assertThat(atNode("put", "--encoded", "a%5Cx09b", "2")).isZero();
        assertThat(atNode("delete", "--encoded", "a%09b")).isZero();
        assertThat(atNode("delete", "--encoded", "--yes", "--prefix=é+%FF")).isZero();
        assertThat(atNode("get", "--encoded", "100%")).isEqualTo(2);

        assertThat(printedBy("list").lines()).hasSize(1);
        assertThat(printedBy("get", "a\\x09b")).isEqualTo("2");
    }

    @Test
    void theJsonOfACommandRepeatsItsWarnings() throws IOException {
        String file = "" + Files.writeString(folder.resolve("keys.jsonl"), LINE);

        assertThat(warningsOf("import", file)).isEmpty();
        assertThat(warningsOf("import", "--only=b/", file)).contains("no key begins with");
        assertThat(warningsOf("import", "--only=b/", "--dry-run", file))
                .contains("no key begins with");
        assertThat(warningsOf("export", "" + folder.resolve("keys.zip")))
                .contains("despite its name");
    }

    private String warningsOf(String command, String... words) {
        out.getBuffer().setLength(0);
        assertThat(
                        atNode(
                                command,
                                Stream.concat(Stream.of("--json"), Stream.of(words))
                                        .toArray(String[]::new)))
                .isZero();
        return JsonMapper.shared().readTree(out.toString()).path("warnings").path(0).asString("");
    }

    @Test
    void aListHasBoundsADirectionAndALimit() throws IOException {
        store("diary/1", "diary/2", "diary/3", "diary/4", "diary/5", "e");
        String[] range = {"--prefix=diary/", "--start=diary/2", "--end=diary/5", "--limit=2"};

        assertThat(printedBy("list", range).lines()).containsExactly("diary/2", "diary/3");
        assertThat(printedBy("list", range[0], range[1], range[2], "--reverse").lines())
                .containsExactly("diary/4", "diary/3", "diary/2");
        assertThat(printedBy("list", "--start=diary/5", "--end=").lines())
                .containsExactly("diary/5", "e");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%09", "%FF", "%5Cx09", "%5C"})
    void aListGoesOnFromAKeyAsItWasPrinted(String encoded) throws IOException {
        String beginning = "%C3%A9/a" + encoded;
        store(beginning + "1", beginning + "2", beginning + "3", "%C3%A9/b");
        List<String> keys = printedBy("list").lines().toList();
        String second = keys.get(1);

        assertThat(printedBy("list", "--prefix=é/", "--start=" + second).lines())
                .containsExactlyElementsOf(keys.subList(1, 4));
        assertThat(printedBy("list", "--end=" + second).lines()).containsExactly(keys.getFirst());
        String prefix = "--prefix=" + second.substring(0, second.length() - 1);
        assertThat(printedBy("list", prefix, "--start=" + second).lines())
                .containsExactlyElementsOf(keys.subList(1, 3));
    }

    @Test
    void aLongerKeyWithABackslashDoesNotChangeTheMeaningOfABound() throws IOException {
        store("a%091", "a%092", "a%5Cx092z");

        assertThat(printedBy("list", "--start=a\\x092", "--limit=1").lines())
                .containsExactly("a\\x092");
    }

    @Test
    void equalBoundsGiveAnEmptyListAndTheReason() throws IOException {
        store("a");

        assertThat(printedBy("list", "--start=a", "--end=a")).isEmpty();
        assertThat(err.toString()).contains("--end is excluded");
    }

    @Test
    void aLimitHoldsAcrossPages() throws IOException {
        String lines =
                IntStream.range(1000, 2200)
                        .mapToObj(i -> LINE.replace("\"a\"", "\"" + i + "\""))
                        .collect(Collectors.joining());
        assertThat(atNode("import", Files.writeString(folder.resolve("many"), lines).toString()))
                .isZero();

        assertThat(printedBy("list", "--limit=1001", "--reverse").lines())
                .hasSize(1001)
                .startsWith("2199")
                .endsWith("1199");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --reverse --start=b --end=a | Swap them
                    --prefix=diary/ --start=2026 | --start is a whole key, so it must begin with the prefix, as in "diary/2026"
                    --prefix=diary/ --end=2026 | --end is a whole key
                    --prefix=diary/ --start=diary | so you can omit --start
                    --prefix=diary/ --end=diary0 | so you can omit --end
                    --prefix=diary/ --start=a\\x09 | as in "diary/a\\x09"
                    --start=a0 --end=a\\x09 | Swap them
                    --limit=0 | it must be 1 or more
                    """)
    void aMistakenRangeIsExplained(String words, String advice) {
        assertThat(atNode("list", words.split(" "))).isEqualTo(2);
        assertThat(err.toString()).contains(advice);
    }

    @Test
    void theQuestionOfADeletionShowsWhatItHasFound() throws IOException {
        store(
                "shop/1",
                "shop/2",
                "shopping/1",
                "shops",
                "shopt",
                "shopu",
                "shopv",
                "shopw",
                "shopx/1");
        assertThat(atNode("delete", "--prefix=shop")).isEqualTo(2);
        assertThat(err.toString())
                .contains(
                        "9 keys with the prefix \"shop\" from the cluster at http://localhost:",
                        ": shop/ (2 keys), shopping/ (1 key), shops, shopt, shopu, shopv, and 2"
                                + " more.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "export", "import", "get"})
    void withJsonAnErrorIsJsonToo(String command) throws IOException {
        Path file = Files.writeString(folder.resolve("a"), LINE);
        List<String> words = new ArrayList<>(List.of(command, "--json", "--url=127.0.0.1:1"));
        words.addAll(command.equals("list") ? List.of() : List.of(file.toString()));
        assertThat(run(words.toArray(String[]::new))).isEqualTo(3);
        assertThat(JsonMapper.shared().readTree(out.toString()).at("/problem/detail").asString())
                .contains("no node answered");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", "--key=key"})
    void aPipeIsStoredAndAFailureIsReportedWhileItIsOpen(String word) throws Exception {
        try (PipedOutputStream producer = new PipedOutputStream()) {
            System.setIn(new PipedInputStream(producer));
            FutureTask<Integer> command = new FutureTask<>(() -> atNode("import", word));
            new Thread(command).start();
            producer.write(
                    (LINE + LINE.replace("\"a\"", "\"b\"")).getBytes(StandardCharsets.UTF_8));
            producer.flush();
            await().atMost(Duration.ofMinutes(1)).until(() -> node.replica.cells.size() == 2);

            node.replica.override = _ -> new Reply.Refused(Reply.Reason.DISK_FULL, "planted");
            producer.write(LINE.getBytes(StandardCharsets.UTF_8));
            producer.flush();
            assertThat(command.get(1, TimeUnit.MINUTES)).isEqualTo(1);
            assertThat(err.toString()).contains("stopped at line 3", "507");
        } finally {
            node.replica.override = _ -> null;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 500_000})
    void aTableFromAPipeIsCheckedAndThenStoredWhateverItsSize(int bytes) {
        String cell = "x".repeat(bytes);
        String table =
                "id,text\na,b\n"
                        + IntStream.rangeClosed(1, 18)
                                .mapToObj(id -> id + "," + cell + "\n")
                                .collect(Collectors.joining());
        System.setIn(new ByteArrayInputStream(table.getBytes(StandardCharsets.UTF_8)));
        assertThat(atNode("import", "--key=id")).as("%s", err).isZero();
        // With the larger table, the memory for the pipe becomes full within row 17, and the rest
        // goes to a temporary file.
        for (String id : List.of("1", "17", "18")) {
            assertThat(printedBy("get", id)).isEqualTo("{\"id\":\"%s\",\"text\":\"%s\"}", id, cell);
        }
    }

    @Test
    void onlyALongPipeThatIsCheckedFirstNeedsATemporaryFolder() {
        String cell = "x".repeat(500_000);
        String records = "{\"id\":0}\n" + ("{\"id\":1,\"text\":\"" + cell + "\"}\n").repeat(18);
        String table = "id,text\na,b\n" + ("1," + cell + "\n").repeat(18);
        String usual = System.setProperty("java.io.tmpdir", folder + "/absent");
        try {
            System.setIn(new ByteArrayInputStream(records.getBytes(StandardCharsets.UTF_8)));
            assertThat(atNode("import", "--key=id")).as("%s", err).isZero();
            System.setIn(new ByteArrayInputStream(table.getBytes(StandardCharsets.UTF_8)));
            assertThat(atNode("import", "--key=id")).isEqualTo(1);
            assertThat(err.toString()).contains("cannot be kept in the temporary folder");
        } finally {
            System.setProperty("java.io.tmpdir", usual);
        }
    }

    @Test
    void aWriteWithoutAnAnswerIsIndeterminate() throws IOException {
        try (KeyValueStub proxy = new KeyValueStub(n -> n == 1 ? 0 : 504)) {
            proxy.answerWith("<html>");
            assertThat(run("put", "--json", "--url=" + proxy.uri(), "a", "1")).isEqualTo(3);
        }
        assertThat(JsonMapper.shared().readTree(out.toString()).at("/problem/outcome").asString())
                .isEqualTo("indeterminate");
    }

    @Test
    void anExportIsGzippedIfItsNameSaysSo() throws IOException {
        store("a");
        Path file = folder.resolve("n".repeat(240) + ".jsonl.gz");
        assertThat(atNode("export", file.toString())).as("%s", err).isZero();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            assertThat(in).hasContent(LINE);
        }
    }

    @ParameterizedTest
    @CsvSource({"keys.tar, plain", "keys.zip, plain", "keys.tar.gz, gzipped"})
    void anExportWithTheNameOfAnArchiveSaysWhatItIs(String name, String kind) throws IOException {
        store("a");
        assertThat(atNode("export", folder + "/" + name)).isZero();
        assertThat(err.toString()).contains(name + " is " + kind + " text with lines of JSON");
        forget();
        assertThat(atNode("import", folder + "/" + name)).isZero();
        assertThat(printedBy("get", "a")).isEqualTo("1");
    }

    @Test
    void anExportRefusesTheNameOfAFolder() {
        assertThat(atNode("export", folder + "/user/")).isEqualTo(2);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void anExportFollowsALinkToAFileThatIsNotThereYet() throws IOException {
        store("a");
        Path link = Files.createSymbolicLink(folder.resolve("latest"), Path.of("monday"));
        assertThat(atNode("export", link.toString())).isZero();
        assertThat(link).isSymbolicLink();
        assertThat(folder.resolve("monday")).hasContent(LINE);
    }

    @Test
    void aBatchAtAnotherPathIsToldTheRightOne() throws IOException {
        RawHttp.Answer answer =
                RawHttp.send(
                        node.port(), "POST", "/kv/", "", LINE.getBytes(StandardCharsets.UTF_8));
        assertThat(answer.status()).isEqualTo(405);
        assertThat(answer.text()).contains("a batch, whose path is /kv, without a slash");
    }
}
