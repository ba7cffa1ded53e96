package dev.minidynamo.store.membership.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovalEvidenceTest {

    @ParameterizedTest(name = "{1} of {0} consent, {2}: {3}")
    @CsvSource({
        "3, 1, past, false",
        "3, 2, past, true",
        "2, 1, past, false",
        "4, 2, past, false",
        "4, 3, past, true",
        "3, 1, past wentBack, true",
        "7, 3, past joining, true",
        "5, 1, nothing, false",
        "5, 1, new, true",
        "5, 1, new past, false",
        "3, 1, ownsAll, true",
        "3, 1, ownsAll past, false"
    })
    void oneMemberIsBelievedOnlyWithOtherEvidence(
            int members, int consenting, String facts, boolean enough) {
        RemovalEvidence evidence =
                new RemovalEvidence(
                        members,
                        consenting,
                        facts.contains("wentBack"),
                        facts.contains("joining"),
                        facts.contains("new"),
                        facts.contains("ownsAll"),
                        facts.contains("past"));

        assertThat(evidence.isEnough()).isEqualTo(enough);
    }
}
