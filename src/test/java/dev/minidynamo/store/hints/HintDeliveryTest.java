package dev.minidynamo.store.hints;

import static dev.minidynamo.store.hints.HintFixture.N2;
import static dev.minidynamo.store.hints.HintFixture.N3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.hints.HintManager.Loss;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.IndexedCellLog;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Hints are delivered without harm (P4, P7, P12)")
@Execution(ExecutionMode.CONCURRENT)
class HintDeliveryTest {

    @Test
    @DisplayName("P12: a stopped or slow target delays no other target's hints")
    void aStoppedTargetDelaysNoOther() {
        HintFixture fixture = HintFixture.started();
        fixture.hints().setPaused(true);
        fixture.storeMany(N2, 0, 500);
        fixture.storeMany(N3, 0, 500);
        fixture.target(N2).alive = true;
        fixture.target(N3).alive = true;
        fixture.loop.runFor(2_000);
        fixture.target(N2).silent = true;
        fixture.hints().setPaused(false);
        assertThat(fixture.loop.runUntil(() -> fixture.status(N3).count() == 0, 500)).isTrue();
        assertThat(fixture.status(N2).count()).isEqualTo(500);
        fixture.target(N2).silent = false;
        assertThat(fixture.drained(10_000)).isTrue();
        assertThat(fixture.target(N2).held).hasSize(500);
    }

    @Test
    @Tag("slow")
    @DisplayName("P12: delivery is fast, bounded, and slower when the target is slow")
    void deliveryAdaptsToTheTarget() {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 20_000);
        fixture.storeMany(N3, 0, 2_000);
        fixture.target(N2).alive = true;
        fixture.target(N2).delayNanos = 5_000_000;
        fixture.loop.runUntil(() -> fixture.target(N2).writes > 0, 5_000);
        long from = fixture.loop.nowMillis();
        assertThat(fixture.loop.runUntil(() -> fixture.status(N2).count() == 0, 20_000)).isTrue();
        long keysPerSecond = 20_000_000L / (fixture.loop.nowMillis() - from);
        assertThat(keysPerSecond).isBetween(5_000L, 10_500L);
        assertThat(fixture.target(N2).mostUnderWay).isLessThanOrEqualTo(260);

