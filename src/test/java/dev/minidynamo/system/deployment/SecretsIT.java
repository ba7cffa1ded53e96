package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Tests that a real dashboard and its agent reveal their secrets neither on a page nor in a log.
 */
class SecretsIT {

    /** Contains what looks like variables, which must be treated as plain text. */
    private static final String SECRET = "a-secret-${that}-must-${HOME}-not-be-seen";

    private static final String TOKEN = "an-api-token-${that}-must-${HOME}-not-be-seen";
    private static final List<String> PARTS =
            List.of(
                    "/",
                    "/parts/figures",
                    "/events/state?page=live",
                    "/keys",
                    "/keys?key=k",
                    "/?key=k");

    private static RealCluster guarded;

    @BeforeAll
    static void start() {
        guarded =
                RealCluster.hosted(1)
                        .quorum(1, 1, 1)
                        .environment("DYNAMO_SECRET", SECRET)
                        .environment("DYNAMO_API_TOKEN", TOKEN)
                        .startWithDashboard();
    }

    @AfterAll
    static void end() {
        guarded.close();
    }

    @Test
    void aBrowserWithAWrongPasswordGetsAPageThatSaysSo() {
        try (Chromium chromium = new Chromium()) {
            for (String path : List.of("/", "/kv/k")) {
                Page page = chromium.open(guarded.dashboardUrl() + path, password("guess"));
                Chromium.seen(page.locator("h1")).hasText("The password is wrong");
            }
            assertThat(Chromium.violations(chromium.open(guarded.dashboardUrl(), password(TOKEN))))
                    .isEmpty();
            assertThat(chromium.open(guarded.dashboardUrl(), password(SECRET)).content())
                    .contains("n1")
                    .doesNotContain("The password is");
        }
    }

    private static Browser.NewContextOptions password(String password) {
        return new Browser.NewContextOptions().setHttpCredentials("ann", password);
    }

    @Test
    void aCommandNamesTheVariableThatItCannotSend() throws IOException {
        assertThat(command(guarded, Map.of("DYNAMO_API_TOKEN", TOKEN + "\r"), "get", "k"))
                .isEqualTo(2);
        assertThat(Files.readString(guarded.folder().resolve("get.log")))
                .contains("DYNAMO_API_TOKEN contains a character")
                .doesNotContain(TOKEN);
    }

    @Test
    void noSecretIsInThePageNorInTheLogOfTheAgent() {
        for (String part : PARTS) {
            var answer = guarded.send("GET", guarded.dashboardUrl() + part, null);
            assertThat(answer.statusCode()).as(part).isEqualTo(200);
            assertThat(answer.body())
                    .as(part)
                    .isNotEmpty()
                    .doesNotContain(SECRET)
                    .doesNotContain(TOKEN);
            assertThat(answer.headers().map().toString())
                    .as(part)
                    .doesNotContain(SECRET)
                    .doesNotContain(TOKEN);
        }
        String heal = guarded.dashboardUrl() + "/control/heal";
        var refused = guarded.send("POST", heal, "", "Authorization", "Bearer guess");
        assertThat(refused.statusCode()).isEqualTo(401);
        assertThat(refused.headers().map())
                .containsKeys("content-security-policy", "x-content-type-options");
        assertThat(command(guarded, Map.of("DYNAMO_SECRET", SECRET), "status")).isZero();
        assertThat(guarded.log("agent")).isNotEmpty().doesNotContain(SECRET).doesNotContain(TOKEN);
    }

    @Test
    void benchSendsTheVariablesOnlyToItsOwnSide(@TempDir Path folder) throws IOException {
        try (KeyValueStub ours = new KeyValueStub(_ -> 0);
                KeyValueStub peer = new KeyValueStub(_ -> 0)) {
            List<String> bench =
                    List.of(
                            "bench",
                            "--url=" + ours.uri(),
                            "--peer=" + peer.uri(),
                            "--runs=1",
                            "--keys=5",
                            "--connections=1",
                            "--warm-up=0",
                            "--duration=200ms");
            Path log = folder.resolve("bench.log");

            assertThat(
                            RealProcess.startFast(
                                            ClusterPlan.JVM_FLAGS,
                                            bench,
                                            Map.of(
                                                    "DYNAMO_SECRET",
                                                    SECRET,
                                                    "DYNAMO_API_TOKEN",
                                                    TOKEN),
                                            log)
                                    .exitStatus())
                    .isZero();

            assertThat(ours.credentials()).containsExactly("Bearer " + TOKEN);
            assertThat(peer.credentials()).isEmpty();
        }
    }

