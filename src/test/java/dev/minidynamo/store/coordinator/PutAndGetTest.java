package dev.minidynamo.store.coordinator;

import static dev.minidynamo.store.coordinator.CoordinatorFixture.version;
import static dev.minidynamo.store.coordinator.CoordinatorSetup.ofNodes;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.protocol.Reply.Reason.CLOCK_AHEAD;
import static dev.minidynamo.store.protocol.Reply.Reason.CONFLICT;
import static dev.minidynamo.store.protocol.Reply.Reason.DEADLINE_PASSED;
import static dev.minidynamo.store.protocol.Reply.Reason.NOT_SYNCHRONISED;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Follows reads and writes of one key, reply by reply. The coordinator is real, and each test plays
 * the replicas. Unless a test says otherwise, N is 3, and R and W are 2.
 */
class PutAndGetTest {

    /** The time of a version that is ahead of the coordinator's clock, in milliseconds. */
    private static final long LATE = 1_000_300;

    /** The time of a version that was written a second ago. */
    private static final long EARLY = 999_000;

    @Test
    @DisplayName("P2: a sloppy write is done at W acknowledgements, in one round")
    void aSloppyWriteIsDoneAtWAcknowledgements() {
        CoordinatorFixture cluster = ofNodes(3).start();
        cluster.put(SLOPPY);

        cluster.owner(1).acknowledgesWrite();
        cluster.assertClientStillWaits();

        cluster.owner(2).acknowledgesWrite();

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P1: a primary and its fallback are one copy")
    void aPrimaryAndItsFallbackCountOnce() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.put(SLOPPY);

        cluster.silence();
        for (int fallbackThenTwoHints = 0; fallbackThenTwoHints < 3; fallbackThenTwoHints++) {
            cluster.fallback(1).acknowledgesWrite();
        }
        cluster.owner(1).acknowledgesWrite();
        cluster.assertClientStillWaits();

        cluster.owner(2).acknowledgesWrite();

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P5: a strict write is stamped once, above the newest version of a quorum")
    void aStrictWriteIsStampedAboveWhatAQuorumHolds() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.put(STRICT);

        cluster.owner(1).findsNothing();
        cluster.nobodyWasSentAWrite();
        cluster.owner(2).findsValue(LATE);
        Version stamped = cluster.owner(1).acknowledgesWrite();
        assertThat(stamped).isGreaterThan(version(LATE));
        assertThat(cluster.owner(2).keepsNewerVersion(LATE + 1)).isEqualTo(stamped);
        assertThat(cluster.written)
                .isInstanceOfSatisfying(
                        WriteOutcome.Written.class,
                        done -> assertThat(done.version()).isEqualTo(stamped));
        assertThat(cluster.written.rounds().asked().replicas())
                .extracting(ReplicaAnswer::version)
                .contains(version(LATE));
    }

    @Test
    @DisplayName("P5: a replica that has not caught up counts in neither round")
    void aReplicaThatHasNotCaughtUpDoesNotCount() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.put(STRICT);

        cluster.owner(1).refusesRead(NOT_SYNCHRONISED);
        cluster.owner(2).findsNothing();
        cluster.owner(3).findsNothing();
        cluster.owner(1).acknowledgesWrite();
        cluster.owner(2).acknowledgesWrite();
        cluster.assertClientStillWaits();

        cluster.owner(3).acknowledgesWrite();

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P2: a strict write whose replicas do not tell their versions never appears")
    void aStrictWriteWithoutAQuorumIsRejectedUnsent() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.put(STRICT);

