package dev.minidynamo.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.DecidingCause.Quorum;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.Vote;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The text for a missed quorum gives each fact once. */
class QuorumTextTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final NodeId N4 = new NodeId("n4");
    private static final List<NodeId> STRICT = List.of(N1, N2, N3);
    private static final Vote COUNTS = new Vote(N1, null, null);
    private static final Exclusion FULL = new Exclusion(Exclusion.Reason.FULL, "delete keys", null);
    private static final Exclusion DOWN = Exclusion.of(Exclusion.Reason.UNREACHABLE);

    private static String missed(Stage stage, List<NodeId> owners, Vote... votes) {
        return new QuorumText(
                        new Quorum(stage, Quorum.State.MISSED, 2, List.of(votes), owners, 0), N1)
                .text();
    }

    private static Vote hinted(NodeId owner, Exclusion reason) {
        return new Vote(owner, null, reason.withHintAt(N1));
    }

    @Test
    void theAdviceForFullNodesIsGivenOnce() {
        assertThat(missed(Stage.WRITE, STRICT, hinted(N3, FULL), COUNTS, new Vote(N2, null, FULL)))
                .endsWith(
                        "only n1 has confirmed it. n2 and n3 have no room: delete keys. n1 keeps a"
                                + " hint for n3. Only owners count, and hints do not.");
    }

    @Test
    void aHintIsClaimedOnlyForTheNodeThatGetsIt() {
        assertThat(missed(Stage.WRITE, STRICT, COUNTS, new Vote(N2, null, DOWN), hinted(N3, DOWN)))
                .contains("n1 cannot reach n2 and n3. n1 keeps a hint for n3.");
    }

    @Test
    void aFullFallbackIsIntroducedAndTheRuleForHintsIsGivenOnce() {
        assertThat(
                        missed(
                                Stage.WRITE,
                                List.of(),
                                COUNTS,
                                hinted(N2, DOWN),
                                hinted(N3, FULL),
                                new Vote(N4, N3, FULL)))
                .endsWith(
                        "n4 was asked in place of n3. n1 cannot reach n2, and keeps a hint for it."
                            + " n3 and n4 have no room: delete keys. n1 keeps a hint for n3. A hint"
                            + " on the same disk as n1's copy does not count.");
    }

    @Test
    void theHintsOfAnAgreementAreNotMentioned() {
        assertThat(
                        missed(
                                Stage.AGREEMENT_STORE,
                                STRICT,
                                COUNTS,
                                hinted(N2, FULL),
                                hinted(N3, FULL)))
                .endsWith("only n1 has agreed. n2 and n3 have no room: delete keys.");
    }
}
