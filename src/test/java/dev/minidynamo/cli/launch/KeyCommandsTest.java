package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
                        "9 keys with the prefix \"shop\": shop/ (2 keys), shopping/ (1 key), shops,"
                                + " shopt, shopu, shopv, and 2 more.");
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
    @ValueSource(strings = {"user/", "keys.zip", "keys.tar.gz"})
    void anExportRefusesANameThatWouldMislead(String name) {
        assertThat(atNode("export", folder + "/" + name)).isEqualTo(2);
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
