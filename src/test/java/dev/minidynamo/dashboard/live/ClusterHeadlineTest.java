package dev.minidynamo.dashboard.live;

import static dev.minidynamo.api.NodeCondition.CUT_OFF;
import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.PAUSED;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.hinted;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.waiting;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.with;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

class ClusterHeadlineTest {

    private static String headline(ClusterSnapshot snapshot) {
        return new ClusterHeadline(snapshot).text();
    }

    @Test
    void itSaysWhatIsWrongAndWhoKeepsTheHints() {
        assertThat(headline(healthy(3)))
                .isEqualTo("All 3 nodes are up, and reads and writes succeed.");
        assertThat(headline(hinted(4, UP, DOWN, UP)))
                .isEqualTo("n2 is down, but writes go on; n1 keeps 4 hints for n2.");
        assertThat(headline(hinted(1, UP, UP, UP)))
                .isEqualTo("All 3 nodes are up; n1 keeps 1 hint for n2.");
        assertThat(headline(snapshot(UP, DOWN, PAUSED)))
                .isEqualTo(
                        "n2 is down and n3 is paused, so reads and writes are refused (R=2, W=2).");
        assertThat(headline(snapshot(UP, UP, DOWN, DOWN, DOWN)))
                .isEqualTo("n3, n4 and n5 are down, so some keys cannot be read.");
    }

    @Test
    void besideTheBarsOfKeysItHasNoNumberOfHints() {
        assertThat(new ClusterHeadline(hinted(4, UP, DOWN, UP)).textBesideBars())
                .isEqualTo("n2 is down, but writes go on; n1 keeps hints for n2.");
    }

    @Test
    void itSaysThatOnlySloppyWritesGoOnIfSomeKeysHaveTooFewOwners() {
        assertThat(headline(snapshot(UP, DOWN, DOWN, UP)))
                .isEqualTo("n2 and n3 are down, but sloppy writes go on.");
    }

    @Test
    void itSaysSplitOnlyIfTheCutsDivideTheNodes() {
        assertThat(headline(cut(healthy(3), "n1-n2")))
                .isEqualTo("The link between n1 and n2 is cut, but writes go on.");
        assertThat(headline(cut(snapshot(CUT_OFF, UP, UP), "n1-n2", "n1-n3")))
                .isEqualTo(
                        "The network is split (n1 | n2, n3), so writes with W=2 succeed only"
                                + " through n2 and n3.");
        assertThat(headline(cut(snapshot(UP, UP, DOWN), "n1-n2")))
                .startsWith("The network is split (n1 | n2) and n3 is down, so ");
    }

    @Test
    void aMinorityOfWNodesTakesWritesToo() {
        ClusterSnapshot five = snapshot(CUT_OFF, CUT_OFF, UP, UP, UP);
        assertThat(headline(cut(five, "n1-n3", "n1-n4", "n1-n5", "n2-n3", "n2-n4", "n2-n5")))
                .isEqualTo(
                        "The network is split (n1, n2 | n3, n4, n5), but each side takes sloppy"
                                + " writes.");
    }

    @Test
    void itNamesTheDefaultROfTheReadsThatAreRefused() {
        Ring ring =
                new Ring(
                        new ClusterConfig("demo", SampleSnapshots.cluster(3).nodes(), 64, 3, 3, 1));
        ClusterSnapshot cluster =
                new ClusterSnapshot(NOW, ring, snapshot(UP, DOWN, UP).nodes(), List.of());

        assertThat(new ClusterHeadline(cluster, true).text())
                .contains("reads with the default R=3 are refused");
    }

    @Test
    void theBriefFormLeavesOutWhatTheBigScreenDraws() {
        assertThat(new ClusterHeadline(hinted(4, UP, DOWN, UP)).brief()).isEqualTo("n2 is down.");
        assertThat(new ClusterHeadline(snapshot(UP, DOWN, DOWN), true).brief())
                .endsWith("are refused (default R=2, W=2).");
        assertThat(
                        new ClusterHeadline(cut(snapshot(CUT_OFF, UP, UP), "n1-n2", "n1-n3"), true)
                                .brief())
                .contains("writes with the default W=2 succeed only through n2 and n3");
        assertThat(new ClusterHeadline(cut(snapshot(CUT_OFF, UP, UP), "n1-n2", "n1-n3")).brief())
                .isEqualTo(
                        "The network is split, so writes with W=2 succeed only through n2 and n3.");
    }

    @Test
    void itSaysWhatTwoOfThreeNewNodesWaitForAndWhatTheyServe() {
        ClusterSnapshot cluster = snapshot(UP, UP, DOWN);
        for (String node : List.of("n1", "n2")) {
            cluster =
                    told(
                            cluster,
                            node,
                            Map.of(
                                    "ringFingerprint",
                                            Long.toHexString(cluster.ring().fingerprint()),
                                    "standing", "FIRST_START",
                                    "synchronised", false,
                                    "pendingPartitions", List.of(List.of(0, 9)),
                                    "antiEntropy", Map.of("waitsFor", List.of("n3"))));
        }
        assertThat(headline(cluster))
                .isEqualTo(
                        "n3 is down and n1 and n2 wait for n3, so only keys on n1 and n2 can be"
                                + " read.");
    }

