package dev.minidynamo.store.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.catchup.CatchUpRule.Verdict;
import dev.minidynamo.store.merkle.PartitionSync.PeerResult;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

class CatchUpRuleTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # the other owners,                   N-W+1, may do without, verdict
                    ANSWERS ANSWERS,                      2, false, HAS_ALL_WRITES
                    ANSWERS ANSWERS,                      2, true,  HAS_ALL_WRITES
                    ANSWERS UNFINISHED,                   1, false, HAS_ALL_WRITES
                    ANSWERS ANSWERS ANSWERS NOT_ASKED,    3, false, HAS_ALL_WRITES
                    ANSWERS ANSWERS,                      3, false, HAS_WHAT_OWNERS_HAVE
                    ANSWERS BEHIND,                       2, false, HAS_WHAT_OWNERS_HAVE
                    BEHIND BEHIND,                        2, false, HAS_WHAT_OWNERS_HAVE
                    BEHIND NOT_ASKED,                     2, true,  HAS_WHAT_OWNERS_HAVE
                    BEHIND UNFINISHED,                    2, true,  HAS_WHAT_OWNERS_HAVE
                    ANSWERS NOT_ASKED,                    2, false, ASK_ALL
                    ANSWERS ANSWERS BEHIND NOT_ASKED,     3, false, ASK_ALL
                    ANSWERS UNFINISHED,                   2, false, REPEAT
                    ANSWERS ANSWERS UNFINISHED NOT_ASKED, 3, false, REPEAT
                    """)
    void decides(String owners, int needed, boolean mayDoWithout, Verdict verdict) {
        List<PeerResult> results = Stream.of(owners.split(" ")).map(PeerResult::valueOf).toList();

        assertThat(CatchUpRule.decide(results, needed, mayDoWithout)).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anOnlyOwnerWaitsForNobody(boolean mayDoWithout) {
        assertThat(CatchUpRule.decide(List.of(), 1, mayDoWithout))
                .isEqualTo(Verdict.HAS_WHAT_OWNERS_HAVE);
    }
}
