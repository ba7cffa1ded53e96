package dev.minidynamo.server.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.QueryParameters;
import dev.minidynamo.web.RawRequest;

import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Who sees the values in the answers of the routes for operators. */
class ValueAccessTest {

    @ParameterizedTest
    @CsvSource({
        ", , anything, true",
        "secret, , secret, true",
        "secret, token, secret, true",
        ", token, token, true",
        ", token, anything, false"
    })
    void valuesAreForThoseWhoMayReadKeys(
            String secret, String apiToken, String sent, boolean granted) {
        ApiOptions.Access access =
                new ApiOptions.Access(
                        Stream.ofNullable(secret).toList(),
                        Stream.ofNullable(apiToken).toList(),
                        Set.of(),
                        List.of());
        HttpFields headers = HttpFields.build().put("Authorization", "Bearer " + sent);
        RawRequest request =
                new RawRequest(
                        "GET", "/debug/verify", new QueryParameters(null), headers, new byte[0]);

        assertThat(ValueAccess.isGranted(access, request)).isEqualTo(granted);
    }

    @Test
    void aCopyWithoutValuesHasNoneInItsSiblingsOrHintsEither() {
        ValueLabel value = ValueLabel.ofText("private");
        KeyCopy.Written version = new KeyCopy.Written("1-n1-1", 1, "n1");
        KeyCopy copy =
                new KeyCopy(
                        "n1",
                        1,
                        CopyState.CURRENT,
                        List.of(value),
                        7L,
                        version,
                        List.of(new KeyCopy.Sibling(value, version)),
                        List.of(new KeyCopy.Hint("n2", List.of(value), version, false)));

        assertThat(copy.withoutValues().hints()).hasSize(1);
        assertThat(copy.withoutValues().toString()).doesNotContain("private");
    }
}