        cluster.owner(1).refusesRead(NOT_SYNCHRONISED);
        cluster.owner(2).timesOutOnRead();

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Rejected.class);
        cluster.owner(3).findsNothing();
        cluster.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P5: if the ring changes, a write goes to the new owners with the same version")
    void aWriteGoesOnAfterAChangeOfTheRing() {
        CoordinatorFixture cluster = ofNodes(5).start();
        cluster.put(STRICT);

        cluster.owner(1).findsNothing();
        cluster.owner(2).findsNothing();
        Version stamped = cluster.owner(1).acknowledgesWrite();
        cluster.firstOwnerLeaves();
        cluster.owner(1).acknowledgesWrite();
        cluster.assertClientStillWaits();

        cluster.owner(1).findsNothing();
        cluster.owner(2).findsNothing();
        assertThat(cluster.owner(1).acknowledgesWrite()).isEqualTo(stamped);
        assertThat(cluster.owner(2).acknowledgesWrite()).isEqualTo(stamped);
        assertThat(cluster.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    @DisplayName("P5: a read asks the new owners if the ring changes")
    void aReadBeginsAnewAfterAChangeOfTheRing() {
        CoordinatorFixture cluster = ofNodes(5).start();
        cluster.get(STRICT);

        cluster.owner(1).findsNothing();
        cluster.firstOwnerLeaves();
        cluster.owner(1).findsNothing();
        cluster.assertClientStillWaits();

        cluster.owner(1).findsValue(EARLY);
        cluster.owner(3).findsValue(EARLY);

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P5: a strict read answers once W replicas hold its value")
    void aStrictReadHasAQuorumHoldWhatItAnswers() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.get(STRICT);

        cluster.owner(1).findsValue(EARLY);
        cluster.owner(2).findsValue(EARLY + 1);
        cluster.assertClientStillWaits();

        assertThat(cluster.owner(1).acknowledgesWrite()).isEqualTo(version(EARLY + 1));
        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: a strict read uses the third replica if a repair fails")
    void aStrictReadGoesOnWithTheThirdReplica() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.get(STRICT);

        cluster.owner(1).findsNothing();
        cluster.owner(2).findsValue(EARLY);
        cluster.owner(1).timesOutOnWrite();
        cluster.assertClientStillWaits();

        cluster.owner(3).findsValue(EARLY);

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aStrictReadOfWhatAQuorumHoldsNeedsNoSecondRound() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.get(STRICT);

        cluster.owner(1).findsValue(EARLY);
        cluster.owner(2).findsValue(EARLY);

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
        cluster.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P3: a fallback that holds nothing does not prove that the key is missing")
    void aFallbackThatHoldsNothingSaysNothing() {
        CoordinatorFixture cluster = ofNodes(3).n(2).r(1).start();
        cluster.owner(1).goesDown();
        cluster.get(SLOPPY);

        cluster.fallback(1).findsNothing();
        cluster.assertClientStillWaits();

        cluster.owner(2).timesOutOnRead();

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Unavailable.class);
    }

    @Test
    void aFallbackThatHoldsNothingCountsBesideAValue() {
        CoordinatorFixture cluster = ofNodes(3).n(2).start();
        cluster.owner(1).goesDown();
        cluster.get(SLOPPY);

        cluster.fallback(1).findsNothing();
        cluster.owner(2).findsValue(EARLY);

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P7: an old hint answers nothing while an owner may know of a delete")
    void theReplyOfAnOwnerTakesPrecedenceOverAHint() {
        CoordinatorFixture cluster = ofNodes(5).start();
        cluster.owner(1).goesDown();
        cluster.owner(2).goesDown();
        cluster.get(SLOPPY);

        cluster.fallback(2).findsNothing();
        cluster.fallback(1).findsValue(EARLY);
        cluster.assertClientStillWaits();

        cluster.owner(3).findsTombstone(EARLY + 1);

        assertThat(cluster.read).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P3: hints answer where no owner can")
    void hintsAnswerWhereNoOwnerCan() {
        CoordinatorFixture cluster = ofNodes(5).start();
        cluster.owner(1).goesDown();
        cluster.owner(2).goesDown();
        cluster.get(SLOPPY);

        cluster.fallback(2).findsNothing();
        cluster.fallback(1).findsValue(EARLY);
        cluster.owner(3).timesOutOnRead();

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: a node that leaves the ring still answers for what it owned")
    void aNodeThatLeavesStillAnswers() {
        CoordinatorFixture cluster = ofNodes(4).start();
        ScriptedReplica leaving = cluster.owner(1);
        cluster.firstOwnerBeginsToLeave();
        cluster.owner(2).goesDown();
        cluster.get(SLOPPY);

        cluster.owner(3).refusesRead(NOT_SYNCHRONISED);
        cluster.owner(1).findsValue(EARLY);
        leaving.findsValue(EARLY);

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @DisplayName("P3: a key is reported missing only if no fallback may hold a hint")
    void aReadAwaitsAHint() {
        CoordinatorFixture cluster = ofNodes(4).n(2).r(1).start();
        cluster.owner(1).goesDown();
        cluster.get(SLOPPY);

        cluster.owner(2).findsNothing();
        cluster.assertClientStillWaits();

        cluster.fallback(1).findsValue(EARLY);

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aReadOfNothingIsAnAnswerToo() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.get(SLOPPY);

        cluster.owner(1).findsNothing();
        cluster.owner(2).findsNothing();

        assertThat(cluster.read).isInstanceOf(ReadOutcome.NotFound.class);
    }

    @Test
    @DisplayName("P12: a value that is kept for repairs is counted, and dropped if it is large")
    void aReadKeepsItsValueForRepairsOnlyWhereThereIsRoom() {
        for (int bytes : new int[] {1, 40 << 20}) {
            boolean room = bytes == 1;
            CoordinatorFixture cluster = ofNodes(4).r(1).w(3).start();
            cluster.get(SLOPPY);

            cluster.owner(1).findsValue(EARLY, bytes);

            assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
            assertThat(cluster.heldBytes()).isEqualTo(room ? bytes : 0);
            cluster.owner(2).findsNothing();
            cluster.owner(3).findsNothing();
            assertThat(cluster.heldBytes()).isZero();
            if (room) {
                cluster.owner(2).acknowledgesWrite();
                cluster.owner(3).acknowledgesWrite();
            }
            cluster.nobodyWasSentAWrite();
        }
    }

    @Test
    void aReadThatMustNotRepairSendsNoWrite() {
        CoordinatorFixture cluster = ofNodes(4).r(1).w(3).start();
        OperationOptions options = OperationOptions.of(1, SLOPPY, 1_000).withRepairs(false);
        cluster.coordinator.get(CoordinatorFixture.KEY, options, read -> cluster.read = read);

        cluster.owner(1).findsValue(EARLY);
        cluster.owner(2).findsNothing();
        cluster.owner(3).findsNothing();

        assertThat(cluster.read).isInstanceOf(ReadOutcome.Value.class);
        assertThat(cluster.heldBytes()).isZero();
        cluster.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P2: a full cart refuses a write only if no owner may have stored it")
    void aConflictAtOneOwnerDoesNotHideWhatASilentOneMayHaveStored() {
        CoordinatorFixture cluster = ofNodes(4).withSiblings().start();
        cluster.put(SLOPPY);

        cluster.owner(1).refusesWrite(CONFLICT);
        cluster.owner(2).refusesWrite(CONFLICT);
        cluster.assertClientStillWaits();

        cluster.owner(3).timesOutOnWrite();

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Indeterminate.class);
    }

    @Test
    void aWriteThatAllOwnersRefuseLeavesNoHintEvenIfOneIsDown() {
        CoordinatorFixture cluster = ofNodes(4).withSiblings().start();
        cluster.owner(3).goesDown();
        cluster.put(SLOPPY);

        cluster.owner(1).refusesWrite(CONFLICT);
        cluster.owner(2).refusesWrite(CONFLICT);

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Conflict.class);
        cluster.nobodyWasSentAWrite();
    }

    @Test
    void aCartsHintForAnOwnerThatIsDownFollowsTheFirstAnswer() {
        CoordinatorFixture cluster = ofNodes(4).w(3).withSiblings().start();
        cluster.owner(3).goesDown();
        cluster.put(SLOPPY);

        cluster.owner(1).acknowledgesWrite();
        cluster.owner(2).acknowledgesWrite();
        cluster.assertClientStillWaits();

        cluster.fallback(1).acknowledgesWrite();

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void aWriteWhoseReadHasUsedUpTheTimeoutDoesNotBlameTheClocks() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.put(STRICT);

        cluster.owner(1).findsValue(EARLY);
        for (int i = 0; i < 3; i++) {
            cluster.silence();
        }
        cluster.owner(2).findsValue(EARLY);

        assertThat(((WriteOutcome.Rejected) cluster.written).cause())
                .isEqualTo(DecidingCause.Plain.TIMED_OUT_UNSENT);
        cluster.nobodyWasSentAWrite();
    }

    @Test
    @DisplayName("P2: a write that all clocks refuse is rejected once the last one has answered")
    void aWriteThatAllReplicasRefuseIsRejected() {
        CoordinatorFixture cluster = ofNodes(4).start();
        cluster.put(SLOPPY);

        cluster.owner(1).refusesWrite(CLOCK_AHEAD);
        cluster.owner(2).refusesWrite(CLOCK_AHEAD);
        cluster.assertClientStillWaits();

        cluster.owner(3).refusesWrite(CLOCK_AHEAD);

        assertThat(cluster.written).isInstanceOf(WriteOutcome.Rejected.class);
    }

    @Test
    @DisplayName(
            "P14: a 503 has the context with which a repeated write replaces the first attempt")
    void theContextOfAFailedWriteIncludesTheWriteWhateverTheOwnersAnswered() {
        CoordinatorFixture cluster = ofNodes(3).withSiblings().start();
        cluster.put(SLOPPY);

        Version first = cluster.owner(1).refusesWrite(DEADLINE_PASSED);
        cluster.owner(2).timesOutOnWrite();
        cluster.owner(3).timesOutOnWrite();
        cluster.remainingWritesTimeOut();
        assertThat(cluster.written)
                .isInstanceOfSatisfying(
                        WriteOutcome.Indeterminate.class,
                        failed -> assertThat(failed.repeatWith().hasSeen(first)).isTrue());
    }

    @Test
    @DisplayName("P14: the timer of a round on an earlier ring sends nothing")
    void aRoundThatAChangeOfTheRingHasEndedSendsNoHints() {
        CoordinatorFixture cluster = ofNodes(6).withSiblings().start();
        cluster.put(SLOPPY);

        Version first = cluster.owner(1).acknowledgesWrite();
        cluster.firstOwnerLeaves();
        cluster.silence();
        assertThat(cluster.hintsSent()).isZero();
        assertThat(cluster.owner(1).acknowledgesWrite()).isEqualTo(first);
        assertThat(cluster.owner(3).acknowledgesWrite()).isEqualTo(first);
        assertThat(cluster.written).isInstanceOf(WriteOutcome.Written.class);
    }
}
