package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.ThreadOutput;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import tools.jackson.databind.json.JsonMapper;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Keys go from one cluster into another by {@code export} and {@code import}. */
class ExportIT extends CommandLineFixture {

    private static RealCluster from;
    private static RealCluster to;

    @BeforeAll
    static void start() {
        from = RealCluster.hosted(1).start();
        to = RealCluster.hosted(1).start();
    }

    @AfterAll
    static void end() {
        from.close();
        to.close();
    }

    private String exported(RealCluster cluster, String prefix) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        ThreadOutput.redirect(lines);
        try {
            assertThat(run("export", url(cluster), "--prefix=" + prefix))
                    .as(err.toString())
                    .isZero();
        } finally {
            ThreadOutput.redirect(null);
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
        assertThat(err.toString())
                .startsWith("mini-dynamo: stopped at line 2: this cluster would keep only one");
        assertThat(to.send("GET", to.url("n1") + "/kv/b", null).statusCode()).isEqualTo(404);
    }

    @Test
    void anImportedValueKeepsItsExpiryTime() throws IOException {
        from.send("PUT", from.url("n1") + "/kv?key=brief/1&ttl=1000", "x");
        String line = exported(from, "brief/");
        long expires = JsonMapper.shared().readTree(line).path("expiresAtMillis").asLong();
        assertThat(
                        take(
                                to,
                                line
                                        + "{\"key\":\"brief/2\",\"value\":\"y\",\"expiresAtMillis\":1500000000000}"))
                .isZero();
        assertThat(out.toString()).contains("keys stored: 1, skipped: 1.");
        assertThat(
                        JsonMapper.shared()
                                .readTree(exported(to, "brief/"))
                                .path("expiresAtMillis")
                                .asLong())
                .isEqualTo(expires);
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

    private static String crates(String prefix, int count, int valueBytes) {
        String line =
                "{\"key\":\"" + prefix + "%05d\",\"value\":\"" + "x".repeat(valueBytes) + "\"}\n";
        return IntStream.range(0, count).mapToObj(line::formatted).collect(Collectors.joining());
    }

    /** Starts the command in a process with the heap of the image. */
    private Process command(String... arguments) throws IOException {
        List<String> line = new ArrayList<>(List.of(RealProcess.java()));
        line.addAll(ClusterPlan.JVM_FLAGS);
        line.add("-Xmx96m");
        line.addAll(RealProcess.unpacked());
        line.addAll(List.of(arguments));
        Process process =
                new ProcessBuilder(line).redirectError(folder.resolve("errors").toFile()).start();
        process.getOutputStream().close();
        return process;
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no signals")
    void anExportThatIsEndedBySignalDoesNotLookComplete() throws Exception {
        WireMockServer node =
                new WireMockServer(
                        WireMockConfiguration.options().bindAddress("127.0.0.1").dynamicPort());
        node.start();
        try {
            String entry = "{\"keyEncoded\":\"a\",\"value\":\"%s\"}".formatted("x".repeat(100_000));
            node.stubFor(
                    WireMock.get(WireMock.anyUrl())
                            .willReturn(
                                    WireMock.okJson(
                                            "{\"keys\":[" + entry + "],\"cursor\":\"YQ\"}")));
            Process endless = command("export", "--url=" + node.port());
            try (BufferedReader lines = endless.inputReader()) {
                assertThat(lines.readLine()).startsWith("{");
                endless.toHandle().destroy();
                List<String> rest = lines.lines().toList();
                assertThat(rest.getLast()).startsWith("INCOMPLETE");
                assertThat(rest.subList(0, rest.size() - 1)).allMatch(line -> line.endsWith("}"));
            }
        } finally {
            node.stop();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pipes are not recognised")
    void aReaderThatClosesItsPipeGetsNoMessage() throws Exception {
        assertThat(take(from, crates("crate/", 3_000, 200))).isZero();
        Process head = command("export", url(from), "--prefix=crate/");
        try (BufferedReader lines = head.inputReader()) {
            assertThat(lines.readLine()).contains("crate/00000");
        }
        assertThat(head.waitFor()).isEqualTo(1);
        assertThat(folder.resolve("errors")).isEmptyFile();
    }

    @Test
    void aFileGetsItsNameOnlyWhenTheExportIsComplete() throws IOException {
        assertThat(take(from, crates("file/", 2, 1))).isZero();
        Path backups = Files.createDirectory(folder.resolve("backups"));
        Path file = Files.writeString(backups.resolve("keys.jsonl"), "yesterday");
        assertThat(run("export", "--url=127.0.0.1:1", file.toString())).isEqualTo(3);
        assertThat(file).hasContent("yesterday");
        assertThat(run("export", url(from), "--prefix=file/", file.toString())).isZero();
        assertThat(file).hasContent(crates("file/", 2, 1));
        assertThat(backups.toFile().list()).containsExactly("keys.jsonl");
        assertThat(run("export", url(from), backups.resolve("no/keys.jsonl").toString()))
                .isEqualTo(1);
        assertThat(err.toString()).contains("its folder does not exist");
    }

    @Test
    void keysAreListedAndDeletedByTheirPrefix() throws Exception {
        String escape = "{\"key\":\"cart/old/\\u001b\",\"value\":\"1\"}\n";
        assertThat(take(to, escape + crates("cart/old/", 1, 1) + crates("cart/older", 1, 1)))
                .isZero();
        assertThat(command("list", url(to), "--prefix=cart/old/").inputReader().lines())
                .containsExactly("cart/old/\\x1b", "cart/old/00000");
        assertThat(run("delete", url(to), "--prefix=cart/old/")).isEqualTo(2);
        assertThat(run("delete", url(to), "--prefix=", "--yes")).isEqualTo(2);
        assertThat(err.toString())
                .contains("would delete 2 keys", "add --yes", "use --all")
                .contains("from the cluster at " + url(to).replace("--url=", "") + ":");
        assertThat(run("delete", url(to), "--prefix=cart/old/", "--yes")).isZero();
        assertThat(out.toString()).contains("keys deleted: 2.");
        assertThat(exported(to, "cart/old")).isEqualTo(crates("cart/older", 1, 1));
    }

    @Test
    void theLargestValuesPassThroughTheHeapOfTheImage() throws Exception {
        try (RealCluster cluster =
                RealCluster.of(1)
                        .jvmFlags("-Xmx256m")
                        .flags("--dynamo.max-value-bytes=" + KeyLimits.MAX_VALUE_BYTES)
                        .start()) {
            Path file = folder.resolve("large.jsonl");
            try (Writer lines = Files.newBufferedWriter(file)) {
                lines.write(crates("a", 80, 1 << 20));
                for (String character : List.of("\\u0000", "x", "x")) {
                    lines.write(
                            crates("b" + Files.size(file), 1, 1)
                                    .replace("x", character.repeat(KeyLimits.MAX_VALUE_BYTES)));
                    lines.flush();
                }
            }
            Path copy = folder.resolve("copy.jsonl");
            assertThat(command("import", url(cluster), file.toString()).waitFor())
                    .as(Files.readString(folder.resolve("errors")))
                    .isZero();
            assertThat(command("export", url(cluster), copy.toString()).waitFor())
                    .as(Files.readString(folder.resolve("errors")))
                    .isZero();
            assertThat(Files.size(copy)).isEqualTo(Files.size(file));
        }
    }
}