    @Test
    void withOnlyASecretTheCommandsAndTheDashboardSendItForKeys() throws IOException {
        try (RealCluster cluster =
                RealCluster.hosted(1).environment("DYNAMO_SECRET", SECRET).startWithDashboard()) {
            // Compose passes an empty variable for one that is not set.
            var variables = Map.of("DYNAMO_SECRET", SECRET, "DYNAMO_API_TOKEN", "");
            assertThat(command(cluster, variables, "put", "k", "private")).isZero();

            for (String path : List.of("/kv/k", "/keys?key=k", "/keys/export")) {
                assertThat(cluster.send("GET", cluster.dashboardUrl() + path, null).body())
                        .as(path)
                        .contains("private")
                        .doesNotContain(SECRET);
            }
            assertThat(
                            cluster.send(
                                            "POST",
                                            cluster.dashboardUrl() + "/console",
                                            "operation=get&key=k&node=n1",
                                            "Content-Type",
                                            "application/x-www-form-urlencoded")
                                    .body())
                    .contains("Bearer $DYNAMO_SECRET");
            cluster.await(
                    "the dashboard has read the copies",
                    () ->
                            cluster.send("GET", cluster.dashboardUrl() + "/?key=k", null)
                                    .body()
                                    .contains("private"));
            assertThat(cluster.log("agent")).contains("the secret as the password");

            assertThat(command(cluster, Map.of(), "get", "k")).isEqualTo(1);
            assertThat(Files.readString(cluster.folder().resolve("get.log")))
                    .contains("requires the secret", "--token", "DYNAMO_SECRET");
        }
    }

    @Test
    void noLogLevelShowsASecret() {
        String secret = "Xq7secretZk41";
        String token = "Wv9tokenYj82";
        String password =
                Base64.getEncoder().encodeToString((":" + secret).getBytes(StandardCharsets.UTF_8));
        try (RealCluster cluster =
                RealCluster.of(1)
                        .environment("DYNAMO_SECRET", secret)
                        .environment("DYNAMO_API_TOKEN", token)
                        .jvmFlags("-Djdk.httpclient.HttpClient.log=headers")
                        .flags(
                                "--logging.level.root=debug",
                                "--logging.level.org.eclipse.jetty=trace",
                                "--logging.level.org.springframework.web=trace",
                                "--spring.mvc.log-request-details=true")
                        .startWithDashboard()) {
            String dashboard = cluster.dashboardUrl();
            cluster.await(
                    "a write through the dashboard succeeds",
                    () ->
                            cluster.send(
                                                    "PUT",
                                                    dashboard + "/kv/a",
                                                    "v",
                                                    "Authorization",
                                                    "Bearer " + token)
                                            .statusCode()
                                    == 204);
            cluster.send("GET", dashboard + "/keys", null, "Authorization", "Basic " + password);
            cluster.send("GET", dashboard + "/keys", null, "Authorization", "Bearer " + secret);
            cluster.send(
                    "GET",
                    dashboard + "/actuator/health/liveness?last-of-the-dashboard",
                    null,
                    "Authorization",
                    "none");
            cluster.send(
                    "GET",
                    cluster.url("n1") + "/swagger-ui/last-of-the-node",
                    null,
                    "Authorization",
                    "none");
            cluster.await(
                    "the requests are logged",
                    () ->
                            cluster.log("agent").contains("last-of-the-dashboard")
                                    && cluster.log("agent").contains("last-of-the-node"));

            assertThat(cluster.log("agent").lines())
                    .anyMatch(line -> line.contains("Authorization: ******"));
            // Jetty would log only the beginning and the end of a buffer, so the test looks for the
            // beginning and the end of each secret.
            for (String part : List.of("Xq7sec", "etZk41", "Wv9tok", "enYj82", password)) {
                assertThat(cluster.log("agent").lines()).noneMatch(line -> line.contains(part));
            }
        }
    }

    /** Runs a command at n1, and returns its exit status. */
    private static int command(
            RealCluster cluster, Map<String, String> variables, String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.add("--url=" + cluster.url("n1"));
        Path log = cluster.folder().resolve(words[0] + ".log");
        return RealProcess.startFast(ClusterPlan.JVM_FLAGS, arguments, variables, log).exitStatus();
    }
}
