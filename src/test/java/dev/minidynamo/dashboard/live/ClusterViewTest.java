package dev.minidynamo.dashboard.live;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.hinted;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.view;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.waiting;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.with;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot.LastReport;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.dashboard.live.NodeFigures.Figure;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.function.Function;

/** What the pages show of each node, each link and the buttons. */
class ClusterViewTest {

    private static ClusterView shown(ClusterSnapshot snapshot) {
        return ClusterView.of(snapshot, Map.of());
    }

    static Function<ClusterView, String> figure(String node, Figure figure) {
        return view ->
                view.figures().stream()
                        .filter(figures -> figures.node().equals(node))
                        .findFirst()
                        .orElseThrow()
                        .text(figure);
    }

    private static LinkView link(ClusterView view, String a, String b) {
        return view.links().stream()
                .filter(link -> link.a().id().equals(a) && link.b().id().equals(b))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aSplitIsOneFaultAndANodeThatIsUpHasNoAge() {
        ClusterSnapshot split =
                SampleSnapshots.cut(SampleSnapshots.healthy(4), "n1-n3", "n1-n4", "n2-n3", "n2-n4");
        assertThat(ClusterView.of(split, Map.of()))
                .returns("1", view -> view.health().faults())
                .returns("side 2", view -> view.head("n3").sideName())
                .returns("", view -> view.head("n3").detail());
    }

    @Test
    void theTotalOfAntiEntropyIsNotTakenForItsLastRound() {
        Map<String, Object> rounds =
                Map.of("lastRunMillis", SampleSnapshots.NOW, "lastPeer", "n3", "totalPulled", 30);

        assertThat(shown(SampleSnapshots.told(healthy(3), "n1", Map.of("antiEntropy", rounds))))
                .returns(
                        "0 s ago with n3; 30 keys pulled since its start",
                        figure("n1", Figure.ANTI_ENTROPY));
    }

    @Test
    void aNodeThatCannotCatchUpSaysForWhichNodeItWaits() {
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP);
        assertThat(shown(waiting(all, "n3", "n2")))
                .returns("waits for n2", view -> view.head("n3").detail());
    }

    @Test
    void eachNodeOfASplitNamesItsSideAndALineRunsBetweenTheSides() {
        assertThat(shown(cut(healthy(3), "n1-n2", "n2-n3")))
                .returns("side 1", view -> view.head("n1").sideName())
                .returns("side 2", view -> view.head("n2").sideName())
                .returns("side 1", view -> view.head("n3").sideName())
                .returns(false, view -> view.head("n1").divided())
                .returns(true, view -> view.head("n2").divided())
                .returns(true, view -> view.head("n3").divided());
        assertThat(shown(cut(healthy(3), "n1-n2")))
                .returns("", view -> view.head("n2").sideName())
                .returns(false, view -> view.head("n2").divided());
    }

    @Test
    void theDivergenceIsUnknownWhileANodeIsDown() {
        assertThat(shown(snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP)))
                .returns("unknown", figure("n2", Figure.LACKING));
    }

    @Test
    void aSilentNodeKeepsItsLastFiguresWithTheirAge() {
        ClusterView live =
                shown(hinted(37, NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP));
        assertThat(live)
                .returns("1,204", figure("n2", Figure.KEYS))
                .returns("as of 14 s ago", view -> view.head("n2").asOf())
                // The uptime of a silent node does not advance.
                .returns("30 s", figure("n2", Figure.UPTIME))
                .returns("44 s", figure("n3", Figure.UPTIME));
        assertThat(live)
                .returns(true, view -> view.head("n2").stale())
                .returns(false, view -> view.head("n2").controls().kill());
        assertThat(live).returns("", view -> view.head("n1").asOf());
        assertThat(live).returns(true, view -> view.head("n2").controls().restart());
    }

    @Test
    void aNodeThatHasNeverAnsweredShowsDashesInsteadOfZeros() {
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP);
        NodeSnapshot silent =
                new NodeSnapshot(
                        view("n2", ProcessState.STARTING, ""),
                        NodeCondition.STARTING,
                        NOW,
                        LastReport.NOTHING);
        assertThat(shown(with(all, silent)))
                .returns("–", figure("n2", Figure.KEYS))
                .returns("–", figure("n2", Figure.UPTIME))
                .returns("has not answered yet", view -> view.head("n2").asOf());
    }

    @Test
    void copiesThatDifferAreCountedAlthoughANodeHasNeverAnswered() {
        NodeSnapshot silent =
                new NodeSnapshot(
                        view("n2", ProcessState.STARTING, ""),
                        NodeCondition.STARTING,
                        NOW,
                        LastReport.NOTHING);
        SampleCopies copies = new SampleCopies();
        copies.copy("tea", "black", 60_000, "n3").copy("tea", "mint", 30_000, "n1");
        assertThat(shown(copies.in(with(healthy(3), silent))))
                .returns("at least 1", figure("n3", Figure.LACKING))
                .returns("–", figure("n2", Figure.LACKING));
    }

    @Test
    void aNodeThatDiedByItselfIsShownWithItsReason() {
        String reason = "It ended by itself, exit status 137; it is started again.";
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP);
        NodeSnapshot crashed =
                new NodeSnapshot(
                        view("n2", ProcessState.CRASHED, reason),
                        NodeCondition.DOWN,
                        NOW - 2_000,
                        LastReport.NOTHING);
        assertThat(shown(with(all, crashed)))
                .returns("down", view -> view.head("n2").word())
                .returns("for 2 s · " + reason, view -> view.head("n2").detail());
    }

    @Test
    void whereNoProcessCanBePausedThePageSaysWhyInsteadOfOfferingIt() {
        NodeProcessView onWindows =
                new NodeProcessView(
                        new NodeId("n1"), "n1:1", ProcessState.UP, 7L, 0, null, 0, "", false);
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP);
        NodeSnapshot n1 =
                new NodeSnapshot(
                        onWindows, NodeCondition.UP, NOW, all.nodes().getFirst().lastReport());
        assertThat(shown(with(all, n1)))
                .returns(false, view -> view.head("n1").controls().pause())
                .returns(true, view -> view.head("n1").controls().kill())
                .matches(view -> view.head("n1").detail().contains("no SIGSTOP"));
    }

    @Test
    void anActionUnderWayIsShownAndTakesTheButtonsAway() {
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP);
        ClusterView live = ClusterView.of(all, Map.of("n2", "killing…"));
        assertThat(live)
                .returns("killing…", view -> view.head("n2").word())
                .returns(false, view -> view.head("n2").controls().kill());
        assertThat(live).returns(true, view -> view.head("n1").controls().kill());
    }

    @Test
    void aCutLinkIsShownWithTheTimeItHasLeft() {
        ClusterView live =
                shown(cut(snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP), "n3-n1"));
        assertThat(live)
                .returns("cut", view -> link(view, "n1", "n3").state())
                .returns("ok", view -> link(view, "n1", "n2").state());
        assertThat(live).returns("cut, ends in 21 s", view -> link(view, "n1", "n3").fault());
        assertThat(live)
                .returns("1", view -> view.health().faults())
                .returns("degraded", view -> view.health().level());
    }
}
