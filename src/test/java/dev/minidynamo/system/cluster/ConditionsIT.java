package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Conditional writes as web pages and operators see them. */
class ConditionsIT {

    private static final String BOOKING =
            """
            async (server) => {
              const write = (method, headers) => fetch(`${server}/kv/seat?timeout=30000`, { method, headers });
              const booked = await write("PUT", { "If-None-Match": "*" });
              const taken = await write("PUT", { "If-None-Match": "*" });
              const changed = await write("PUT", { "If-Match": taken.headers.get("ETag") });
              const outdated = await write("DELETE", { "If-Match": booked.headers.get("ETag") });
              const freed = await write("DELETE", { "If-Match": changed.headers.get("ETag") });
              return [booked, taken, changed, outdated, freed].map(({ status }) => status).join();
            }
            """;

    private static final Pattern METRIC =
            Pattern.compile(
                    "(?m)^dynamo_conditional_writes_total\\{.*outcome=\"([^\"]+)\".*} (\\S+)$");

    @Test
    void aPageOfAnAllowedOriginUsesConditionsAtTheDashboardAndAtANode() throws IOException {
        HttpServer site =
                HttpServer.create(
                        new InetSocketAddress("127.0.0.1", 0),
                        0,
                        "/",
                        HttpHandlers.of(200, Headers.of("Content-Type", "text/html"), "<p>Seats"));
        site.start();
        String origin = "http://127.0.0.1:" + site.getAddress().getPort();
        try (RealCluster cluster =
                        RealCluster.hosted(1).flags("--origins=" + origin).startWithDashboard();
                Chromium chromium = new Chromium()) {
            for (String server : List.of(cluster.dashboardUrl(), cluster.url("n1"))) {
                assertThat(chromium.open(origin).evaluate(BOOKING, server))
                        .as(server)
                        .isEqualTo("204,412,204,412,204");
            }
        } finally {
            site.stop(0);
        }
    }

    @Test
    void theMetricCountsConditionalWritesByTheirOutcome() {
        try (RealCluster cluster = RealCluster.hosted(2).start()) {
            assertThat(cluster.put("n1", "plain?timeout=9000", "v")).isEqualTo(204);
            book(cluster, 204, 412, 412, 412);
            cluster.kill("n2");
            cluster.awaitDown("n1", "n2");
            book(cluster, 503, 503);

            await().untilAsserted(() ->
                    assertThat(counts(cluster))
                            .isEqualTo(
                                    Map.of(
                                            "written",
                                            1.0,
                                            "condition failed",
                                            3.0,
                                            "rejected",
                                            2.0,
                                            "indeterminate",
                                            0.0)));
        }
    }

    private static void book(RealCluster cluster, int... statuses) {
        String url = cluster.url("n1") + "/kv/seat?timeout=9000";
        for (int status : statuses) {
            assertThat(cluster.send("PUT", url, "ann", "If-None-Match", "*").statusCode())
                    .isEqualTo(status);
        }
    }

    private static Map<String, Double> counts(RealCluster cluster) {
        return METRIC.matcher(
                        cluster.send("GET", cluster.url("n1") + "/actuator/prometheus", null)
                                .body())
                .results()
                .collect(
                        Collectors.toMap(
                                line -> line.group(1), line -> Double.valueOf(line.group(2))));
    }
}
