package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minidynamo.api.BatchResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.ValueFields;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class AnswerReaderTest {
    private static byte[] json(Object answer) {
        return JsonMapping.MAPPER.writeValueAsBytes(answer);
    }

    @Test
    void aPageHasEveryFieldThatANodeWrites() {
        List<ValueFields> cart =
                List.of(
                        new ValueFields("milk", null, "text/plain", 7L, null),
                        new ValueFields(null, new byte[] {0, -1}, null, null, null));
        KeyPage page =
                new KeyPage(
                        List.of(
                                new KeyPage.Entry(
                                        "ä", "%C3%A4", "1-n1", 2, 3, "\"€\n", null, "a/b", 4L,
                                        null),
                                new KeyPage.Entry(
                                        "b",
                                        "b",
                                        "2-n1",
                                        1,
                                        5,
                                        null,
                                        new byte[] {-2},
                                        null,
                                        null,
                                        null),
                                new KeyPage.Entry(
                                        "c", "c", "3-n1", 6, 8, null, null, null, null, cart)),
                        "Yw",
                        List.of("n3"));

        assertThat(AnswerReader.page(json(page))).usingRecursiveComparison().isEqualTo(page);
    }

    @Test
    void aResultHasWhatItsSenderNeeds() {
        BatchResponse.Result result =
                new BatchResponse.Result(
                        "k",
                        null,
                        503,
                        RequestOutcome.NOT_ATTEMPTED,
                        "why",
                        "1-n1",
                        "seen",
                        null,
                        null,
                        null,
                        null,
                        List.of(ValueFields.NONE));

        BatchResponse read =
                AnswerReader.batch(json(new BatchResponse(List.of(result), 3, List.of("n2"))));

        assertThat(read.line()).isEqualTo(3);
        assertThat(read.results())
                .usingRecursiveFieldByFieldElementComparatorOnFields(
                        "status", "outcome", "detail", "context")
                .containsExactly(result);
    }

    @Test
    void nullsAndTheFieldsOfANewerReleaseAreSkipped() {
        byte[] body =
                """
                {"new":{"keys":1,"results":[2]},"cursor":null,"siblings":["cart/"],
                 "keys":[{"new":[{}],"key":"a"}],"results":[{"new":{"status":1},"outcome":"new"}]}
                """
                        .getBytes(UTF_8);

        assertThat(AnswerReader.page(body).cursor()).isNull();
        assertThat(AnswerReader.page(body).keys())
                .extracting(KeyPage.Entry::key)
                .containsExactly("a");
        assertThat(AnswerReader.batch(body).results())
                .extracting(BatchResponse.Result::outcome)
                .containsExactly(RequestOutcome.UNKNOWN);
        assertThat(AnswerReader.cartPrefixes(body)).containsExactly("cart/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>",
                "[]",
                "{}",
                "{\"keys\":1}",
                "{\"keys\":[1]}",
                "{\"keys\":[{\"key\":{}}]}",
                "{\"keys\":[{\"valueBytes\":\"many\"}]}",
                "{\"keys\":[{\"valueBase64\":\"?\"}]}",
                "{\"keys\":[{\"key\":\"a\"}",
                "{\"keys\":[{\"key\":\"a\"}]",
                "{\"keys\":[]}{\"keys\":[]}"
            })
    void somethingElseOrAPartIsNoPage(String body) {
        assertThat(AnswerReader.page(body.getBytes(UTF_8))).isNull();
    }
}
