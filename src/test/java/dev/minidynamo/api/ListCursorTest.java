package dev.minidynamo.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Base64;
import java.util.List;

class ListCursorTest {

    /**
     * The keys are given in Base64. Some are chosen so that their Base64 looks like a missing
     * cursor ("null") or like the cursor of a reverse list.
     */
    @ParameterizedTest
    @ValueSource(strings = {"YQ", "YWI", "YWJj", "null", "r-YQ", "rr-YQQ", "----"})
    void aCursorKeepsItsKeyAndItsDirectionInTheLettersOfBase64(String base64) {
        byte[] key = Base64.getUrlDecoder().decode(base64);
        for (boolean reverse : List.of(false, true)) {
            String cursor = ListCursor.encode(key, reverse);

            assertThat(cursor).matches("[A-Za-z0-9_-]+");
            assertThat(ListCursor.isReverse(cursor)).isEqualTo(reverse);
            assertThat(ListCursor.decode(cursor).bytes()).isEqualTo(key);
        }
    }
}
