package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.net.http.HttpResponse;

/** What n1 says about requests that it cannot carry out. Of three nodes, n3 is dead. */
class RefusedRequestsIT {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static RealCluster cluster;

    @BeforeAll
    static void start() {
        cluster = RealCluster.hosted(3).start();
        cluster.kill("n3");
        cluster.awaitDown("n1", "n3");
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    POST   | /admin/ring/nodes | {"id":"n4"}                   | 400 | id or addr is missing
                    POST   | /admin/ring/nodes | {"id":"n4","addr":"n4"}       | 400 | it must be host:port
                    POST   | /admin/ring/nodes | {"id":"n 4","addr":"n4:9004"} | 400 | n 4
                    POST   | /admin/ring/nodes | {"id":"n2","addr":"n2:9002"}  | 409 | n2 is a member already
                    DELETE | /admin/ring/nodes/,             | | 400 | the name of a member is missing
                    DELETE | /admin/ring/nodes/n9            | | 404 | n9 is not a member
                    DELETE | /admin/ring/nodes/n2,n3         | | 400 | only one node can leave at a time
                    DELETE | /admin/ring/nodes/n3?dead=true  | | 409 | too few nodes would be left
                    DELETE | /admin/ring/nodes/n3?dead=maybe | | 400 | dead is "maybe"
                    DELETE | /admin/hints?target=n9          | | 400 | it must be one of [n1, n2, n3]
                    POST   | /admin/hints  | {}                                | 400 | paused is missing
                    POST   | /admin/ae     | {"enabled":false,"seconds":-1}    | 400 | seconds is -1
                    POST   | /admin/links  | {"peer":"n2","lossPercent":101}   | 400 | 100
                    POST   | /internal/put | {"value":"eA=="}                  | 400 | key is missing
                    POST   | /internal/put | {"key":"k","writer_id":"n 1"}     | 400 | writer_id
                    GET    | /debug/explain | | 400 | the key is missing
                    """)
    void aWrongRequestIsToldWhy(
            String method, String target, @Nullable String body, int status, String why) {
        HttpResponse<String> answer = send(method, target, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(json(answer).path("detail").asString()).contains(why);
    }

    @Test
    void aPrefixIsNoLongerThanAKey() {
        assertThat(send("GET", "/kv?prefix=" + "p".repeat(1_024), null).statusCode())
                .isEqualTo(200);
        HttpResponse<String> answer = send("GET", "/kv?prefix=" + "p".repeat(1_025), null);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("prefix is longer than 1,024 bytes");
    }

    @Test
    void aDryRunChangesNoMember() {
        String node = "{\"id\":\"n4\",\"addr\":\"127.0.0.1:9004\"}";
        JsonNode change = json(send("POST", "/admin/ring/nodes?dry-run=true", node));
        assertThat(change.path("moves")).as(change.toString()).isNotEmpty();
        assertThat(json(send("GET", "/debug/ring", null)).path("nodes")).hasSize(3);
    }

    @Test
    void aFailedRequestIsExplained() {
        JsonNode write = json(send("PUT", "/kv/k?w=3&mode=strict&explain=true", "v"));
        assertThat(write.path("outcome").asString()).isEqualTo("rejected");
        JsonNode read = json(send("GET", "/kv/k?r=3&mode=strict&explain=true", null));
        assertThat(read.path("outcome").asString()).isEqualTo("unavailable");
    }

    @Test
    void concurrentValuesComeAsPartsOnRequest() {
        assertThat(cluster.put("n1", "cart/parts", "milk")).isEqualTo(204);
        assertThat(cluster.put("n2", "cart/parts", "brötchen")).isEqualTo(204);

        HttpResponse<String> answer =
                cluster.send(
                        "GET",
                        cluster.url("n1") + "/kv/cart/parts",
                        null,
                        "Accept",
                        "multipart/mixed");

        assertThat(answer.statusCode()).isEqualTo(300);
        String type = answer.headers().firstValue("Content-Type").orElseThrow();
        assertThat(type).startsWith("multipart/mixed; boundary=");
        String boundary = "--" + type.substring(type.indexOf('=') + 1);
        assertThat(answer.body())
                .startsWith(boundary + "\r\nContent-Type: ")
                .contains("\r\n\r\nmilk\r\n" + boundary, "\r\n\r\nbrötchen\r\n" + boundary)
                .endsWith(boundary + "--\r\n");
    }

    private static HttpResponse<String> send(String method, String target, @Nullable String body) {
        return cluster.send(
                method, cluster.url("n1") + target, body, "Content-Type", "application/json");
    }

    private static JsonNode json(HttpResponse<String> answer) {
        return JSON.readTree(answer.body());
    }
}
