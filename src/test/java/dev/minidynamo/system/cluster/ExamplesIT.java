package dev.minidynamo.system.cluster;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.ManualCommands.Step;
import dev.minidynamo.system.support.ManualShell;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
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
import java.util.stream.Collectors;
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

    /**
     * Keys with characters that must be encoded in a URL. A client that does not encode them writes
     * or reads a different key.
     */
    private static final List<String> KEYS =
            List.of("plain", "a#b", "a?b=c&d", "a/b c+d", "100%", "a//b;c");

    /**
     * Configures a proxy that does not answer, to check that the clients bypass it and ask the node
     * directly.
     */
    private static final Map<String, String> PROXY = Map.of("http_proxy", "http://127.0.0.1:1");

    /**
     * A script that gives the shop's requests a long timeout. On a busy machine, a request could
     * otherwise time out, and its shopper would switch to a node on the other side of the split.
     */
    private static final String PATIENT_FETCH =
            """
            const send = window.fetch;
            window.fetch = (url, options) => window.offline ? Promise.reject(new TypeError())
                : send(url.includes('timeout') ? url : url + '&timeout=30000', { ...options, signal: null });
            """;

    private static final String IMPORT = "import { Client } from \"./client.mjs\";";

    /** Uses the functions of the recipes in parallel, also on a prefix that keeps no siblings. */
    private static final String PARALLEL_RECIPES =
            """
            const forty = (call) => Promise.allSettled(Array.from({ length: 40 }, (_, i) => call(i)));
            await forty((i) => client.updateCart("cart/parallel", union, [i]));
            console.log("kept " + (await client.readCart("cart/parallel", union)).length); // prints: kept 40
            const refused = (await forty((i) => client.updateCart("plain/parallel", union, [i])))
                .filter(({ reason }) => reason?.message.includes("siblings"));
            console.log("refused " + refused.length); // prints: refused 40
            const puts = (await forty((i) => client.put("plain/put", "v" + i))).filter(({ reason }) => !reason);
            console.log("put " + puts.length); // prints: put 40
            """;

    /**
     * A script that runs the chat recipe. The chat must keep up with a burst of messages that fills
     * ten pages, and then receive one more message despite a lost connection and a 503.
     */
    private static final String LONG_CHAT =
            """
            async function say(first, count) {
              const line = (_, i) => JSON.stringify({ key: `chat/${20000 + first + i}`, value: `message ${first + i}` });
              const body = Array.from({ length: count }, line).join("");
              for (let stored = false; !stored; ) {
                const response = await fetch(`${store}?timeout=30000`, { method: "POST", body });
                await response.text(); // an unread body can keep Node from ending
                stored = response.ok;
              }
            }
            const states = follow(`${store}?prefix=chat/&reverse=true&values=true`);
            await states.next();
            await say(1, 1000);
            await addMessages((await states.next()).value);
            console.log("messages " + messages.size); // prints: messages 1001
            await say(1001, 1);
            const realFetch = globalThis.fetch;
            const faults = [() => Promise.reject(new TypeError()), async () => new Response("", { status: 503 })];
            globalThis.fetch = (...request) => (faults.shift() ?? realFetch)(...request);
            await addMessages((await states.next()).value);
            console.log(messages.get("chat/21001")); // prints: message 1001
            """;

    /**
     * A script in which clients compete for a name, a counter and a lock. Their writes are
     * disturbed in the four ways in {@code mishaps}, each of which hides whether the write took
     * effect. At the end, the script lets a lock expire.
     */
    private static final String CONTENDED_CONDITIONS =
            """
            const directFetch = globalThis.fetch;
            const eight = (call) => Promise.all(Array.from({ length: 8 }, (_, i) => call(`client-${i}`)));
            const indeterminate = () => Response.json({ outcome: "indeterminate" }, { status: 503 });
            const mishaps = {
              lost: async (write) => { await write(); throw new TypeError(); },
              stored: async (write) => { await write(); return indeterminate(); },
              notStored: async () => indeterminate(),
              repeated: async (write) => { await write(); return write(); },
            };
            // Each different write meets the mishap of its key once.
            const disturbed = new Set();
            globalThis.fetch = (url, options) => {
              const request = url + JSON.stringify(options);
              const mishap = mishaps[new URL(url).searchParams.get("key").split("/")[1]];
              if (!mishap || !options.method || disturbed.has(request)) return directFetch(url, options);
              disturbed.add(request);
              return mishap(async () => {
                const response = await directFetch(url, options);
                return new Response((await response.text()) || null, response);
              });
            };
            const { deepEqual, ok } = await import("node:assert/strict");
            await Promise.all(["none", ...Object.keys(mishaps)].map(async (mishap) => {
              const owners = await eight(async (user) => (await claim(mishap, user)) && user);
              deepEqual(owners.filter(Boolean), [(await readTagged(`name/${mishap}`)).value]);

              const counted = await eight((client) => increment(`count/${mishap}`, client, "first"));
              deepEqual([...counted].sort(), [1, 2, 3, 4, 5, 6, 7, 8]);
              deepEqual(await increment(`count/${mishap}`, "client-0", "first"), counted[0]);
              deepEqual(await increment(`count/${mishap}`, "client-0", "second"), 9);

              const locks = (await eight(() => acquire(`lock/${mishap}`, 600))).filter(Boolean);
              deepEqual(locks.length, 1);
              ok(await locks[0].renew());
              await locks[0].release();
              ok((await acquire(`lock/${mishap}`, 600)).token > locks[0].token);
            }));
            globalThis.fetch = directFetch;

            let expired, successor;
            while (!expired) expired = await acquire("lock/short", 1);
            while (!successor) successor = await acquire("lock/short", 600);
            await expired.release();
            deepEqual([await expired.renew(), await successor.renew()], [false, true]);
            ok(successor.token > expired.token);
            console.log("conditions hold"); // prints: conditions hold
            """;

    /**
     * Code that checks that the cart recipe merges a sibling which is returned in Base64, and does
     * not mistake an error for an empty cart.
     */
    private static final String UNUSUAL_CARTS =
            """
            String odd = "tea" + (char) 0x7f;
            carts.write("odd", new Cart(Set.of(odd)), "");
            carts.write("odd", new Cart(Set.of("jam")), "");
            System.out.println("odd " + carts.read("odd").cart().items().equals(Set.of(odd, "jam"))); // prints: odd true
            try {
                System.out.println(store.get().uri("/kv/cart/odd").retrieve().body(Cart.class));
            } catch (org.springframework.web.client.UnknownContentTypeException siblings) {
                System.out.println("not bound " + siblings.getStatusCode().value()); // prints: not bound 300
            }
            try {
                carts.read("x".repeat(2000));
            } catch (RestClientResponseException refusal) {
                System.out.println("refused " + refusal.getStatusCode().value()); // prints: refused 414
            }
            """;

    private static HttpServer shop;
    private static RealCluster cluster;

    @BeforeAll
    static void start() {
        // This is the server of the command jwebserver.
        shop =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress("127.0.0.1", 0),
                        Path.of("examples/shop").toAbsolutePath(),
                        SimpleFileServer.OutputLevel.NONE);
        shop.start();
        cluster = RealCluster.hosted(3).flags("--origins=" + shopUrl()).start();
    }

    @AfterEach
    void restartKilledNode() {
        if (!cluster.alive("n1")) {
            cluster.restart("n1");
        }
    }

    @AfterAll
    static void end() {
        shop.stop(0);
        cluster.close();
    }

    @Test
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

    @RepeatedTest(2)
    void theCurlCommandsOfTheCookbookPrintWhatItSays() throws Exception {
        List<Step> steps = cookbook();
        String separator = "end-of-output";

        String output =
                ManualShell.of(cluster)
                        .withFile("LICENSE")
                        .paste(
                                steps.stream()
                                        .map(step -> step.command() + "\necho " + separator)
                                        .collect(Collectors.joining("\n")));

        String[] printed = output.split(separator);
        for (int i = 0; i < steps.size(); i++) {
            ManualCommands.assertPrinted(steps.get(i), printed[i]);
        }
    }

    private static List<Step> cookbook() throws IOException {
        List<Step> steps =
                Pattern.compile("(?s)```console cookbook\n(.*?)```")
                        .matcher(
                                Files.readString(Path.of("docs/api.md"))
                                        + Files.readString(Path.of("docs/security.md")))
                        .results()
                        .flatMap(block -> ManualCommands.steps(block.group(1)).stream())
                        .toList();
        assertThat(steps).hasSizeGreaterThan(20);
        return steps;
    }

    /**
     * If a read of the cookbook fails, the variable that should hold its result is empty. curl
     * would then omit the header with this variable, and send the write without it.
     */
    @Test
    void theCookbookSendsNoRequestWhoseHeaderHasAnEmptyVariable(@TempDir Path folder)
            throws Exception {
        ManualShell empty = new ManualShell(folder).variable("etag", "").variable("context", "");
        ManualShell set = new ManualShell(folder).variable("etag", "x").variable("context", "x");
        assertThat(cookbook())
                .map(Step::command)
                .filteredOn(line -> line.matches("curl .*-H \"(?!Authorization)[^\"]*\\$.*"))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String script = "curl() { echo SENT; }; (" + line + "\n) 2>/dev/null || true";
                    assertThat(empty.paste(script)).doesNotContain("SENT");
                    assertThat(set.paste(script)).contains("SENT");
                });
    }

    @Test
    void theScriptForTheCommandLineCountsAndKeepsTypeAndExpiry() throws Exception {
        HttpResponse<String> first = countVisit();
        assertThat(first.body()).isEqualTo("1");
        assertThat(first.headers().firstValue("Dynamo-Expires")).isPresent();

        cluster.send(
                "PUT",
                first.uri().toString(),
                "41",
                "If-Match",
                "*",
                "Content-Type",
                "text/x-count; unit=visits");
        HttpResponse<String> second = countVisit();
        assertThat(second.body()).isEqualTo("42");
        assertThat(second.headers().firstValue("Content-Type"))
                .hasValue("text/x-count; unit=visits");
        assertThat(second.headers().firstValue("Dynamo-Expires")).isEmpty();
    }

    private static HttpResponse<String> countVisit() throws Exception {
        ExternalProgram.JQ.require();
        // The function's first command fails if the key exists.
        ManualShell.of(cluster).withJar().paste("set +e\n" + ManualCommands.block("bash counter"));
        return cluster.send("GET", cluster.url("n2") + "/kv/visits?mode=strict&timeout=9000", null);
    }

    @Test
    void theRecipesInJavaPrintWhatTheySay(@TempDir Path folder) throws Exception {
        String source =
                """
                import org.springframework.http.MediaType;
                import org.springframework.http.client.JdkClientHttpRequestFactory;
                import org.springframework.web.client.*;
                import tools.jackson.databind.json.JsonMapper;
                void main() throws Exception { %s }
                """
                        .formatted(recipes("java") + UNUSUAL_CARTS);
        Path file = Files.writeString(folder.resolve("Recipes.java"), source);
        String libraries = RealProcess.restClientLibraries();
        printsWhatItSays(
                source,
                RealProcess.java(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                libraries,
                file.toString());
    }

    @Test
    void theRecipesInJavaScriptPrintWhatTheySayInTwoRuns(@TempDir Path folder) throws Exception {
        String source =
                IMPORT
                        + "{%1$s}%1$s".formatted(recipes("js").replace(IMPORT, ""))
                        + PARALLEL_RECIPES
                        + CONTENDED_CONDITIONS
                        + LONG_CHAT;
        Files.copy(Path.of("examples/client.mjs"), folder.resolve("client.mjs"));
        Path file = Files.writeString(folder.resolve("recipes.mjs"), source);
        printsWhatItSays(source, ExternalProgram.NODE.require().toString(), file.toString());
    }

    @Test
    void theClientWithFailoverKeepsSessionsAndCartsAndDoesNotPauseInASplit() throws Exception {
        List<String> command =
                List.of(
                        ExternalProgram.NODE.require().toString(),
                        "src/test/resources/examples/client-test.mjs",
                        cluster.url("n1"),
                        cluster.url("n2"),
                        cluster.url("n3"));
        try {
            assertThat(run(command, Map.of())).contains("The client holds.");
        } finally {
            cluster.ids()
                    .forEach(id -> cluster.send("DELETE", cluster.url(id) + "/admin/links", null));
            cluster.awaitSettled();
        }
    }

    @Test
    void theShopLosesNothingInASplitOrWithAKilledNode() {
        String withoutSummary = "{\"added/Milk/Ann-x7\":3,\"removed/Milk/Ann-x7\":1}";
        assertThat(cluster.put("n1", "cart/shop?w=3", withoutSummary)).isEqualTo(204);
        try (Chromium chromium = new Chromium()) {
            String nodes =
                    "/?dashboard=8090&nodes=%d,%d,%d"
                            .formatted(cluster.port("n1"), cluster.port("n2"), cluster.port("n3"));
            Page page =
                    chromium.open(
                            shopUrl() + nodes,
                            new Browser.NewContextOptions(),
                            empty -> empty.addInitScript(PATIENT_FETCH));
            Locator ann = page.locator("#Ann");
            Locator bob = page.locator("#Bob");
            seen(page.locator("#dashboard"))
                    .hasAttribute("href", "http://127.0.0.1:8090/big-screen?key=cart%2Fshop");
            sees(ann, "n1", "3 nodes", 0, "Milk 2");
            press(ann, "−1 Milk", "+1 Cheese", "Like");
            sees(ann, "n1", "3 nodes", 1, "Cheese 1", "Milk 1");
            sees(bob, "n3", "3 nodes", 1, "Cheese 1", "Milk 1");
            cluster.put("n2", "cart/shop", "{}");
            seen(page.locator("#merge")).containsText("Saved through n2 nothing");

            for (String other : List.of("n2", "n3")) {
                cut("n1", other);
                cut(other, "n1");
            }
            seen(page.locator("#split")).containsText("Ann reaches n1. Bob reaches n2 and n3.");
            assertThat(page.locator("#merge").textContent()).isEmpty();
            press(ann, "−1 Milk", "−1 Cheese", "+1 Tea", "Like");
            press(bob, "−1 Cheese", "+1 Cheese", "+1 Tea", "Like", "Like");
            sees(ann, "n1", "1 node", 2, "Tea 1");
            sees(bob, "n3", "2 nodes", 3, "Cheese 1", "Milk 1", "Tea 1");
            assertThat(cluster.get("n1", "cart/shop?r=1"))
                    .startsWith("{\"has\":\"1\u00a0Tea, 2\u00a0♥\"");
            assertThat(Chromium.violations(page)).isEmpty();

            cluster.ids()
                    .forEach(id -> cluster.send("DELETE", cluster.url(id) + "/admin/links", null));
            seen(page.locator("#merge .result")).containsText("1 Cheese, 2 Tea, 4 ♥");
            sees(ann, "n1", "3 nodes", 4, "Cheese 1", "Tea 2");
            sees(bob, "n3", "3 nodes", 4, "Cheese 1", "Tea 2");
            assertThat(Chromium.violations(page)).isEmpty();

            cluster.kill("n1");
            press(ann, "−1 Tea", "−1 Tea", "−1 Tea", "Like");
            sees(ann, "n2", "2 nodes", 5, "Cheese 1");
            seen(page.locator("#split")).isEmpty();

            page.evaluate("window.offline = true");
            press(ann, "Like");
            seen(ann.locator(".unsaved")).hasText("6");
            seen(ann.locator(".status")).containsText("Not saved yet");
            page.reload();
            press(ann, "Like");
            sees(bob, "n3", "2 nodes", 7, "Cheese 1");
            assertThat(chromium.scriptErrors()).isEmpty();
        }
    }

    private static String shopUrl() {
        return "http://127.0.0.1:" + shop.getAddress().getPort();
    }

    private static void press(Locator shopper, String... buttons) {
        for (String name : buttons) {
            shopper.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name))
                    .click();
        }
    }

    private static void sees(
            Locator shopper, String node, String copies, int likes, String... cart) {
        seen(shopper.locator(".likes")).hasText(String.valueOf(likes));
        seen(shopper.locator(".chosen"))
                .hasText(Stream.of(cart).map(item -> item + " −1 +1").toArray(String[]::new));
        seen(shopper.locator(".status")).hasText("✓ Saved, found on " + copies);
        seen(shopper.locator("h2")).containsText(" at " + node);
    }

    private static void cut(String node, String peer) {
        String fault = "{\"peer\":\"%s\",\"drop\":true,\"seconds\":600}".formatted(peer);
        HttpResponse<String> answer =
                cluster.send(
                        "POST",
                        cluster.url(node) + "/admin/links",
                        fault,
                        "Content-Type",
                        "application/json");
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
    }

    /**
     * Returns the recipes in one language. The first of their three nodes does not answer. The
     * client gets a long timeout, because newly started nodes are slow on a busy machine.
     */
    private static String recipes(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + " recipe\n(.*?)```")
                .matcher(Files.readString(Path.of("docs/applications.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("http://localhost:8080", cluster.url("n1"))
                .replace("localhost:9001", "127.0.0.1:" + RealFolder.freePorts(1).getFirst())
                .replace("http://localhost:9002", cluster.url("n2"))
                .replace("http://localhost:9003\"]", cluster.url("n3") + "\"], { timeout: 30000 }");
    }

    private static void printsWhatItSays(String source, String... command) throws Exception {
        List<String> said =
                Pattern.compile("// prints: (.*)")
                        .matcher(source)
                        .results()
                        .map(line -> line.group(1))
                        .toList();
        assertThat(said).isNotEmpty();
        // Spring logs between these lines.
        assertThat(run(List.of(command), Map.of()).lines()).containsSubsequence(said);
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
