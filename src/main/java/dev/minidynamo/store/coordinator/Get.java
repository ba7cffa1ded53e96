package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;

import org.jspecify.annotations.Nullable;

/**
 * A read of one key (Dynamo §4.5): all N replicas are asked, the client gets the newest of R
 * answers, and replicas that turn out to be behind are repaired.
 *
 * <p>A strict read answers only when W replicas hold its answer, so that no later strict read finds
 * anything older (P5).
 */
final class Get extends KeyOperation<ReadOutcome> {

    private ReadRound read;
    private @Nullable WriteRound store;

    Get(QuorumCoordinator coordinator, Call<ReadOutcome> call) {
        super(coordinator, call);
        this.read = newRead();
    }

    private ReadRound newRead() {
        int r = quorums.r();
        return new ReadRound(this, r, quorums.strict() ? Math.max(r, quorums.w()) : r);
    }

    @Override
    void run() {
        read = newRead();
        store = null;
        begin(read, () -> hold(read.newest()));
    }

    private void hold(@Nullable Cell newest) {
        if (quorums.strict() && newest != null) {
            store = new WriteRound(this, newest, Cause.READ_REPAIR, read);
            if (store.state() != VoteCount.State.REACHED) {
                begin(store, () -> answer(outcome(newest)));
                return;
            }
            store = null;
        }
        answer(outcome(newest));
    }

    private ReadOutcome outcome(@Nullable Cell newest) {
        return ReadOutcome.of(newest, quorums.siblings(), coordinator.clusterMillis(), rounds());
    }

    @Override
    void onFailure(RequestRound failed) {
        refuse(
                store == null
                        ? "too few of the key's replicas answer"
                        : "only "
                                + store.filled()
                                + " of "
                                + quorums.w()
                                + " replicas could be brought to hold the newest value");
    }

    @Override
    void refuse(String why) {
        answer(new ReadOutcome.Unavailable(why, read.answered(), quorums.r(), rounds()));
    }

    private ReplicaAnswersReport rounds() {
        return report(read, store);
    }

    // ---- read repair, when all replicas have answered or failed

    @Override
    void onLateReply() {
        Cell newest = read.newest();
        if (store == null && newest != null && read.isOver() && !isTooOld()) {
            Request.Write write = new Request.Write(key, newest, Cause.READ_REPAIR, null);
            read.stale().forEach(stale -> coordinator.repair(stale.node, write, options));
        }
    }

    @Override
    boolean keepsValue() {
        return store == null && read.newest() != null && read.isAwaited();
    }

    @Override
    void forgetValue() {
        read.forget();
    }
}
