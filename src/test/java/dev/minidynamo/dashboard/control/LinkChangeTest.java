package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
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
    void aSplitObeysItsNodesAndSeconds() {
        ControlRequests.Split split = new ControlRequests.Split(List.of("n4"), 20, false);

        assertThat(LinkChange.split(split, FIVE).faults())
                .allMatch(fault -> fault.drop() && fault.seconds() == 20)
                .extracting(fault -> fault.a() + "-" + fault.b())
                .containsExactly("n4-n1", "n4-n2", "n4-n3", "n4-n5");
    }

    @Test
    void aSplitNamesTheEarlierCutsWithinItsSides() {
        LinkChange split =
                LinkChange.split(new ControlRequests.Split(List.of("n3"), null, false), FIVE);
        List<LinkFaultRequest> inForce = new ArrayList<>(split.faults());
        inForce.add(LinkFaultRequest.cut("n1", "n2"));
        inForce.add(new LinkFaultRequest(FIVE.get(3), FIVE.get(4), false, 300, 0, 60));

        assertThat(split.cutsWithinSides(inForce))
                .containsExactly("The link between n1 and n2 is still cut.");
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
