package dev.minidynamo.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.AbstractOneNodeTest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

@Tag("slow")
class LegacyReplicaControllerTest extends AbstractOneNodeTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a | {"key": "a", "tombstone": true}
                    b | {"key": "b", "deleted": true, "tombstone": false}
                    c | {"record": {"key": "c", "value": null, "deleted": true}}
                    """)
    void aTombstoneHasTwoNames(String key, String record) throws IOException {
        assertThat(post("/internal/put", record)).isEqualTo("{\"applied\":true}");

        assertThat(post("/internal/get", "{\"key\": \"" + key + "\"}"))
                .contains("\"tombstone\":true", "\"deleted\":true");
    }

    private static String post(String path, String json) throws IOException {
        return send("POST", path, "", json.getBytes(StandardCharsets.UTF_8)).text();
    }
}
