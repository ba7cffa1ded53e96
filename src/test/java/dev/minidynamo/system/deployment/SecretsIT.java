package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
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
                    "/parts/ring",
                    "/parts/figures",
                    "/events/state",
                    "/keys",
                    "/keys?key=k",
                    "/lookup?key=k");

    @Test
    void noSecretIsInThePageNorInTheLogOfTheAgent() {
        try (RealCluster cluster =
                RealCluster.hosted(1)
                        .quorum(1, 1, 1)
                        .environment("DYNAMO_SECRET", SECRET)
                        .environment("DYNAMO_API_TOKEN", TOKEN)
                        .startWithDashboard()) {
            for (String part : PARTS) {
                var answer = cluster.send("GET", cluster.dashboardUrl() + part, null);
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
            String heal = cluster.dashboardUrl() + "/control/heal";
            var refused = cluster.send("POST", heal, "", "Authorization", "Bearer guess");
            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.headers().map())
                    .containsKeys("content-security-policy", "x-content-type-options");
            assertThat(status(cluster)).as("exit status of the command status").isZero();
            assertThat(cluster.log("agent"))
                    .isNotEmpty()
                    .doesNotContain(SECRET)
                    .doesNotContain(TOKEN);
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
                    "GET", dashboard + "/last-of-the-dashboard", null, "Authorization", "none");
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

    private static int status(RealCluster cluster) {
        return RealProcess.startFast(
                        ClusterPlan.JVM_FLAGS,
                        List.of("status", "--url=" + cluster.url("n1")),
                        Map.of("DYNAMO_SECRET", SECRET),
                        cluster.folder().resolve("status.log"))
                .exitStatus();
    }
}
