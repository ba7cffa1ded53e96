package dev.minidynamo.store.coordinator;

import static dev.minidynamo.store.coordinator.CoordinatorFixture.FAILED;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.NOT_SYNCHRONISED;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.found;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The two rounds of a request, answer by answer. */
class PutAndGetTest {

    private static final Reply ACK = new Reply.Written();
    private static final Reply NOTHING = new Reply.Missing();

    /** Ahead of the coordinator's clock. */
    private static final long LATE = 1_000_300;

    private static final long EARLY = 999_000;

    @Test
    @DisplayName("P2: a sloppy write is done at W acknowledgements, in one round")
    void aSloppyWriteIsDoneAtWAcknowledgements() {
        CoordinatorFixture fixture = new CoordinatorFixture(3, 3, 2, 2);
        fixture.put(2, QuorumMode.SLOPPY);
        fixture.stores(0, ACK);
        assertThat(fixture.written).isNull();
        fixture.stores(1, ACK);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P1: a primary and its fallback are one copy")
    void aPrimaryAndItsFallbackCountOnce() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.put(2, QuorumMode.SLOPPY);
        fixture.silence();
        for (int fallbackThenTwoHints = 0; fallbackThenTwoHints < 3; fallbackThenTwoHints++) {
            fixture.stores(3, ACK);
        }
        fixture.stores(0, ACK);
        assertThat(fixture.written).isNull();
        fixture.stores(1, ACK);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P5: a strict write is stamped once, above the newest version of a quorum")
    void aStrictWriteIsStampedAboveWhatAQuorumHolds() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.put(2, QuorumMode.STRICT);
        fixture.tells(0, NOTHING);
        fixture.nobodyWasSentAWrite();
        fixture.tells(1, found(LATE));
        Version stamped = fixture.stores(0, ACK).cell().version();
        assertThat(stamped).isGreaterThan(version(LATE));
        assertThat(fixture.stores(1, new Reply.Superseded(version(LATE + 1))).cell().version())
                .isEqualTo(stamped);
        assertThat(fixture.written)
                .isInstanceOfSatisfying(
                        WriteOutcome.Written.class,
                        done -> assertThat(done.version()).isEqualTo(stamped));
        assertThat(fixture.written.rounds().asked().replicas())
                .extracting(ReplicaAnswer::version)
                .contains(version(LATE));
    }

