package dev.minidynamo.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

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
    @CsvSource({"w=1&r=3, 3", "x&x&r=3, 3", "x&x&r=all, 5", "r=many, 2", "repair=1, 2", ", 2"})
    void aRefusalNamesTheQuorumEvenOfAnInvalidQuery(String raw, int quorum) {
        assertThat(new QueryParameters(raw).uncheckedQuorum("r", 2, cluster(5))).isEqualTo(quorum);
    }

    @ParameterizedTest
    @CsvSource({
        "one, 3, 1",
        "quorum, 3, 2",
        "quorum, 4, 3",
        "QUORUM, 5, 3",
        "all, 5, 5",
        "4, 5, 4"
    })
    void aQuorumCanHaveAName(String text, int n, int replicas) {
        QueryParameters query = new QueryParameters("r=" + text + "&w=" + text);
        assertThat(query.r(cluster(n))).isEqualTo(replicas);
        assertThat(query.w(cluster(n))).isEqualTo(replicas);
    }

    private static ClusterConfig cluster(int n) {
        List<ClusterConfig.Member> members =
                IntStream.rangeClosed(1, n)
                        .mapToObj(i ->
                                new ClusterConfig.Member(
                                        new NodeId("n" + i), "localhost:" + i, "", null))
                        .toList();
        return new ClusterConfig("test", members, 1, n, 1, 1);
    }
}
