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

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeCondition;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot.LastReport;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** The values that keep the page up to date: those of each node, each link and the buttons. */
class LivePageTextsTest {

    private static Map<String, String> values(ClusterSnapshot snapshot) {
        return LivePageTexts.of(ClusterView.of(snapshot, Map.of()));
    }

    @Test
    void aSplitIsOneFaultAndANodeThatIsUpHasNoAge() {
        ClusterSnapshot split =
                SampleSnapshots.cut(SampleSnapshots.healthy(4), "n1-n3", "n1-n4", "n2-n3", "n2-n4");
        assertThat(LivePageTexts.of(ClusterView.of(split, Map.of())))
                .containsEntry("faults", "1")
                .containsEntry("n3.side", "side 2")
                .containsEntry("n3.detail", "");
    }

    @Test
    void hintsThatWereDeliveredToAnEarlierProcessAreNotCounted() {
        Map<String, String> live =
                values(hinted(0, NodeCondition.UP, NodeCondition.UP, NodeCondition.UP));
        assertThat(live.get("n2.state")).isEqualTo("up for 12 s");
    }

    @Test
    void theTotalOfAntiEntropyIsNotTakenForItsLastRound() {
        Map<String, Object> rounds =
                Map.of("lastRunMillis", SampleSnapshots.NOW, "lastPeer", "n3", "totalPulled", 30);

        assertThat(values(SampleSnapshots.told(healthy(3), "n1", Map.of("antiEntropy", rounds))))
                .containsEntry("n1.ae", "0 s ago with n3; 30 keys pulled since its start");
    }

    @Test
    void aNodeThatCannotCatchUpSaysForWhichNodeItWaits() {
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP);
        assertThat(values(waiting(all, "n3", "n2")))
                .containsEntry("n3.detail", "waits for n2")
                .containsEntry("n3.state", "up for 12 s · waits for n2");
    }

    @Test
    void eachNodeOfASplitNamesItsSideAndALineRunsBetweenTheSides() {
        assertThat(values(cut(healthy(3), "n1-n2", "n2-n3")))
                .containsEntry("n1.side", "side 1")
                .containsEntry("n2.side", "side 2")
                .containsEntry("n3.side", "side 1")
                .containsEntry("n1.divided", "")
                .containsEntry("n2.divided", "true")
                .containsEntry("n3.divided", "true");
        assertThat(values(cut(healthy(3), "n1-n2")))
                .containsEntry("n2.side", "")
                .containsEntry("n2.divided", "");
    }

    @Test
    void theDivergenceIsUnknownWhileANodeIsDown() {
        assertThat(values(snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP)))
                .containsEntry("n2.divergence", "unknown");
    }

    @Test
    void aSilentNodeKeepsItsLastFiguresWithTheirAge() {
        Map<String, String> live =
                values(hinted(37, NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP));
        assertThat(live)
                .containsEntry("n2.keys", "1,204")
                .containsEntry("n2.asof", "as of 14 s ago")
                // The uptime of a silent node does not advance.
                .containsEntry("n2.uptime", "30 s")
                .containsEntry("n3.uptime", "44 s");
        assertThat(live).containsEntry("n2.stale", "true").containsEntry("n2.no-kill", "true");
        assertThat(live).containsEntry("n1.asof", "").containsEntry("n1.hints", "n2: 37");
        assertThat(live).containsEntry("n2.no-restart", "");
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
        assertThat(values(with(all, silent)))
                .containsEntry("n2.keys", "–")
                .containsEntry("n2.uptime", "–")
                .containsEntry("n2.asof", "has not answered yet");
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
        assertThat(values(copies.in(with(healthy(3), silent))))
                .containsEntry("n3.divergence", "at least 1")
                .containsEntry("n2.divergence", "–");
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
        assertThat(values(with(all, crashed)))
                .containsEntry("n2.word", "down")
                .containsEntry("n2.detail", "for 2 s · " + reason);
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
        assertThat(values(with(all, n1)))
                .containsEntry("n1.no-pause", "true")
                .containsEntry("n1.no-kill", "")
                .hasEntrySatisfying("n1.detail", words -> assertThat(words).contains("no SIGSTOP"));
    }

    @Test
    void aConfirmationIsNeededOnlyIfWritesWouldStop() {
        Map<String, String> whole =
                values(snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP));
        Map<String, String> thin =
                values(snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP));
        assertThat(whole).containsEntry("n1.confirm", "");
        assertThat(thin).containsEntry("n1.confirm", "true").containsEntry("n2.confirm", "");
        assertThat(whole).containsEntry("link.n1.n3.confirm", "");
        assertThat(thin)
                .containsEntry("link.n1.n3.confirm", "true")
                .containsEntry("link.n3.n1.confirm", "true")
                .containsEntry("link.n1.n2.confirm", "");
    }

    @Test
    void aSplitSeparatesTheHalvesAndNeedsAConfirmationIfWritesWouldStop() {
        NodeCondition up = NodeCondition.UP;
        assertThat(healthy(5).split())
                .extracting(link -> link.a() + "-" + link.b())
                .containsExactly("n1-n3", "n1-n4", "n1-n5", "n2-n3", "n2-n4", "n2-n5");
        assertThat(values(healthy(3))).containsEntry("split.confirm", "");
        assertThat(values(snapshot(up, up, NodeCondition.DOWN)))
                .containsEntry("split.confirm", "true");
    }

    @Test
    void anActionUnderWayIsShownAndTakesTheButtonsAway() {
        ClusterSnapshot all = snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP);
        Map<String, String> live = LivePageTexts.of(ClusterView.of(all, Map.of("n2", "killing…")));
        assertThat(live).containsEntry("n2.word", "killing…").containsEntry("n2.no-kill", "true");
        assertThat(live).containsEntry("n1.no-kill", "");
    }

    @Test
    void aCutLinkIsShownWithTheTimeItHasLeft() {
        Map<String, String> live =
                values(
                        cut(
                                snapshot(NodeCondition.UP, NodeCondition.UP, NodeCondition.UP),
                                "n3-n1"));
        assertThat(live).containsEntry("link.n1.n3", "cut").containsEntry("link.n1.n2", "ok");
        assertThat(live).containsEntry("link.n1.n3.text", "cut, ends in 21 s");
        assertThat(live).containsEntry("faults", "1").containsEntry("health.level", "degraded");
    }
}
