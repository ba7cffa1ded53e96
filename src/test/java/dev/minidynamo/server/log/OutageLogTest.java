package dev.minidynamo.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.log.OutageSample.Counter;
import dev.minidynamo.server.log.OutageSample.Counter.Kind;
import dev.minidynamo.server.log.OutageSample.Hints;
import dev.minidynamo.server.log.OutageSample.Peer;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.hints.EndedHints;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.RecoveryResult;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/** Gives the log one sample a second, of a node with the peer n3. */
class OutageLogTest {
    private static final NodeProblem NO_QUORUM = new NodeProblem(NodeProblem.QUORUM, "No quorum.");

    private final List<String> lines = new ArrayList<>();
    private final OutageLog log = new OutageLog((level, line) -> lines.add(level + " " + line));
    private long nowMillis = -5_000;

    private boolean isMember = true;
    private Liveness liveness = Liveness.UP;
    private long silentMillis;
    private long timesDown;
    private long hints;
    private long delivered;
    private long dropped;
    private long expired;
    private long takenOver;
    private long failures;
    private long repairs;
    private boolean repairsUnderWay;
    private List<NodeProblem> problems = List.of();
    private boolean catchingUp;
    private boolean refusesNewKeys;
    private long keys;

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            silentMillis = liveness == Liveness.UP ? 0 : silentMillis + 1_000;
            NodeId id = new NodeId("n3");
            Peer peer = new Peer(id, liveness, silentMillis, timesDown, "why");
            EndedHints ended = new EndedHints(delivered, dropped, expired, takenOver);
            List<Counter> counters =
                    List.of(
                            Counter.ofFailures("Failed", failures),
                            new Counter(Kind.REPAIRS, "Repaired", repairs, repairsUnderWay));
            log.check(
                    new OutageSample(
                            isMember ? List.of(peer) : List.of(),
                            List.of(new Hints(id, hints, ended)),
                            counters,
                            problems,
                            catchingUp,
                            refusesNewKeys,
                            keys),
                    nowMillis += 1_000);
        }
    }

    private void peerIs(Liveness state, int seconds) {
        timesDown += state == Liveness.DOWN ? 1 : 0;
        liveness = state;
        pass(seconds);
    }

    private void failEachSecond(int seconds) {
        for (int i = 0; i < seconds; i++) {
            failures += 10;
            pass(1);
        }
    }

    private void deliverHints() {
        delivered += hints;
        hints = 0;
    }

    private void start(@Nullable Long snapshotKeys, long records) {
        RecoveryResult recovery = new RecoveryResult(records, 0, List.of(), List.of(), List.of());
        log.logReplay(new StoreStatus.Start(200, snapshotKeys, recovery, List.of()), 9, nowMillis);
    }

    @Test
    void aStartSaysWhatItHasLoadedUnlessTheFolderWasEmpty() {
        start(null, 0);
        start(null, 1_637);
        start(8L, 1);

        assertThat(lines)
                .containsExactly(
                        "INFO Replayed 1,637 records of the write-ahead log in 200 ms. Keys: 9.",
                        "INFO Loaded a snapshot, and replayed 1 record of the write-ahead log in"
                                + " 200 ms. Keys: 9.");
    }

    @Test
    void aPeerThatCameUpAndDiedBetweenTwoSamplesIsReportedAtOnce() {
        peerIs(Liveness.DOWN, 5);
        silentMillis = 0;
        peerIs(Liveness.DOWN, 2);

        assertThat(lines).containsExactly("WARN n3 has been unreachable for 2 s (why).");
    }

    @Test
    void anOutageOfANightHasFourLines() {
        peerIs(Liveness.UP, 5);
        hints = 3;
        peerIs(Liveness.DOWN, 8 * 3_600 + 300);
        hints = 2_000;
        peerIs(Liveness.UP, 3);
        deliverHints();
        pass(600);

        assertThat(lines)
                .containsExactly(
                        "WARN n3 has been unreachable for 2 s (why).",
                        "INFO Keeping hints for n3 until it is back. Hints so far: 3.",
                        "INFO n3 is reachable again, after 8 h 5 min.",
                        "INFO No hints for n3 are left. Delivered: 2,000.");
    }

    @Test
    void aNewClusterStartsAndStopsWithoutALine() {
        catchingUp = true;
        peerIs(Liveness.DOWN, 20);
        catchingUp = false;
        peerIs(Liveness.UP, 5);
        repairs++;
        peerIs(Liveness.SUSPECT, 2);
        peerIs(Liveness.UP, 5);
        peerIs(Liveness.DOWN, 1);

        assertThat(lines).isEmpty();
    }

    @Test
    void aPeerThatNeverStartsIsNamedAfterTheHintsForIt() {
        hints = 4;
        peerIs(Liveness.DOWN, 600);

        assertThat(lines)
                .containsExactly(
                        "INFO Keeping hints for n3 until it is back. Hints so far: 4.",
                        "WARN n3 has been unreachable for 30 s (why).");
    }

    @Test
    void aShortOutageRefersToNoEarlierLine() {
        peerIs(Liveness.UP, 5);
        peerIs(Liveness.DOWN, 1);
        peerIs(Liveness.UP, 5);

        assertThat(lines).containsExactly("WARN n3 is reachable again, after a short outage.");
    }

    @Test
    void aFlappingPeerGetsOneLineAMinuteForEachSubjectAndTheLastLinesAreTrue() {
        for (int i = 0; i < 360; i++) {
            deliverHints();
            problems = List.of();
            peerIs(Liveness.UP, 5);
            hints = 10;
            problems = List.of(NO_QUORUM);
            peerIs(Liveness.DOWN, 5);
        }
        for (String subject : List.of("reachable", "ints for n3", "quorum")) {
            assertThat(linesWith(subject)).as(subject).hasSizeBetween(60, 66);
        }
        assertThat(linesWith("reachable").getLast()).endsWith("Outages in the last 52 s: 6.");

        deliverHints();
        problems = List.of();
        peerIs(Liveness.UP, 120);
        assertThat(linesWith("reachable").getLast()).contains("n3 is reachable");
        assertThat(linesWith("ints for n3").getLast()).contains("No hints for n3 are left");
        assertThat(linesWith("quorum").getLast()).contains("A problem is over");
        assertThat(linesWith("Delivered").stream().mapToLong(OutageLogTest::deliveredIn).sum())
                .isEqualTo(3_600);
    }

    private List<String> linesWith(String text) {
        return lines.stream().filter(line -> line.contains(text)).toList();
    }

    private static long deliveredIn(String line) {
        return Long.parseLong(line.replaceFirst(".*Delivered: (\\d+)\\..*", "$1"));
    }

    @Test
    void anEndThatHadToWaitSaysHowLateItIs() {
        peerIs(Liveness.UP, 1);
        for (int outage = 1; outage <= 4; outage++) {
            hints = 1;
            problems = List.of(NO_QUORUM);
            peerIs(Liveness.DOWN, outage < 4 ? 2 : 60);
            deliverHints();
            problems = List.of();
            peerIs(Liveness.UP, 1);
        }
        lines.clear();
        pass(60);

        assertThat(lines)
                .containsExactly(
                        "INFO A problem is over: this node could not reach enough nodes for a"
                                + " quorum. This line is 51 s late.",
                        "INFO n3 is reachable again, after 60 s. This line is 53 s late.",
                        "INFO No hints for n3 are left. Delivered: 1. This line is 52 s late.");
    }

    @Test
    void aHealthyClusterKeepsHintsAndRepairsCopiesWithoutALine() {
        for (int i = 0; i < 100; i++) {
            hints = 5;
            repairs++;
            peerIs(Liveness.SUSPECT, 2);
            deliverHints();
            peerIs(Liveness.UP, 3);
        }
        assertThat(lines).isEmpty();

        hints = 2;
        peerIs(Liveness.DOWN, 5);
        deliverHints();
        repairs++;
        peerIs(Liveness.UP, 1);
        assertThat(lines)
                .endsWith("INFO No hints for n3 are left. Delivered: 2.", "INFO Repaired: 1.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"outage of a peer", "short outage", "restart", "catch-up", "pause"})
    void repairsAreLoggedForTenMinutesAfter(String cause) {
        pass(1);
        switch (cause) {
            case "outage of a peer" -> peerIs(Liveness.DOWN, 900);
            case "short outage" -> timesDown++;
            case "restart" -> start(null, 1);
            case "catch-up" -> {
                keys = 1;
                catchingUp = true;
                pass(900);
                catchingUp = false;
            }
            default -> nowMillis += 5_000;
        }
        peerIs(Liveness.UP, 590);
        lines.clear();
        repairs += 2;
        pass(20);
        repairs += 3;
        pass(600);

        assertThat(lines).containsExactly("INFO Repaired: 2.");
    }

    @Test
    void aLongRepairIsLoggedAtItsEnd() {
        start(null, 1);
        lines.clear();
        repairsUnderWay = true;
        for (int second = 0; second < 900; second++) {
            repairs += 100;
            pass(1);
        }
        repairsUnderWay = false;
        pass(100);

        assertThat(lines).containsExactly("INFO Repaired: 90,000, between 15 min and 1 s ago.");
    }

    @Test
    void theNumberOfHintsIsFollowedWithPausesThatDoubleAndBeginAnewInEachOutage() {
        peerIs(Liveness.UP, 1);
        for (int outage = 0; outage < 2; outage++) {
            lines.clear();
            peerIs(Liveness.DOWN, 5);
            for (int second = 0; second < 12; second++) {
                hints += 100;
                pass(1);
            }
            pass(600);
            assertThat(linesWith("Keeping").stream().map(line -> line.split("far: ", 2)[1]))
                    .containsExactly("100.", "400.", "1,000.", "1,200.");
            deliverHints();
            peerIs(Liveness.UP, 1);
        }
    }

    @Test
    void hintsThatGrowForADayHaveAFewDozenLines() {
        peerIs(Liveness.DOWN, 5);
        for (int second = 0; second < 24 * 3_600; second++) {
            hints++;
            pass(1);
        }
        pass(3_600);

        assertThat(linesWith("Keeping"))
                .hasSizeBetween(24, 36)
                .last()
                .asString()
                .endsWith("86,400.");
    }

    @Test
    void growingHintsForAFlappingPeerDoNotFloodTheLog() {
        for (int i = 0; i < 360; i++) {
            deliverHints();
            peerIs(Liveness.UP, 5);
            peerIs(Liveness.DOWN, 0);
            for (int second = 0; second < 5; second++) {
                hints += 1 + i;
                pass(1);
            }
        }

        assertThat(linesWith("ints for n3")).as("in an hour").hasSizeLessThan(110);
    }

    @Test
    void theLastLineCountsEachWayInWhichHintsHaveEnded() {
        hints = 6;
        peerIs(Liveness.DOWN, 5);
        hints = 0;
        delivered = 1;
        dropped = 2;
        expired = 3;
        pass(1);

        assertThat(lines)
                .endsWith("INFO No hints for n3 are left. Delivered: 1. Dropped: 2. Expired: 3.");
    }

    @Test
    void theHintsForARemovedMemberHaveAnEndAndCountAnewIfItJoinsAgain() {
        hints = 1_200;
        peerIs(Liveness.DOWN, 5);
        isMember = false;
        hints = 700;
        takenOver = 500;
        pass(10);
        hints = 0;
        takenOver = 1_200;
        pass(1);
        isMember = true;
        hints = 2;
        pass(1);
        deliverHints();
        pass(1);

        assertThat(linesWith("ints for n3"))
                .containsExactly(
                        "INFO Keeping hints for n3 until it is back. Hints so far: 1,200.",
                        "INFO No hints for n3 are left. Delivered: 0. Taken over after the removal"
                                + " of n3: 1,200.",
                        "INFO Keeping hints for n3 until it is back. Hints so far: 2.",
                        "INFO No hints for n3 are left. Delivered: 2.");
    }

    @Test
    void theFailuresOfEachDemonstrationAreLoggedAtItsBeginningAndRightAfterItsEnd() {
        for (int demonstration = 0; demonstration < 3; demonstration++) {
            lines.clear();
            failEachSecond(1);
            assertThat(lines).singleElement().asString().startsWith("WARN Failed: 10");
            failEachSecond(20);
            pass(2);
            assertThat(lines)
                    .hasSize(2)
                    .endsWith("WARN Failed: 200 more, between 21 s and 2 s ago.");
        }
    }

    @Test
    void endlessFailuresAreSummedUpOnceAMinute() {
        failEachSecond(130);

        assertThat(lines)
                .containsExactly(
                        "WARN Failed: 10.",
                        "WARN Failed: 610 more, in the last 60 s.",
                        "WARN Failed: 610 more, in the last 60 s.");
    }

    @Test
    void scatteredFailuresGetABurstAndThenSayWhenTheyHappened() {
        for (int i = 0; i < 7; i++) {
            failEachSecond(1);
            pass(4);
        }
        assertThat(lines).hasSize(6).endsWith("WARN Failed: 10 more.");

        pass(600);
        assertThat(lines).hasSize(7).endsWith("WARN Failed: 10 more, 30 s ago.");
    }

    @Test
    void catchingUpAndAFullMemoryHaveABeginningAndAnEnd() {
        catchingUp = true;
        keys = 10;
        pass(40);
        catchingUp = false;
        keys = 1_000;
        pass(5);
        refusesNewKeys = true;
        pass(300);
        refusesNewKeys = false;
        pass(5);

        assertThat(lines)
                .containsExactly(
                        "INFO This node catches up before its copies count in reads.",
                        "INFO This node has caught up enough to count in reads, after 40 s. Keys:"
                                + " 1,000.",
                        "WARN This node refuses new keys, because its memory for keys is full.",
                        "INFO This node takes new keys again, after 5 min.");
    }

    @Test
    void aLastingProblemIsLoggedOnceAndSoIsItsEnd() {
        problems = List.of(NO_QUORUM);
        pass(900);
        problems = List.of();
        pass(900);

        assertThat(lines)
                .containsExactly(
                        "WARN No quorum.",
                        "INFO A problem is over: this node could not reach enough nodes for a"
                                + " quorum.");
    }

    @Test
    void aNodeThatCannotCatchUpLogsEachNewObstacle() {
        for (String obstacle : List.of("Start n1.", "Restart n2 with --join.")) {
            problems = List.of(new NodeProblem(NodeProblem.CATCHING_UP, obstacle));
            pass(900);
        }

        assertThat(lines).containsExactly("WARN Start n1.", "WARN Restart n2 with --join.");
    }

    @Test
    void aProblemWhoseFiguresChangeIsLoggedOnce() {
        for (String lead : List.of("70 s ahead.", "71 s ahead.")) {
            problems = List.of(new NodeProblem(NodeProblem.CLOCK, lead));
            pass(900);
        }

        assertThat(lines).containsExactly("WARN 70 s ahead.");
    }

    @Test
    void theEndOfEachKindOfProblemHasItsOwnWords() throws IllegalAccessException {
        List<String> ends = new ArrayList<>();
        for (Field constant : NodeProblem.class.getFields()) {
            String name = (String) constant.get(null);
            String subject = name.endsWith(" ") ? name + "n3" : name;
            assertThat(ProblemLines.inThePast(subject)).isNotEqualTo(subject);
            ends.add(ProblemLines.inThePast(subject));
        }

        assertThat(ends).contains("hints for n3 could not be delivered").doesNotHaveDuplicates();
    }
}
