package dev.minidynamo.store.membership.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.antientropy.merkle.PartitionSync.PeerResult;
import dev.minidynamo.store.membership.catchup.CatchUpRule.Verdict;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

class CatchUpRuleTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # the other owners,                   N-W+1, may skip owners, verdict
                    ANSWERS ANSWERS,                      2, false, COMPARED_WITH_ENOUGH
                    ANSWERS ANSWERS,                      2, true,  COMPARED_WITH_ENOUGH
                    ANSWERS UNFINISHED,                   1, false, COMPARED_WITH_ENOUGH
                    ANSWERS ANSWERS ANSWERS NOT_ASKED,    3, false, COMPARED_WITH_ENOUGH
                    ANSWERS ANSWERS,                      3, false, COMPARED_WITH_FEW
                    ANSWERS BEHIND,                       2, false, COMPARED_WITH_FEW
                    BEHIND BEHIND,                        2, false, COMPARED_WITH_FEW
                    BEHIND NOT_ASKED,                     2, true,  COMPARED_WITH_FEW
                    BEHIND UNFINISHED,                    2, true,  COMPARED_WITH_FEW
                    ANSWERS NOT_ASKED,                    2, false, ASK_ALL
                    ANSWERS ANSWERS BEHIND NOT_ASKED,     3, false, ASK_ALL
                    ANSWERS UNFINISHED,                   2, false, REPEAT
                    ANSWERS ANSWERS UNFINISHED NOT_ASKED, 3, false, REPEAT
                    """)
    void decides(String owners, int needed, boolean maySkipOwners, Verdict verdict) {
        List<PeerResult> results = Stream.of(owners.split(" ")).map(PeerResult::valueOf).toList();

        assertThat(CatchUpRule.decide(results, needed, maySkipOwners)).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anOnlyOwnerWaitsForNobody(boolean maySkipOwners) {
        assertThat(CatchUpRule.decide(List.of(), 1, maySkipOwners))
                .isEqualTo(Verdict.COMPARED_WITH_FEW);
    }
}
