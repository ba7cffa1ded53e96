package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.AbstractOneNodeTest;
import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The headers {@code Dynamo-Deadline} and {@code Dynamo-Time} at one node. */
class DeadlineHeaderTest extends AbstractOneNodeTest {

    private static RawHttp.Answer until(Object deadline, String method, String target, String body)
            throws IOException {
        return send(
                method,
                target,
                "Dynamo-Deadline: " + deadline + "\r\n",
                body.getBytes(StandardCharsets.UTF_8));
    }

    private static long timeOf(RawHttp.Answer answer) {
        return Long.parseLong(answer.header("Dynamo-Time"));
    }

    private static long clusterMillis() throws IOException {
        return timeOf(send("OPTIONS", "/kv", "", new byte[0]));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PUT    | /kv/late     | 2
                    PUT    | /kv?key=late | 2
                    DELETE | /kv/late     | ''
                    POST   | /kv          | {"key":"late","value":"2"}
                    POST   | /kv          | {"key":"late","delete":true}
                    """)
    void aWriteTakesEffectOnlyBeforeItsDeadline(String method, String target, String body)
            throws IOException {
        put("/kv/late", "1");
        long now = clusterMillis();

        RawHttp.Answer late = until(now - 1, method, target, body);
        assertThat(late.status()).isEqualTo(503);
        assertThat(late.text()).contains("\"outcome\":\"rejected\"", "deadline");
        assertThat(timeOf(late)).isGreaterThanOrEqualTo(now);
        assertThat(get("/kv/late").text()).isEqualTo("1");

        RawHttp.Answer inTime = until(now + 60_000, method, target, body);
        assertThat(inTime.status()).isIn(200, 204);
        assertThat(timeOf(inTime)).isGreaterThanOrEqualTo(now);
        assertThat(get("/kv/late").text()).isNotEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"soon", "", "-1", "1.5e12", "1800000000000000", "1\r\nDynamo-Deadline: 2"})
    void aDeadlineThatIsNoTimeGets400(String deadline) throws IOException {
        for (RawHttp.Answer answer :
                List.of(
                        until(deadline, "PUT", "/kv/never", "1"),
                        until(deadline, "DELETE", "/kv/never", ""),
                        until(deadline, "POST", "/kv", "{\"key\":\"never\",\"value\":\"1\"}"))) {
            assertThat(answer.status()).isEqualTo(400);
            assertThat(answer.text()).contains("Dynamo-Deadline", "milliseconds since 1970");
        }
        assertThat(until(deadline, "GET", "/kv/never", "").status()).isEqualTo(404);
    }
}
