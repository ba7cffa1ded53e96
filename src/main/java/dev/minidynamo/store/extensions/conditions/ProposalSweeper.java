package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.version.VersionSource;

import java.util.List;

/**
 * Settles the proposals in this node's store whose coordinators have died or given up (P18). Such a
 * write would otherwise stay undecided until the next conditional write of its key, and would keep
 * the key's tombstone from being removed.
 */
public final class ProposalSweeper {

    /** A proposal counts as abandoned once it has lasted for a whole period. */
    private static final long PERIOD_MILLIS = 5_000;

    private static final long TIMEOUT_MILLIS = 4_000;

    /** The number of proposals that are settled at once. Each of them can hold a large value. */
    private static final int PAGE_SIZE = 8;

    private final Ring ring;
    private final Scheduler scheduler;
    private final WalStore store;
    private final VersionSource versionSource;
    private final ConditionalWriteCoordinator coordinator;

    private Scheduler.Timer timer = () -> {};
    private boolean stopped;

    public ProposalSweeper(
            NodeContext nodeContext,
            WalStore store,
            VersionSource versionSource,
            ConditionalWriteCoordinator coordinator) {
        this.ring = nodeContext.ring();
        this.scheduler = nodeContext.scheduler();
        this.store = store;
        this.versionSource = versionSource;
        this.coordinator = coordinator;
    }

    /** Schedules the next pass, for the proposals that have been made until now. */
    public void start() {
        long nowMillis = versionSource.versionMillis();
        timer = scheduler.after(PERIOD_MILLIS, () -> sweep(HiddenKey.PROPOSAL.range(), nowMillis));
    }

    public void stop() {
        stopped = true;
        timer.cancel();
    }

    /** Goes through all pages, so that proposals which cannot be settled yet block no others. */
    private void sweep(KeyRange range, long madeUntilMillis) {
        if (stopped) {
            return;
        }
        store.queries()
                .scanHidden(
                        new Request.ListKeys(range, /* reverse= */ false, PAGE_SIZE),
                        page -> {
                            List<Reply.PageEntry> abandoned =
                                    page.entries().stream()
                                            .filter(proposal ->
                                                    proposal.version().wallMillis()
                                                            <= madeUntilMillis)
                                            .toList();
                            Scheduler.forEach(
                                    abandoned,
                                    this::settle,
                                    () -> {
                                        if (page.more()) {
                                            KeyRange rest =
                                                    range.after(page.entries().getLast().key());
                                            scheduler.execute(() -> sweep(rest, madeUntilMillis));
                                        } else {
                                            start();
                                        }
                                    });
                        });
    }

    private void settle(Reply.PageEntry proposal, Runnable done) {
        Key key = HiddenKey.clientKeyOf(proposal.key());
        ClusterConfig cluster = ring.members().config();
        OperationOptions options =
                OperationOptions.of(cluster.w(), QuorumMode.STRICT, TIMEOUT_MILLIS);
        if (ConditionalWrite.whyNotStrict(options, cluster, ring.keepsSiblings(key)) != null) {
            clear(proposal, done); // Since a change of nodes.json, no request can decide it.
            return;
        }
        coordinator.settle(
                key,
                proposal.version(),
                options,
                settled -> {
                    if (settled) {
                        clear(proposal, done);
                    } else {
                        done.run();
                    }
                });
    }

    /**
     * Clears this node's copy. A full disk still takes the tombstone, and regains the space (P9).
     */
    private void clear(Reply.PageEntry proposal, Runnable done) {
        store.apply(proposal.key(), Proposal.clearedUpTo(proposal.version()), _ -> done.run());
    }
}
