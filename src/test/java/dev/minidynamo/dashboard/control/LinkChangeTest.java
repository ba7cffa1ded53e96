package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.List;

class LinkChangeTest {

    private static final List<NodeId> FIVE = SampleSnapshots.cluster(5).ids();

    @Test
    void aSplitSeparatesTheHalvesForTenMinutesByDefault() {
        assertThat(LinkChange.split(new ControlRequests.Split(null, null, false), FIVE).faults())
                .allMatch(fault -> fault.drop() && fault.seconds() == 600)
                .extracting(fault -> fault.a() + "-" + fault.b())
                .containsExactly("n1-n3", "n1-n4", "n1-n5", "n2-n3", "n2-n4", "n2-n5");
    }

    @Test
    void slowingANodeLeavesItsCutLinksCut() {
        ControlRequests.Link slow =
                new ControlRequests.Link("n3", null, "slow", 300, null, 60, false);

        assertThat(LinkChange.of(slow, FIVE, (_, peer) -> peer.value().equals("n1")).describe())
                .isEqualTo("the links of n3 to n2, n4 and n5 are slowed by 300 ms for 60 s");
        assertThatThrownBy(() -> LinkChange.of(slow, FIVE, (_, _) -> true))
                .hasMessage("All links of n3 are cut, so none can be slowed.");
    }

    @Test
    void oneNodeCannotBeSplit() {
        assertThatThrownBy(() ->
                        LinkChange.split(
                                new ControlRequests.Split(null, null, false), FIVE.subList(0, 1)))
                .hasMessage("The cluster has only one node, so it has no links.");
    }
}
