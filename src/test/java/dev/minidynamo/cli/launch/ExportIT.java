package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Keys go from one cluster into another by {@code export} and {@code import}. */
class ExportIT extends CommandLineFixture {

    private static RealCluster from;
    private static RealCluster to;

    @BeforeAll
    static void start() {
        from = RealCluster.of(1).start();
        to = RealCluster.of(1).start();
    }

    @AfterAll
    static void end() {
        from.close();
        to.close();
    }

    private String exported(RealCluster cluster, String prefix) {
        PrintStream before = System.out;
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        System.setOut(new PrintStream(lines, false, StandardCharsets.UTF_8));
        try {
            assertThat(run("export", url(cluster), "--prefix=" + prefix))
                    .as(err.toString())
                    .isZero();
        } finally {
            System.setOut(before);
        }
        return lines.toString(StandardCharsets.UTF_8);
    }

    private int take(RealCluster cluster, String lines) throws IOException {
        String file = Files.writeString(folder.resolve("lines"), lines).toString();
        return run("import", url(cluster), file);
    }

    private static String url(RealCluster cluster) {
        return "--url=" + cluster.url("n1");
    }

    @Test
    void exportAndImportKeepEveryByte() throws IOException {
        String lines =
                """
                {"key":"all/","value":""}
                {"key":"all/\\u0000\\n\\"../é😀+&","value":"é\\u0000\\n😀","contentType":"text/plain;charset=utf-8"}
                {"keyEncoded":"all%2F%FE%00","valueBase64":"//4A"}
                """;
        assertThat(take(from, lines)).as(err.toString()).isZero();
        String escaped = lines.replace("é", "\\u00E9").replace("😀", "\\uD83D\\uDE00");
        assertThat(exported(from, "all/")).isEqualTo(escaped);
        assertThat(take(to, exported(from, "all/"))).isZero();
        assertThat(exported(to, "all/")).isEqualTo(escaped);
    }

    /** On Windows what a program prints is read in an old encoding and saved in another one. */
    @Test
    void anExportSurvivesWindowsPowerShell() throws IOException {
        assertThat(take(from, "{\"key\":\"café\",\"value\":\"Zoë\"}\n")).isZero();
        byte[] printed = exported(from, "caf").getBytes(StandardCharsets.UTF_8);
        String decoded = new String(printed, Charset.forName("IBM850"));
        Path saved = Files.writeString(folder.resolve("saved"), decoded, StandardCharsets.UTF_16);

        assertThat(run("import", url(to), saved.toString())).isZero();

        assertThat(to.get("n1", "caf%C3%A9")).isEqualTo("Zoë");
    }

    @Test
    void anImportRestoresSiblingsThatWereReplacedAfterTheExport() throws IOException {
        String milk = "{\"key\":\"cart/eve\",\"value\":\"milk\"}\n";
        String url = from.url("n1") + "/kv/cart/eve";
        assertThat(take(from, milk)).isZero();
        String context =
                from.send("GET", url, null).headers().firstValue("Dynamo-Context").orElseThrow();
        from.send("PUT", url, "oat milk", "Dynamo-Context", context);

        assertThat(take(from, milk)).isZero();

        assertThat(exported(from, "cart/eve")).isEqualTo(milk);
    }

    @Test
    void repeatedImportsKeepTheSameSiblings() throws IOException {
        String line =
                """
                {"key":"cart/ann","values":[{"value":"milk"},{"value":"bread","contentType":"a/b"}]}
                """;
        assertThat(take(from, line)).isZero();
        assertThat(take(from, line)).isZero();
        assertThat(exported(from, "cart/ann")).isEqualTo(line);
    }

    @Test
    void aClusterThatKeepsTheLastOfSeveralValuesSaysSo() throws IOException {
        String two =
                "{\"key\":\"a\",\"value\":\"1\"}\n"
                        + "{\"key\":\"b\",\"values\":[{\"value\":\"1\"},{\"value\":\"2\"}]}";
        assertThat(take(to, two)).isEqualTo(2);
        assertThat(err.toString()).startsWith("mini-dynamo: stopped at line 2: this cluster keeps");
    }

    @Test
    void anImportedValueKeepsItsExpiryTime() throws IOException {
        from.send("PUT", from.url("n1") + "/kv?key=brief/1&ttl=1000", "x");
        String line = exported(from, "brief/");
        long expires = JsonMapper.shared().readTree(line).path("expiresAtMillis").asLong();
        assertThat(take(to, line + "{\"key\":\"brief/2\",\"value\":\"y\",\"expiresAtMillis\":1}"))
                .isZero();
        assertThat(out.toString()).contains("keys stored: 1, skipped: 1.");
        assertThat(
                        JsonMapper.shared()
                                .readTree(exported(to, "brief/"))
                                .path("expiresAtMillis")
                                .asLong())
                .isCloseTo(expires, within(5_000L));
    }

    @Test
    void manyKeysComeInTheirOrderAndThoseThatAreThereCanBeLeftAlone() throws IOException {
        String lines =
                IntStream.range(1000, 3500)
                        .mapToObj("{\"key\":\"many/%1$d\",\"value\":\"%1$d\"}\n"::formatted)
                        .collect(Collectors.joining());
        assertThat(take(from, lines)).isZero();
        assertThat(exported(from, "many/")).isEqualTo(lines);
        from.put("n1", "many/1000", "newer");
        String file = folder.resolve("lines").toString();
        assertThat(run("import", url(from), "--missing", file)).isZero();
        assertThat(out.toString())
                .endsWith("keys stored: 0, skipped: 2500." + System.lineSeparator());
        assertThat(from.get("n1", "many/1000")).isEqualTo("newer");
    }
}
