package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;

class KeyExportTest {

    private static final String FIRST_PAGE = "/kv?limit=10000&prefix=&cursor=";
    private static final String TWO_KEYS =
            "{\"keys\":[{\"keyEncoded\":\"a\"},{\"keyEncoded\":\"b\"}]}";

    private record Answer(NodeClient.Response http) implements ClusterReader.Answer {

        @Override
        public RuntimeException failure() {
            return new IllegalStateException("status " + http.status());
        }
    }

    private final Map<String, NodeClient.Response> answers = new HashMap<>();
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final KeyExport export =
            new KeyExport(path -> new Answer(answers.get(path)), file::writeBytes);

    private void answer(String path, int status, String body) {
        answers.put(path, new NodeClient.Response(status, body));
    }

    @Test
    void anExportThatBreaksOffEndsWithALineThatIsNotJson() {
        answer(FIRST_PAGE, 200, TWO_KEYS);
        answer("/kv?key=a", 200, "1");
        answer("/kv?key=b", 503, "");

        assertThatThrownBy(() -> export.run("")).hasMessage("status 503");

        assertThat(file).hasToString("{\"key\":\"a\",\"value\":\"1\"}\n" + KeyExport.BROKEN_OFF);
    }

    @Test
    void anExportThatCannotBeginWritesNothing() {
        answer(FIRST_PAGE, 401, "");

        assertThatThrownBy(() -> export.run("")).hasMessage("status 401");

        assertThat(file.size()).isZero();
    }

    @Test
    void anOlderNodeIsAskedForShorterPagesAndAKeyThatIsGoneIsLeftOut() throws Exception {
        answer(FIRST_PAGE, 400, "");
        answer("/kv?limit=1000&prefix=&cursor=", 200, TWO_KEYS);
        answer("/kv?key=a", 404, "");
        answer("/kv?key=b", 200, "2");

        export.run("");

        assertThat(file).hasToString("{\"key\":\"b\",\"value\":\"2\"}\n");
    }
}