        fixture.target(N3).delayNanos = 100_000_000;
        fixture.target(N3).alive = true;
        assertThat(fixture.loop.runUntil(() -> fixture.status(N3).count() == 0, 60_000)).isTrue();
        assertThat(fixture.target(N3).mostUnderWay).isLessThanOrEqualTo(64);
    }

    @Test
    @Tag("slow")
    @DisplayName("P12: only a few MiB of large hints are in memory at a time")
    void largeHintsAreDeliveredAFewAtATime() {
        HintFixture fixture = HintFixture.started();
        String value = "x".repeat(1 << 20);
        for (int i = 0; i < 64; i++) {
            fixture.store(N2, "key" + i, fixture.cell(value));
        }
        fixture.target(N2).alive = true;
        fixture.target(N2).delayNanos = 5_000_000;

        assertThat(fixture.drained(20_000)).isTrue();

        assertThat(fixture.target(N2).held).hasSize(64);
        assertThat(fixture.target(N2).mostUnderWay).isEqualTo(4);
    }

    @Test
    @DisplayName("P7: a hint that is too old is counted and never delivered")
    void aHintThatIsTooOldIsNeverDelivered() {
        HintFixture fixture = new HintFixture(1);
        fixture.options = HintFixture.ageing(60_000);
        fixture.start();
        Cell old = fixture.cell("old");
        fixture.store(N2, "k", old);
        fixture.loop.runFor(59_000);
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isTrue();
        Cell fresh = fixture.cell("fresh");
        fixture.store(N2, "f", fresh);
        fixture.kill();
        fixture.loop.runFor(2_000);
        fixture.target(N2).alive = true;
        assertThat(fixture.start()).isTrue();
        assertThat(fixture.drained(5_000)).isTrue();
        fixture.loop.runFor(1_000);
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isFalse();
        assertThat(fixture.target(N2).held).containsOnlyKeys(Key.utf8("f"));
        assertThat(fixture.status(N2).expired()).isEqualTo(1);
        assertThat(fixture.lost(Loss.EXPIRED)).isEqualTo(1);
        assertThat(fixture.store(N2, "k", old)).matches(r -> r.isRefusal(Reason.OVERLOADED));
        assertThat(fixture.hints().ended()).containsEntry(N2, new EndedHints(1, 0, 1, 0));
    }

    @Test
    @DisplayName("P1: a hint that may be the last copy of a write is delivered however old it is")
    void aHintOfANodeThatIsNoReplicaDoesNotExpire() {
        HintFixture fixture = new HintFixture(1);
        fixture.options = HintFixture.ageing(60_000);
        fixture.isReplica = false;
        fixture.start();
        fixture.store(N2, "k", fixture.cell("only copy"));
        fixture.loop.runFor(120_000);
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isTrue();
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(15_000)).isTrue();
        assertThat(fixture.target(N2).held).containsOnlyKeys(Key.utf8("k"));
        assertThat(fixture.status(N2).expired()).isZero();
    }

    @Test
    void hintsThatAreOldButMustWaitAreSearchedSeldom() {
        HintFixture fixture = HintFixture.started();
        fixture.isReplica = false;
        fixture.storeMany(N2, 0, 10);
        fixture.wallOffsetMillis = fixture.options.maxAgeMillis() + 1_000;
        fixture.storeMany(N2, 10, 1_000);
        IndexedCellLog log = fixture.hints().logs().get(N2);
        long before = log.entriesVisited();
        fixture.loop.runFor(100_000);
        assertThat(log.entriesVisited() - before).isBetween(1_000L, 4_000L);

        fixture.hints().dropAll(N2);
        assertThat(fixture.drained(2_000)).isTrue();
    }

    @Test
    @DisplayName("P1: a replica that lacks the write itself takes it in before its hint is too old")
    void aHintThatIsTooOldIsAdoptedWhereTheOwnCopyIsMissing() {
        HintFixture fixture = new HintFixture(1);
        fixture.options = HintFixture.ageing(60_000);
        fixture.start();
        Cell missing = fixture.cell("missing here");
        fixture.store(N2, "k", missing);
        fixture.own.full = true;
        fixture.loop.runFor(70_000);
        assertThat(fixture.status(N2).count()).isEqualTo(1);
        fixture.own.full = false;
        assertThat(fixture.drained(10_000)).isTrue();
        assertThat(fixture.own.held).containsEntry(Key.utf8("k"), missing);
        assertThat(fixture.status(N2).expired()).isEqualTo(1);
    }

    @Test
    @DisplayName("P1: a node that has to catch up takes in no hint, not even while it starts")
    void aNodeThatIsBehindTakesInNoHint() {
        HintFixture fixture = new HintFixture(1);
        fixture.options = HintFixture.ageing(60_000);
        fixture.start();
        fixture.storeMany(N2, 0, 100);
        fixture.kill();
        fixture.loop.runFor(120_000);
        fixture.isBehind = true;
        assertThat(fixture.start()).isTrue();
        fixture.loop.runFor(5_000);
        assertThat(fixture.own.takes).isZero();
        assertThat(fixture.status(N2).count()).isEqualTo(100);
    }

    @Test
    @Tag("slow")
    @DisplayName("P12: however many hints expire, the event loop deals with a window at a time")
    void manyHintsExpireInBoundedParts() {
        HintFixture fixture = new HintFixture(1);
        fixture.options = HintFixture.ageing(60_000);
        fixture.own.atOnce = true;
        fixture.start();
        fixture.storeMany(N2, 0, 5_000);
        int max = 0;
        while (fixture.hints().status().count() > 0) {
            int before = fixture.own.takes;
            fixture.loop.runOne();
            max = Math.max(max, fixture.own.takes - before);
        }
        assertThat(fixture.own.takes).isEqualTo(5_000);
        assertThat(max).isLessThanOrEqualTo(260);
    }

    @Test
    @Tag("slow")
    void nothingIsSentOnceDeliveryIsHeldBack() {
        for (int step = 0; step < 40; step++) {
            HintFixture fixture = HintFixture.started();
            fixture.storeMany(N2, 0, 10);
            fixture.loop.runFor(10_000);
            fixture.target(N2).alive = true;
            fixture.loop.runUntil(() -> fixture.failureDetector.isUp(N2), 10_000);
            for (int i = 0; i < step; i++) {
                fixture.loop.runOne();
            }
            fixture.hints().setPaused(true);
            int sent = fixture.target(N2).writes + fixture.target(N2).underWay;
            fixture.loop.runFor(1_000);
            assertThat(fixture.target(N2).writes).as("after %s steps", step).isEqualTo(sent);
            fixture.hints().setPaused(false);
            assertThat(fixture.drained(5_000)).isTrue();
        }
    }

    @Test
    void aNodeThatIsBackInTheRingGetsItsHints() {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 10);
        fixture.own.full = true;
        fixture.setMembers(HintFixture.SELF, N3);
        fixture.loop.runFor(10_000);
        fixture.setMembers(HintFixture.SELF, N2, N3);
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(20_000)).isTrue();
        assertThat(fixture.target(N2).held).hasSize(10);
    }

    @Test
    @DisplayName("P7: a hint that a crash would bring back counts as held")
    void aDeliveredHintCountsAsHeldUntilItsEndIsDurable() {
        HintFixture fixture = HintFixture.started();
        fixture.store(N2, "k", fixture.cell("v"));
        fixture.target(N2).alive = true;
        fixture.loop.runUntil(() -> fixture.target(N2).writes == 1, 15_000);
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isTrue();
        assertThat(fixture.drained(1_000)).isTrue();
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isFalse();
        fixture.losePower();
        fixture.start();
        assertThat(fixture.hints().status().count()).isZero();
    }

    @ParameterizedTest
    @EnumSource(
            value = Reason.class,
            names = {"DISK_FULL", "CLOCK_AHEAD", "OVERLOADED", "STORAGE_FAILED", "STALE_MESSAGE"})
    void aHintThatTheTargetRefusesIsTriedAgainButNotAllTheTime(Reason reason) {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 100);
        fixture.target(N2).alive = true;
        fixture.target(N2).refusal = new Reply.Refused(reason, "not now");
        fixture.loop.runFor(60_000);
        assertThat(fixture.status(N2).count()).isEqualTo(100);
        assertThat(fixture.status(N2).refused()).isBetween(100L, 100L * 40);
        assertThat(fixture.status(N2).lastProblem()).contains(reason.name());
        fixture.target(N2).refusal = null;
        assertThat(fixture.drained(10_000)).isTrue();
        assertThat(fixture.target(N2).held).hasSize(100);
    }

    @ParameterizedTest
    @EnumSource(
            value = Reason.class,
            names = {"UNREADABLE", "UNSUPPORTED"})
    void aHintThatTheTargetCannotReadIsSetAsideAndReported(Reason reason) {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 10);
        fixture.target(N2).alive = true;
        fixture.target(N2).refusal = new Reply.Refused(reason, "what is this");
        fixture.loop.runFor(5_000);
        assertThat(fixture.status(N2).setAside()).isEqualTo(10);
        assertThat(fixture.status(N2).refused()).isEqualTo(10);
        assertThat(fixture.lost(Loss.SET_ASIDE)).isEqualTo(10);
        fixture.target(N2).refusal = null;
        fixture.storeMany(N2, 10, 20);
        fixture.loop.runFor(60_000);
        assertThat(fixture.target(N2).held).hasSize(10);
        assertThat(fixture.status(N2).count()).isEqualTo(10);
    }

    @Test
    void aTargetThatIsGoneIsNotAskedAllTheTime() {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 10);
        fixture.loop.runFor(60_000);
        assertThat(fixture.status(N2).failed()).isZero();
    }

    @Test
    void aTargetThatHoldsSomethingNewerNeedsTheHintNoMore() {
        HintFixture fixture = HintFixture.started();
        Cell hinted = fixture.cell("hinted");
        fixture.store(N2, "k", hinted);
        Cell newer = fixture.cell("newer");
        fixture.target(N2).held.put(Key.utf8("k"), newer);
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(5_000)).isTrue();
        assertThat(fixture.target(N2).held).containsEntry(Key.utf8("k"), newer);
    }

    @Test
    void aNewerHintThatComesWhileTheOlderIsUnderWayIsDeliveredToo() {
        HintFixture fixture = HintFixture.started();
        fixture.target(N2).alive = true;
        fixture.target(N2).delayNanos = 50_000_000;
        fixture.loop.runFor(1_000);
        fixture.store(N2, "k", fixture.cell("1"));
        assertThat(fixture.loop.runUntil(() -> fixture.target(N2).underWay == 1, 10)).isTrue();
        Cell newer = fixture.cell("2");
        fixture.store(N2, "k", newer);
        assertThat(fixture.drained(5_000)).isTrue();
        assertThat(fixture.target(N2).held).containsEntry(Key.utf8("k"), newer);
        fixture.losePower();
        fixture.start();
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), newer.version())).isFalse();
    }
}
