package dev.minidynamo.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class RingMismatchTrackerTest {

    private static final NodeId N2 = new NodeId("n2");
    private static final long SECOND = 1_000_000_000;

    private long now;
    private final RingMismatchTracker rings = new RingMismatchTracker(() -> now);

    @Test
    void aRingThatIsBehindForAMomentIsNoNews(CapturedOutput output) {
        rings.refused(N2, "n2 has another ring");
        now += SECOND;
        rings.refused(N2, "n2 has another ring");
        assertThat(rings.peers()).containsExactly(N2);
        rings.accepted(N2);
        assertThat(rings.peers()).isEmpty();
        assertThat(output.getAll()).doesNotContain("n2");
    }

    @Test
    void theMismatchOfARemovedPeerIsForgotten() {
        rings.refused(N2, "n2 has another ring");
        rings.forget(N2);
        assertThat(rings.peers()).isEmpty();
    }

    @Test
    void aLastingMismatchAndItsEndAreEachLoggedOnce(CapturedOutput output) {
        for (int i = 0; i < 9; i++) {
            rings.refused(N2, "n2 has another ring");
            now += SECOND;
        }
        rings.accepted(N2);
        rings.accepted(N2);
        assertThat(output.getAll())
                .containsOnlyOnce("n2 has another ring")
                .containsOnlyOnce("n2 now has the same ring");
    }

    @Test
    void aRefusalByAnotherNodeAtThePeersAddressIsNotCalledAnotherRing(CapturedOutput output) {
        for (int i = 0; i < 9; i++) {
            rings.refused(N2, "n2 has another ring");
            rings.misdirected(N2, "n1 answered at the address of n2");
            now += SECOND;
        }
        rings.accepted(N2);
        assertThat(output.getAll())
                .containsOnlyOnce("n1 answered at the address of n2")
                .containsOnlyOnce("n2 answers at its address now")
                .doesNotContain(" ring");
    }
}