    @Test
    @DisplayName("P5: who cannot tell what it holds does not count as a copy either")
    void aReplicaThatHasNotCaughtUpDoesNotCount() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.put(2, QuorumMode.STRICT);
        fixture.tells(0, NOT_SYNCHRONISED);
        fixture.tells(1, NOTHING);
        fixture.tells(2, NOTHING);
        fixture.stores(0, ACK);
        fixture.stores(1, ACK);
        assertThat(fixture.written).isNull();
        fixture.stores(2, ACK);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P2: a strict write whose replicas do not tell their versions never appears")
    void aStrictWriteWithoutAQuorumIsRejectedUnsent() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.put(2, QuorumMode.STRICT);
        fixture.tells(0, NOT_SYNCHRONISED);
        fixture.tells(1, FAILED);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Rejected.class);
        fixture.tells(2, NOTHING);
        fixture.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P5: a write that meets another ring is stored there, under the stamp that it had")
    void aWriteGoesOnAfterAChangeOfTheRing() {
        CoordinatorFixture fixture = new CoordinatorFixture(5, 3, 2, 2);
        fixture.put(2, QuorumMode.STRICT);
        fixture.tells(0, NOTHING);
        fixture.tells(1, NOTHING);
        Version stamped = fixture.stores(0, ACK).cell().version();
        fixture.firstOwnerLeaves();
        fixture.stores(0, ACK);
        assertThat(fixture.written).isNull();
        fixture.tells(0, NOTHING);
        fixture.tells(1, NOTHING);
        assertThat(fixture.stores(0, ACK).cell().version()).isEqualTo(stamped);
        assertThat(fixture.stores(1, ACK).cell().version()).isEqualTo(stamped);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P5: a read that meets another ring asks there")
    void aReadBeginsAnewAfterAChangeOfTheRing() {
        CoordinatorFixture fixture = new CoordinatorFixture(5, 3, 2, 2);
        fixture.get(2, QuorumMode.STRICT);
        fixture.tells(0, NOTHING);
        fixture.firstOwnerLeaves();
        fixture.tells(0, NOTHING);
        assertThat(fixture.read).isNull();
        fixture.tells(0, found(EARLY));
        fixture.tells(2, found(EARLY));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P5: a strict read answers once W replicas hold its value")
    void aStrictReadHasAQuorumHoldWhatItAnswers() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.get(2, QuorumMode.STRICT);
        fixture.tells(0, found(EARLY));
        fixture.tells(1, found(EARLY + 1));
        assertThat(fixture.read).isNull();
        assertThat(fixture.stores(0, ACK).cell().version()).isEqualTo(version(EARLY + 1));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: a strict read also takes the answer of one that it did not need at first")
    void aStrictReadGoesOnWithTheThirdReplica() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.get(2, QuorumMode.STRICT);
        fixture.tells(0, NOTHING);
        fixture.tells(1, found(EARLY));
        fixture.stores(0, FAILED);
        assertThat(fixture.read).isNull();
        fixture.tells(2, found(EARLY));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aStrictReadOfWhatAQuorumHoldsNeedsNoSecondRound() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.get(2, QuorumMode.STRICT);
        fixture.tells(0, found(EARLY));
        fixture.tells(1, found(EARLY));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
        fixture.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P3: a fallback that holds nothing does not say that there is nothing")
    void aFallbackThatHoldsNothingSaysNothing() {
        CoordinatorFixture fixture = new CoordinatorFixture(3, 2, 1, 2);
        fixture.down(0);
        fixture.get(1, QuorumMode.SLOPPY);
        fixture.tells(2, NOTHING);
        assertThat(fixture.read).isNull();
        fixture.tells(1, FAILED);
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Unavailable.class);
    }

    @Test
    void aFallbackThatHoldsNothingCountsBesideAValue() {
        CoordinatorFixture fixture = new CoordinatorFixture(3, 2, 2, 2);
        fixture.down(0);
        fixture.get(2, QuorumMode.SLOPPY);
        fixture.tells(2, NOTHING);
        fixture.tells(1, found(EARLY));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P7: an old hint answers nothing while an owner may know of a delete")
    void theReplyOfAnOwnerTakesPrecedenceOverAHint() {
        CoordinatorFixture fixture = new CoordinatorFixture(5, 3, 2, 2);
        fixture.down(0);
        fixture.down(1);
        fixture.get(2, QuorumMode.SLOPPY);
        fixture.tells(4, NOTHING);
        fixture.tells(3, found(EARLY));
        assertThat(fixture.read).isNull();
        fixture.tells(2, new Reply.Found(new Cell.Tombstone(version(EARLY + 1))));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P3: hints answer where no owner can")
    void hintsAnswerWhereNoOwnerCan() {
        CoordinatorFixture fixture = new CoordinatorFixture(5, 3, 2, 2);
        fixture.down(0);
        fixture.down(1);
        fixture.get(2, QuorumMode.SLOPPY);
        fixture.tells(4, NOTHING);
        fixture.tells(3, found(EARLY));
        fixture.tells(2, FAILED);
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: a node that leaves the ring still answers for what it owned")
    void aNodeThatLeavesStillAnswers() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.firstOwnerBeginsToLeave();
        fixture.down(1);
        fixture.get(2, QuorumMode.SLOPPY);
        fixture.tells(2, NOT_SYNCHRONISED);
        fixture.tells(0, found(EARLY));
        fixture.tells(3, found(EARLY));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: that there is nothing is said only when no fallback may hold a hint")
    void aReadAwaitsAHint() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 2, 1, 2);
        fixture.down(0);
        fixture.get(1, QuorumMode.SLOPPY);
        fixture.tells(1, NOTHING);
        assertThat(fixture.read).isNull();
        fixture.tells(2, found(EARLY));
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aReadOfNothingIsAnAnswerToo() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.get(2, QuorumMode.SLOPPY);
        fixture.tells(0, NOTHING);
        fixture.tells(1, NOTHING);
        assertThat(fixture.read).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P12: what a read keeps for the last replica is counted, and let go if it is much")
    void aReadKeepsItsValueForRepairsOnlyWhereThereIsRoom() {
        for (int bytes : new int[] {1, 40 << 20}) {
            boolean room = bytes == 1;
            CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 1, 3);
            fixture.get(1, QuorumMode.SLOPPY);
            fixture.tells(0, found(EARLY, bytes));
            assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
            assertThat(fixture.heldBytes()).isEqualTo(room ? bytes : 0);
            fixture.tells(1, NOTHING);
            fixture.tells(2, NOTHING);
            assertThat(fixture.heldBytes()).isZero();
            if (room) {
                fixture.stores(1, ACK);
                fixture.stores(2, ACK);
            }
            fixture.nobodyWasSentAWrite();
        }
    }

    @Test
    void aReadThatMustNotRepairSendsNoWrite() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 1, 3);
        OperationOptions options = new OperationOptions(1, QuorumMode.SLOPPY, 1_000, null, false);
        fixture.coordinator.get(CoordinatorFixture.KEY, options, read -> fixture.read = read);

        fixture.tells(0, found(EARLY, 1));
        fixture.tells(1, NOTHING);
        fixture.tells(2, NOTHING);

        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
        assertThat(fixture.heldBytes()).isZero();
        fixture.nobodyWasSentAWrite();
    }

    private static final Reply CONFLICT =
            new Reply.Refused(Reply.Reason.CONFLICT, "merge the values first");

    @Test
    @DisplayName("P2: a full cart refuses a write only if no owner may have stored it")
    void aConflictAtOneOwnerDoesNotHideWhatASilentOneMayHaveStored() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2, "k");
        fixture.put(2, QuorumMode.SLOPPY);
        fixture.stores(0, CONFLICT);
        fixture.stores(1, CONFLICT);
        assertThat(fixture.written).isNull();
        fixture.stores(2, FAILED);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Indeterminate.class);
    }

    @Test
    void aWriteThatAllOwnersRefuseLeavesNoHintEvenIfOneIsDown() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2, "k");
        fixture.down(2);
        fixture.put(2, QuorumMode.SLOPPY);
        fixture.stores(0, CONFLICT);
        fixture.stores(1, CONFLICT);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Conflict.class);
        fixture.nobodyWasSentAWrite();
    }

    @Test
    void aCartsHintForAnOwnerThatIsDownFollowsTheFirstAnswer() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 3, "k");
        fixture.down(2);
        fixture.put(3, QuorumMode.SLOPPY);
        fixture.stores(0, ACK);
        fixture.stores(1, ACK);
        assertThat(fixture.written).isNull();
        fixture.stores(3, ACK);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void aWriteWhoseReadHasUsedUpTheTimeoutDoesNotBlameTheClocks() {
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.put(2, QuorumMode.STRICT);
        fixture.tells(0, CoordinatorFixture.found(1));
        for (int i = 0; i < 3; i++) {
            fixture.silence();
        }
        fixture.tells(1, CoordinatorFixture.found(1));

        assertThat(((WriteOutcome.Rejected) fixture.written).why()).contains("timed out before");
        fixture.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P2: a write that all clocks refuse is rejected once the last one has answered")
    void aWriteThatAllReplicasRefuseIsRejected() {
        Reply ahead = new Reply.Refused(Reply.Reason.CLOCK_AHEAD, "");
        CoordinatorFixture fixture = new CoordinatorFixture(4, 3, 2, 2);
        fixture.put(2, QuorumMode.SLOPPY);
        fixture.stores(0, ahead);
        fixture.stores(1, ahead);
        assertThat(fixture.written).isNull();
        fixture.stores(2, ahead);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Rejected.class);
    }

    @Test
    @DisplayName(
            "P14: a 503 has the context with which a repeated write replaces the first attempt")
    void theContextOfAFailedWriteIncludesTheWriteWhateverTheOwnersAnswered() {
        CoordinatorFixture fixture = new CoordinatorFixture(3, 3, 2, 2, "k");
        fixture.put(2, QuorumMode.SLOPPY);
        Version first =
                fixture.stores(0, new Reply.Refused(Reply.Reason.DEADLINE_PASSED, ""))
                        .cell()
                        .version();
        fixture.stores(1, FAILED);
        fixture.stores(2, FAILED);
        for (int hints = 0; hints < 3; hints++) {
            fixture.storesAny(FAILED);
        }
        assertThat(fixture.written)
                .isInstanceOfSatisfying(
                        WriteOutcome.Indeterminate.class,
                        failed -> assertThat(failed.repeatWith().hasSeen(first)).isTrue());
    }

    @Test
    @DisplayName("P14: the timer of a round on an earlier ring sends nothing")
    void aRoundThatAChangeOfTheRingHasEndedSendsNoHints() {
        CoordinatorFixture fixture = new CoordinatorFixture(6, 3, 2, 2, "k");
        fixture.put(2, QuorumMode.SLOPPY);
        Version first = fixture.stores(0, ACK).cell().version();
        fixture.firstOwnerLeaves();
        fixture.silence();
        assertThat(fixture.hintsSent()).isZero();
        assertThat(fixture.stores(0, ACK).cell().version()).isEqualTo(first);
        assertThat(fixture.stores(2, ACK).cell().version()).isEqualTo(first);
        assertThat(fixture.written).isInstanceOf(WriteOutcome.Written.class);
    }
}
