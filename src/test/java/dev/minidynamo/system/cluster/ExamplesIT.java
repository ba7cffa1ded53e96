package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs what the documentation shows against a real cluster. */
class ExamplesIT {

    private static final Pattern EXPECTED = Pattern.compile("### .*: (\\d{3})");
    private static final Pattern REQUEST = Pattern.compile("(GET|HEAD|PUT|DELETE|POST) (\\S+)");
    private static final List<String> OUTPUT =
            List.of(
                    "put 204, ",
                    "get 200, hello",
                    "delete 204",
                    "get 404",
                    "cart bread, milk",
                    "many one, two");

    /** A client that does not encode them writes or reads another key. */
    private static final List<String> KEYS =
            List.of("plain", "a#b", "a?b=c&d", "a/b c+d", "100%", "a//b;c");

    /** A proxy that does not answer; the clients have to ask the node itself. */
    private static final Map<String, String> PROXY = Map.of("http_proxy", "http://127.0.0.1:1");

    /** A command and its output, in which "…" stands for any text. */
    private static final Pattern PRINTS = Pattern.compile("(.*) # prints: (.*)");

    private static RealCluster cluster;

    @BeforeAll
    static void start() {
        cluster = RealCluster.of(3).start();
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @Test
    @Tag("thorough")
    void theClientInJavaRuns() throws Exception {
        shows(RealProcess.java(), "-XX:TieredStopAtLevel=1", "examples/Example.java");
    }

    @Test
    void theClientInPythonRuns() throws Exception {
        shows(ExternalProgram.PYTHON.require().toString(), "examples/example.py");
    }

    @Test
    void theClientInJavaScriptRuns() throws Exception {
        shows(ExternalProgram.NODE.require().toString(), "examples/example.mjs");
    }

    @Test
    void theRequestsOfTheHttpFileGetTheStatusThatItNames() throws IOException {
        int requests = 0;
        for (String block : Files.readString(Path.of("docs/api.http")).split("(?m)^(?=### )")) {
            Matcher expected = EXPECTED.matcher(block);
            Matcher request = REQUEST.matcher(block);
            if (expected.find() && request.find()) {
                requests++;
                String url =
                        request.group(2)
                                .replace("{{node}}", cluster.url("n1"))
                                .replace("{{other}}", cluster.url("n2"));
                String body = block.contains("\n\n") ? block.split("\n\n", 2)[1].strip() : "";
                HttpResponse<String> answer =
                        cluster.send(request.group(1), url, body.isEmpty() ? null : body);
                assertThat(answer.statusCode())
                        .as(block)
                        .isEqualTo(Integer.parseInt(expected.group(1)));
            }
        }
        assertThat(requests).isGreaterThan(10);
    }

    @Test
    void theCurlCommandsOfTheCookbookPrintWhatItSays() throws Exception {
        ExternalProgram.SHELL.require();
        ExternalProgram.CURL.require();
        Matcher block =
                Pattern.compile("(?s)```sh cookbook\n(.*?)```")
                        .matcher(
                                Files.readString(Path.of("docs/api.md"))
                                        + Files.readString(Path.of("docs/security.md")));
        int blocks = 0;
        while (block.find()) {
            blocks++;
            String script =
                    block.group(1)
                            .replace("http://localhost:9001", cluster.url("n1"))
                            .replace("http://localhost:9002", cluster.url("n2"));
            String marked = PRINTS.matcher(script).replaceAll("printf '<<'; $1; printf '>>'");
            String output =
                    run(
                            List.of(
                                    "/bin/sh",
                                    "-ec",
                                    marked.replace("curl ", "curl -sS --fail-with-body ")),
                            Map.of());
            Matcher printed = Pattern.compile("(?s)<<(.*?)>>").matcher(output);
            assertThat(PRINTS.matcher(script).results())
                    .isNotEmpty()
                    .allSatisfy(command -> {
                        assertThat(printed.find()).as(output).isTrue();
                        assertThat(printed.group(1))
                                .as(command.group(1))
                                .matches(
                                        "(?s)"
                                                + Pattern.quote(command.group(2))
                                                        .replace("…", "\\E.*\\Q"));
                    });
        }
        assertThat(blocks).isPositive();
    }

    private static void shows(String... command) throws Exception {
        for (String key : KEYS) {
            String url = cluster.url("n1").replace("127.0.0.1", "localhost");
            List<String> words = Stream.concat(Stream.of(command), Stream.of(url, key)).toList();
            List<String> lines = run(words, PROXY).lines().toList();
            assertThat(lines).as(key).hasSize(OUTPUT.size());
            for (int i = 0; i < OUTPUT.size(); i++) {
                assertThat(lines.get(i)).startsWith(OUTPUT.get(i));
            }
            assertThat(cluster.send("GET", whereabouts(key), null).body())
                    .as("the tombstone of " + key)
                    .contains("tombstone");
        }
    }

    private static String whereabouts(String key) {
        return cluster.url("n1")
                + "/debug/explain/"
                + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String run(List<String> command, Map<String, String> variables)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(variables);
        return RealProcess.run(builder, Duration.ofMinutes(2));
    }
}
