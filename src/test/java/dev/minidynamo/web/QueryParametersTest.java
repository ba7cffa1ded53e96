package dev.minidynamo.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** The gate parses a query before it is known which parameters the request may have. */
class QueryParametersTest {

    @ParameterizedTest
    @CsvSource({
        "x=1&r=1&r=2, is unknown here",
        "r=1&r=2&x=1, is given twice",
        "x=%zz, is unknown here",
        "r=%zz&x=1, two hexadecimal digits"
    })
    void theFirstMistakeIsReported(String raw, String mistake) {
        QueryParameters query = new QueryParameters(raw);
        assertThatThrownBy(() -> query.accept(List.of("r"))).hasMessageContaining(mistake);
    }

    @ParameterizedTest
    @CsvSource({"w=1&r=3, 3", "x&x&r=3, 3", "r=many, 2", "repair=1, 2", ", 2"})
    void aRefusalNamesTheQuorumEvenOfAnInvalidQuery(String raw, int quorum) {
        assertThat(new QueryParameters(raw).uncheckedQuorum("r", 2)).isEqualTo(quorum);
    }
}