    @Test
    void aNodeThatHasLostItsDiskIsNotCalledNew() {
        ClusterSnapshot cluster = snapshot(UP, UP, DOWN);
        Map<String, Object> emptied =
                Map.of(
                        "ringFingerprint", Long.toHexString(cluster.ring().fingerprint()),
                        "standing", "FIRST_START",
                        "synchronised", false,
                        "pendingPartitions", List.of(List.of(0, 9)),
                        "antiEntropy", Map.of("waitsFor", List.of("n1", "n3")));

        assertThat(headline(told(cluster, "n2", emptied)))
                .startsWith("n3 is down and n2 waits for n1 and n3,");
    }

    @Test
    void itNamesTheNodeWithoutWhichAnotherCannotCatchUp() {
        assertThat(headline(waiting(snapshot(UP, DOWN, UP, UP, UP), "n5", "n2")))
                .startsWith("n2 is down and n5 needs n2 to catch up, ");
    }

    /** n2 started 20 seconds ago. Both n2 and n3 have been up for 12 seconds. */
    @ParameterizedTest
    @CsvSource({
        "60, 60, n2 is back: it loaded a snapshot and replayed 0 records of its log",
        "60, 21, n2 is back",
        "3, 60, All 3 nodes are up",
        "60, 3, All 3 nodes are up"
    })
    void aRestartIsNewsOnlyUntilAnotherFault(int n1UpSeconds, int linkFaultSeconds, String start) {
        long started = NOW - 20_000;
        ClusterSnapshot all =
                told(
                        healthy(3),
                        "n2",
                        Map.of(
                                "ringFingerprint",
                                Long.toHexString(healthy(3).ring().fingerprint()),
                                "startedMillis",
                                started,
                                "clock",
                                Map.of("wallMillis", NOW)));
        NodeSnapshot n1 = all.nodes().getFirst();
        all =
                with(
                        all,
                        new NodeSnapshot(
                                n1.view(), UP, NOW - 1000L * n1UpSeconds, n1.lastReport()));
        LocalCopiesReport report =
                JsonMapping.MAPPER.readValue(
                        """
                        {"startedMillis": %d, "keys": [], "hintsReceived": 4,
                         "start": {"snapshotKeys": 1, "recovery": {"torn": [], "damage": []}}}
                        """
                                .formatted(started),
                        LocalCopiesReport.class);
        ClusterCopies copies =
                new ClusterCopies(
                        Map.of(new NodeId("n2"), LatestNodeCopiesReport.NONE.after(report, NOW)),
                        List.of());
        long linkFault = NOW - 1000L * linkFaultSeconds;

        assertThat(
                        headline(
                                new ClusterSnapshot(
                                        NOW,
                                        all.ring(),
                                        all.nodes(),
                                        List.of(),
                                        copies,
                                        linkFault)))
                .startsWith(start);
    }

    /** n2 started 5 seconds ago. All nodes have been up for {@code upSeconds}. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "12 | n2 is back: it replayed 7 records of its log.",
                "2 | All 3 nodes are up, and reads and writes succeed."
            })
    void aRestartWithoutHintsIsNewsUnlessAllNodesHaveStarted(int upSeconds, String expected) {
        String ring = Long.toHexString(healthy(3).ring().fingerprint());
        ClusterSnapshot all =
                told(
                        healthy(3),
                        "n2",
                        Map.of(
                                "ringFingerprint",
                                ring,
                                "startedMillis",
                                NOW - 5_000,
                                "clock",
                                Map.of("wallMillis", NOW)));
        for (NodeSnapshot node : all.nodes()) {
            all =
                    with(
                            all,
                            new NodeSnapshot(
                                    node.view(), UP, NOW - 1000L * upSeconds, node.lastReport()));
        }

        assertThat(headline(new SampleCopies().started("n2", null, 7).in(all))).isEqualTo(expected);
    }

    @Test
    void nodesThatReturnTogetherAreNamedTogether() {
        ClusterSnapshot all = healthy(3);
        String ring = Long.toHexString(all.ring().fingerprint());
        for (String id : List.of("n2", "n3")) {
            all =
                    told(
                            all,
                            id,
                            Map.of(
                                    "ringFingerprint",
                                    ring,
                                    "startedMillis",
                                    NOW - 20_000,
                                    "clock",
                                    Map.of("wallMillis", NOW)));
        }
        NodeSnapshot n1 = all.nodes().getFirst();
        NodeSnapshot n2 = all.nodes().get(1);
        all = with(all, new NodeSnapshot(n1.view(), UP, NOW - 60_000, n1.lastReport()));
        all = with(all, new NodeSnapshot(n2.view(), UP, NOW - 14_000, n2.lastReport()));

        assertThat(
                        headline(
                                new SampleCopies()
                                        .started("n2", null, 7)
                                        .started("n3", null, 2)
                                        .in(all)))
                .isEqualTo("n2 and n3 are back: they replayed 9 records of their logs.");
    }

    @ParameterizedTest
    @CsvSource({"STARTING, starting", "UP, not in the ring"})
    void aNodeOutsideTheRingIsStartingOnlyUntilItsProcessIsUp(ProcessState state, String word) {
        ClusterSnapshot four = snapshot(UP, UP, UP, NodeCondition.STARTING);
        NodeSnapshot n4 =
                new NodeSnapshot(
                        SampleSnapshots.view("n4", state, ""),
                        NodeCondition.STARTING,
                        NOW,
                        four.nodes().getLast().lastReport());
        ClusterSnapshot sample =
                new ClusterSnapshot(NOW, healthy(3).ring(), with(four, n4).nodes(), List.of());

        assertThat(headline(sample)).startsWith("n4 is " + word).containsOnlyOnce("n4");
        assertThat(ClusterView.of(sample, Map.of()).heads().getLast().word()).isEqualTo(word);
    }
}
