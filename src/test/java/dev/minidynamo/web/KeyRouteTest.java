package dev.minidynamo.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

class KeyRouteTest {

    static Stream<String> otherParameters() {
        return Stream.of(
                        KeyRoute.PUT_PARAMETERS,
                        KeyRoute.GET_PARAMETERS,
                        KeyRoute.DELETE_PARAMETERS,
                        KeyRoute.BATCH_PARAMETERS,
                        KeyRoute.LIST_PARAMETERS)
                .flatMap(List::stream)
                .distinct()
                .filter(name -> !name.equals("timeout") && !name.equals("wait"));
    }

    @ParameterizedTest
    @MethodSource("otherParameters")
    void theTimeoutAndTheWaitAreFoundBesideEveryOtherParameter(String name) {
        QueryParameters query = new QueryParameters(name + "=1&timeout=123&wait=4");
        RawRequest request = new RawRequest("GET", "/kv", query, HttpFields.EMPTY, new byte[0]);

        assertThat(KeyRoute.timeoutMillis(request)).isEqualTo(123);
        assertThat(KeyRoute.waitMillis(request)).isEqualTo(4_000);
    }
}
