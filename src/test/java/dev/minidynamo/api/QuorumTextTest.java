package dev.minidynamo.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.DecidingCause.Quorum;
import dev.minidynamo.store.coordinator.operation.DecidingCause.Stage;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.Vote;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Nodes that do not count for the same reason share a sentence, whether or not they get a hint. */
class QuorumTextTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");

    private static String withHintOnlyForN3(Exclusion reason) {
        List<Vote> votes =
                List.of(
                        new Vote(N3, null, reason.withHintAt(N1)),
                        new Vote(N1, null, null),
                        new Vote(N2, null, reason));
        return new QuorumText(
                        new Quorum(
                                Stage.WRITE, Quorum.State.MISSED, 2, votes, List.of(N1, N2, N3), 0),
                        N1)
                .text();
    }

    @Test
    void theAdviceForFullNodesIsGivenOnce() {
        assertThat(withHintOnlyForN3(new Exclusion(Exclusion.Reason.FULL, "delete keys", null)))
                .endsWith(
                        "only n1 has confirmed it. n2 and n3 have no room: delete keys. n1 keeps a"
                                + " hint for n3. Only owners count, and hints do not.");
    }

    @Test
    void aHintIsClaimedOnlyForTheNodeThatGetsIt() {
        assertThat(withHintOnlyForN3(Exclusion.of(Exclusion.Reason.UNREACHABLE)))
                .contains("n1 cannot reach n2 and n3. n1 keeps a hint for n3.");
    }
}
