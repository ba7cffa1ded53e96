package dev.minidynamo.store.coordinator;

import static dev.minidynamo.store.coordinator.CoordinatorFixture.FAILED;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.NOT_SYNCHRONISED;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.found;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.version;

import static org.assertj.core.api.Assertions.assertThat;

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
        CoordinatorFixture bench = new CoordinatorFixture(3, 3, 2, 2);
        bench.put(2, QuorumMode.SLOPPY);
        bench.stores(0, ACK);
        assertThat(bench.written).isNull();
        bench.stores(1, ACK);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P1: a primary and its fallback are one copy")
    void aPrimaryAndItsFallbackCountOnce() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.put(2, QuorumMode.SLOPPY);
        bench.silence();
        for (int fallbackThenTwoHints = 0; fallbackThenTwoHints < 3; fallbackThenTwoHints++) {
            bench.stores(3, ACK);
        }
        bench.stores(0, ACK);
        assertThat(bench.written).isNull();
        bench.stores(1, ACK);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P5: a strict write is stamped once, above the newest version of a quorum")
    void aStrictWriteIsStampedAboveWhatAQuorumHolds() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.put(2, QuorumMode.STRICT);
        bench.tells(0, NOTHING);
        bench.nobodyWasSentAWrite();
        bench.tells(1, found(LATE));
        Version stamped = bench.stores(0, ACK).cell().version();
        assertThat(stamped).isGreaterThan(version(LATE));
        assertThat(bench.stores(1, new Reply.Superseded(version(LATE + 1))).cell().version())
                .isEqualTo(stamped);
        assertThat(bench.written)
                .isInstanceOfSatisfying(
                        WriteOutcome.Written.class,
                        done -> assertThat(done.version()).isEqualTo(stamped));
        assertThat(bench.written.rounds().asked().replicas())
                .extracting(ReplicaAnswer::version)
                .contains(version(LATE));
    }

    @Test
    @DisplayName("P5: who cannot tell what it holds does not count as a copy either")
    void aReplicaThatHasNotCaughtUpDoesNotCount() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.put(2, QuorumMode.STRICT);
        bench.tells(0, NOT_SYNCHRONISED);
        bench.tells(1, NOTHING);
        bench.tells(2, NOTHING);
        bench.stores(0, ACK);
        bench.stores(1, ACK);
        assertThat(bench.written).isNull();
        bench.stores(2, ACK);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P2: a strict write whose replicas do not tell their versions never appears")
    void aStrictWriteWithoutAQuorumIsRejectedUnsent() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.put(2, QuorumMode.STRICT);
        bench.tells(0, NOT_SYNCHRONISED);
        bench.tells(1, FAILED);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Rejected.class);
        bench.tells(2, NOTHING);
        bench.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P5: a write that meets another ring is stored there, under the stamp that it had")
    void aWriteGoesOnAfterAChangeOfTheRing() {
        CoordinatorFixture bench = new CoordinatorFixture(5, 3, 2, 2);
        bench.put(2, QuorumMode.STRICT);
        bench.tells(0, NOTHING);
        bench.tells(1, NOTHING);
        Version stamped = bench.stores(0, ACK).cell().version();
        bench.firstOwnerLeaves();
        bench.stores(0, ACK);
        assertThat(bench.written).isNull();
        bench.tells(0, NOTHING);
        bench.tells(1, NOTHING);
        assertThat(bench.stores(0, ACK).cell().version()).isEqualTo(stamped);
        assertThat(bench.stores(1, ACK).cell().version()).isEqualTo(stamped);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P5: a read that meets another ring asks there")
    void aReadBeginsAnewAfterAChangeOfTheRing() {
        CoordinatorFixture bench = new CoordinatorFixture(5, 3, 2, 2);
        bench.get(2, QuorumMode.STRICT);
        bench.tells(0, NOTHING);
        bench.firstOwnerLeaves();
        bench.tells(0, NOTHING);
        assertThat(bench.read).isNull();
        bench.tells(0, found(EARLY));
        bench.tells(2, found(EARLY));
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P5: a strict read answers once W replicas hold its value")
    void aStrictReadHasAQuorumHoldWhatItAnswers() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.get(2, QuorumMode.STRICT);
        bench.tells(0, found(EARLY));
        bench.tells(1, found(EARLY + 1));
        assertThat(bench.read).isNull();
        assertThat(bench.stores(0, ACK).cell().version()).isEqualTo(version(EARLY + 1));
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: a strict read also takes the answer of one that it did not need at first")
    void aStrictReadGoesOnWithTheThirdReplica() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.get(2, QuorumMode.STRICT);
        bench.tells(0, NOTHING);
        bench.tells(1, found(EARLY));
        bench.stores(0, FAILED);
        assertThat(bench.read).isNull();
        bench.tells(2, found(EARLY));
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aStrictReadOfWhatAQuorumHoldsNeedsNoSecondRound() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.get(2, QuorumMode.STRICT);
        bench.tells(0, found(EARLY));
        bench.tells(1, found(EARLY));
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
        bench.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P3: a fallback that holds nothing does not say that there is nothing")
    void aFallbackThatHoldsNothingSaysNothing() {
        CoordinatorFixture bench = new CoordinatorFixture(3, 2, 1, 2);
        bench.down(0);
        bench.get(1, QuorumMode.SLOPPY);
        bench.tells(2, NOTHING);
        assertThat(bench.read).isNull();
        bench.tells(1, FAILED);
        assertThat(bench.read).isInstanceOf(ReadOutcome.Unavailable.class);
    }

    @Test
    void aFallbackThatHoldsNothingCountsBesideAValue() {
        CoordinatorFixture bench = new CoordinatorFixture(3, 2, 2, 2);
        bench.down(0);
        bench.get(2, QuorumMode.SLOPPY);
        bench.tells(2, NOTHING);
        bench.tells(1, found(EARLY));
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P7: an old hint answers nothing while an owner may know of a delete")
    void anOwnersWordCountsBeforeAHint() {
        CoordinatorFixture bench = new CoordinatorFixture(5, 3, 2, 2);
        bench.down(0);
        bench.down(1);
        bench.get(2, QuorumMode.SLOPPY);
        bench.tells(4, NOTHING);
        bench.tells(3, found(EARLY));
        assertThat(bench.read).isNull();
        bench.tells(2, new Reply.Found(new Cell.Tombstone(version(EARLY + 1))));
        assertThat(bench.read).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P3: hints answer where no owner can")
    void hintsAnswerWhereNoOwnerCan() {
        CoordinatorFixture bench = new CoordinatorFixture(5, 3, 2, 2);
        bench.down(0);
        bench.down(1);
        bench.get(2, QuorumMode.SLOPPY);
        bench.tells(4, NOTHING);
        bench.tells(3, found(EARLY));
        bench.tells(2, FAILED);
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: a node that leaves the ring still answers for what it owned")
    void aNodeThatLeavesStillAnswers() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.firstOwnerBeginsToLeave();
        bench.down(1);
        bench.get(2, QuorumMode.SLOPPY);
        bench.tells(2, NOT_SYNCHRONISED);
        bench.tells(0, found(EARLY));
        bench.tells(3, found(EARLY));
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: that there is nothing is said only when no fallback may hold a hint")
    void aReadAwaitsAHint() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 2, 1, 2);
        bench.down(0);
        bench.get(1, QuorumMode.SLOPPY);
        bench.tells(1, NOTHING);
        assertThat(bench.read).isNull();
        bench.tells(2, found(EARLY));
        assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aReadOfNothingIsAnAnswerToo() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.get(2, QuorumMode.SLOPPY);
        bench.tells(0, NOTHING);
        bench.tells(1, NOTHING);
        assertThat(bench.read).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P12: what a read keeps for the last replica is counted, and let go if it is much")
    void aReadKeepsItsValueForRepairsOnlyWhereThereIsRoom() {
        for (int bytes : new int[] {1, 40 << 20}) {
            boolean room = bytes == 1;
            CoordinatorFixture bench = new CoordinatorFixture(4, 3, 1, 3);
            bench.get(1, QuorumMode.SLOPPY);
            bench.tells(0, found(EARLY, bytes));
            assertThat(bench.read).isInstanceOf(ReadOutcome.Value.class);
            assertThat(bench.heldBytes()).isEqualTo(room ? bytes : 0);
            bench.tells(1, NOTHING);
            bench.tells(2, NOTHING);
            assertThat(bench.heldBytes()).isZero();
            if (room) {
                bench.stores(1, ACK);
                bench.stores(2, ACK);
            }
            bench.nobodyWasSentAWrite();
        }
    }

    private static final Reply CONFLICT =
            new Reply.Refused(Reply.Reason.CONFLICT, "merge the values first");

    @Test
    @DisplayName("P2: a full cart refuses a write only if no owner may have stored it")
    void aConflictAtOneOwnerDoesNotHideWhatASilentOneMayHaveStored() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2, "k");
        bench.put(2, QuorumMode.SLOPPY);
        bench.stores(0, CONFLICT);
        bench.stores(1, CONFLICT);
        assertThat(bench.written).isNull();
        bench.stores(2, FAILED);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Indeterminate.class);
    }

    @Test
    void aWriteThatAllOwnersRefuseLeavesNoHintEvenIfOneIsDown() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2, "k");
        bench.down(2);
        bench.put(2, QuorumMode.SLOPPY);
        bench.stores(0, CONFLICT);
        bench.stores(1, CONFLICT);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Conflict.class);
        bench.nobodyWasSentAWrite();
    }

    @Test
    void aCartsHintForAnOwnerThatIsDownFollowsTheFirstAnswer() {
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 3, "k");
        bench.down(2);
        bench.put(3, QuorumMode.SLOPPY);
        bench.stores(0, ACK);
        bench.stores(1, ACK);
        assertThat(bench.written).isNull();
        bench.stores(3, ACK);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P2: a write that all clocks refuse is rejected once the last one has answered")
    void aWriteThatAllReplicasRefuseIsRejected() {
        Reply ahead = new Reply.Refused(Reply.Reason.CLOCK_AHEAD, "");
        CoordinatorFixture bench = new CoordinatorFixture(4, 3, 2, 2);
        bench.put(2, QuorumMode.SLOPPY);
        bench.stores(0, ahead);
        bench.stores(1, ahead);
        assertThat(bench.written).isNull();
        bench.stores(2, ahead);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Rejected.class);
    }

    @Test
    @DisplayName(
            "P14: a 503 has the context with which a repeated write replaces the first attempt")
    void theContextOfAFailedWriteIncludesTheWriteWhateverTheOwnersAnswered() {
        CoordinatorFixture bench = new CoordinatorFixture(3, 3, 2, 2, "k");
        bench.put(2, QuorumMode.SLOPPY);
        Version first =
                bench.stores(0, new Reply.Refused(Reply.Reason.DEADLINE_PASSED, ""))
                        .cell()
                        .version();
        bench.stores(1, FAILED);
        bench.stores(2, FAILED);
        for (int hints = 0; hints < 3; hints++) {
            bench.storesAny(FAILED);
        }
        assertThat(bench.written)
                .isInstanceOfSatisfying(
                        WriteOutcome.Indeterminate.class,
                        failed -> assertThat(failed.repeatWith().hasSeen(first)).isTrue());
    }

    @Test
    @DisplayName("P14: the timer of a round on an earlier ring sends nothing")
    void aRoundThatAChangeOfTheRingHasEndedSendsNoHints() {
        CoordinatorFixture bench = new CoordinatorFixture(6, 3, 2, 2, "k");
        bench.put(2, QuorumMode.SLOPPY);
        Version first = bench.stores(0, ACK).cell().version();
        bench.firstOwnerLeaves();
        bench.silence();
        assertThat(bench.hintsSent()).isZero();
        assertThat(bench.stores(0, ACK).cell().version()).isEqualTo(first);
        assertThat(bench.stores(2, ACK).cell().version()).isEqualTo(first);
        assertThat(bench.written).isInstanceOf(WriteOutcome.Written.class);
    }
}
