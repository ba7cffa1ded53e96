package dev.minidynamo.store.hints;

import static dev.minidynamo.store.hints.HintFixture.N2;
import static dev.minidynamo.store.hints.HintFixture.N3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.List;

@DisplayName("Hints are kept, found and delivered (P2, P4)")
@Execution(ExecutionMode.CONCURRENT)
class HintManagerTest {

    @Test
    void hintsStoredWhileATargetIsDeadAreAllDeliveredWhenItReturns() {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 200);
        fixture.loop.runFor(20_000);
        assertThat(fixture.status(N2).count()).isEqualTo(200);
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(2_000)).isTrue();
        assertThat(fixture.target(N2).held).hasSize(200);
        assertThat(fixture.target(N2).writes).isEqualTo(200);
        assertThat(fixture.status(N2).delivered()).isEqualTo(200);
    }

    @Test
    @DisplayName("P2: a hint survives the crash of its holder")
    void aHintSurvivesTheCrashOfItsHolder() {
        HintFixture fixture = HintFixture.started();
        Cell cell = fixture.cell("v");
        assertThat(fixture.store(N2, "k", cell)).matches(Reply::isStored);
        fixture.losePower();
        assertThat(fixture.start()).isTrue();
        assertThat(fixture.hints().find(Key.utf8("k"))).isEqualTo(cell);
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(5_000)).isTrue();
        assertThat(fixture.target(N2).held).containsEntry(Key.utf8("k"), cell);
    }

    @Test
    void onlyTheNewestVersionOfAKeyIsDeliveredWhateverTheOrderOfArrival() {
        HintFixture fixture = HintFixture.started();
        Cell first = fixture.cell("1");
        Cell second = fixture.cell("2");
        Cell third = new Cell.Tombstone(fixture.version());
        fixture.store(N2, "k", first);
        fixture.store(N2, "k", third);
        assertThat(fixture.store(N2, "k", second)).matches(Reply::isStored);
        assertThat(fixture.status(N2).count()).isEqualTo(1);
        assertThat(fixture.hints().find(Key.utf8("k"))).isEqualTo(third);
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), third.version())).isFalse();
        assertThat(fixture.hints().holdsOlderThan(Key.utf8("k"), fixture.version())).isTrue();
        List<Reply.HeldHint> held = fixture.hints().heldFor(Key.utf8("k"));
        assertThat(held).singleElement().returns(true, Reply.HeldHint::tombstone);
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(5_000)).isTrue();
        assertThat(fixture.target(N2).writes).isEqualTo(1);
        assertThat(fixture.target(N2).held).containsEntry(Key.utf8("k"), third);
    }

    @Test
    void theSameVersionTwiceIsOneHintAndBothWritesAreAnswered() {
        HintFixture fixture = HintFixture.started();
        Cell cell = fixture.cell("v");
        int[] stored = {0};
        fixture.storeLater(N2, "k", cell, result -> stored[0]++);
        fixture.storeLater(N2, "k", cell, result -> stored[0]++);
        assertThat(fixture.loop.runUntil(() -> stored[0] == 2, 1_000)).isTrue();
        assertThat(fixture.status(N2).count()).isEqualTo(1);
    }

    @Test
    @DisplayName("P4: hints delivered before a clean stop are not delivered again after it")
    void whatWasDeliveredIsNotDeliveredAgain() {
        HintFixture fixture = HintFixture.started();
        fixture.storeMany(N2, 0, 300);
        fixture.target(N2).alive = true;
        assertThat(fixture.drained(5_000)).isTrue();
        boolean[] closed = {false};
        fixture.hints().close(() -> closed[0] = true);
        assertThat(fixture.loop.runUntil(() -> closed[0], 1_000)).isTrue();
        fixture.losePower();
        fixture.start();
        fixture.loop.runFor(3_000);
        assertThat(fixture.target(N2).writes).isEqualTo(300);
        assertThat(fixture.hints().status().count()).isZero();
    }

    @Test
    void aReadGetsTheNewestHintOfAllTargets() {
        HintFixture fixture = HintFixture.started();
        Cell older = fixture.cell("older");
        Cell newer = fixture.cell("newer");
        fixture.store(N2, "k", newer);
        fixture.store(N3, "k", older);
        assertThat(fixture.hints().find(Key.utf8("k"))).isEqualTo(newer);
        assertThat(fixture.hints().find(Key.utf8("other"))).isNull();
        assertThat(fixture.hints().heldFor(Key.utf8("k")))
                .extracting(Reply.HeldHint::target)
                .containsExactly(N2, N3);
    }

    @Test
    void aHintThatComesWhileTheLogOfItsTargetIsDeletedIsKept() {
        HintFixture fixture = HintFixture.started();
        fixture.setMembers(HintFixture.SELF, N3);
        fixture.disk.setSyncMillis(20);
        int[] stored = {0};
        for (int i = 0; i < 400; i++) {
            fixture.storeLater(N2, "k" + i, fixture.cell("v"), _ -> stored[0]++);
            fixture.loop.runFor(60 + i % 61);
        }
        assertThat(fixture.loop.runUntil(() -> stored[0] == 400, 10_000)).isTrue();
        assertThat(fixture.drained(60_000)).isTrue();
        assertThat(fixture.own.held).hasSize(400);
        assertThat(fixture.fatal).isEmpty();
    }

    @Test
    void aNodeEndsIfItCannotCreateTheLogForATarget() {
        HintFixture broken = HintFixture.started();
        broken.disk.setFaults((operation, _, _) ->
                operation == SimDisk.Operation.CREATE
                        ? new IOException("Input/output error")
                        : null);

        assertThat(broken.store(HintFixture.N2, "key", broken.cell("value"))).isNull();
        assertThat(broken.fatal)
                .containsExactly("the hint log for n2 cannot be made: Input/output error");
    }
}
