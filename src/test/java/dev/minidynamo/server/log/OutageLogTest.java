package dev.minidynamo.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.log.OutageSample.Counter;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus.Peer;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

import java.util.ArrayList;
import java.util.List;

class OutageLogTest {
    private final List<String> lines = new ArrayList<>();
    private final OutageLog log = new OutageLog((level, line) -> lines.add(level + " " + line));
    private long nowMillis = -5_000;
    private long timesDown;

    private void pass(int seconds, OutageSample sample) {
        for (int i = 0; i < seconds; i++) {
            log.check(sample, nowMillis += 1_000);
        }
    }

    private void peerIs(Liveness liveness, int seconds) {
        timesDown += liveness == Liveness.DOWN ? 1 : 0;
        for (long millis = 1_000; millis <= seconds * 1_000L; millis += 1_000) {
            long silent = liveness == Liveness.UP ? 0 : millis;
            Peer peer =
                    new Peer(
                            new NodeId("n3"),
                            liveness,
                            0,
                            silent,
                            millis,
                            0,
                            0,
                            true,
                            false,
                            timesDown,
                            "TIMEOUT",
                            false);
            pass(1, new OutageSample(List.of(peer), List.of(), false, false, 0));
        }
    }

    private static OutageSample counted(Counter... counters) {
        return new OutageSample(List.of(), List.of(counters), false, false, 0);
    }

    private static OutageSample own(boolean catchingUp, boolean refusesNewKeys, long keys) {
        return new OutageSample(List.of(), List.of(), catchingUp, refusesNewKeys, keys);
    }

    @Test
    void anOutageOfANightHasTwoLines() {
        peerIs(Liveness.UP, 5);
        peerIs(Liveness.DOWN, 8 * 3_600 + 300);
        peerIs(Liveness.UP, 600);

        assertThat(lines)
                .containsExactly(
                        "WARN n3 has been unreachable for 2 s (TIMEOUT).",
                        "INFO n3 is reachable again, after 8 h 5 min.");
    }

    @Test
    void aNewClusterStartsAndStopsWithoutALine() {
        pass(10, own(true, false, 0));
        peerIs(Liveness.DOWN, 20);
        peerIs(Liveness.UP, 5);
        peerIs(Liveness.SUSPECT, 2);
        peerIs(Liveness.UP, 5);
        peerIs(Liveness.DOWN, 1);

        assertThat(lines).isEmpty();
    }

    @Test
    void aPeerThatNeverStartsIsNamed() {
        peerIs(Liveness.DOWN, 600);

        assertThat(lines).containsExactly("WARN n3 has been unreachable for 30 s (TIMEOUT).");
    }

    @Test
    void aFlappingPeerGetsOneLineAMinuteAndTheLastLineIsTrue() {
        for (int i = 0; i < 360; i++) {
            peerIs(Liveness.UP, 5);
            peerIs(Liveness.DOWN, 5);
        }
        assertThat(lines).hasSizeBetween(60, 66);
        assertThat(lines.getLast()).endsWith("Outages since the last line about it: 6.");

        peerIs(Liveness.UP, 60);
        assertThat(lines.getLast()).contains("n3 is reachable");
    }

    @Test
    void failuresAreSummedUpOnceAMinute() {
        for (int second = 1; second <= 600; second++) {
            pass(1, counted(Counter.ofFailures("Dropped", 100L * Math.min(second, 70))));
        }

        assertThat(lines)
                .containsExactly(
                        "WARN Dropped: 100.",
                        "WARN Dropped: 6,000 more.",
                        "WARN Dropped: 900 more.");
    }

    @Test
    void aDeliveryIsLoggedAtItsEndAndCountsAnewForAMemberThatHasJoinedAgain() {
        pass(100, counted(new Counter(Level.INFO, "Delivered", 5, true)));
        pass(100, counted(new Counter(Level.INFO, "Delivered", 9, false)));
        pass(1, counted());
        pass(1, counted(new Counter(Level.INFO, "Delivered", 2, false)));

        assertThat(lines).containsExactly("INFO Delivered: 9.", "INFO Delivered: 2.");
    }

    @Test
    void catchingUpAndAFullMemoryHaveABeginningAndAnEnd() {
        pass(40, own(true, false, 10));
        pass(5, own(false, false, 1_000));
        pass(300, own(false, true, 2_000));
        pass(5, own(false, false, 500));

        assertThat(lines)
                .containsExactly(
                        "INFO This node catches up before its copies count in reads.",
                        "INFO This node has caught up enough to count in reads, after 40 s. Keys:"
                                + " 1,000.",
                        "WARN This node refuses new keys, because its memory for keys is full.",
                        "INFO This node takes new keys again, after 5 min.");
    }
}
