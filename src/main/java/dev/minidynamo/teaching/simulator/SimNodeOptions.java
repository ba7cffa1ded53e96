package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.membership.MembershipOptions;
import dev.minidynamo.store.membership.NodesFileDifference;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.StoreOptions.Maintenance;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec.Comparison;

import java.util.List;

/**
 * The options of simulated nodes. Compared to production, they use seconds instead of days, and
 * kibibytes instead of mebibytes.
 */
public final class SimNodeOptions {

    /**
     * The minimum age of a removed tombstone, and in most plans also the grace period. It is longer
     * than the maximum ages of a request and of a message together, as promise P7 requires.
     */
    public static final long GRACE_MILLIS = 14_000;

    /** The grace period and the maximum age of hints in plans that remove dead entries early. */
    private static final long BEYOND_THE_PLAN_MILLIS = 10 * 86_400_000L;

    /**
     * The maximum age of a hint. It is short enough that hints expire during the longer faults of a
     * plan.
     */
    public static final long HINT_AGE_MILLIS = 8_000;

    /**
     * The maximum age of a message. It is short enough that a delayed message can exceed it within
     * a plan.
     */
    public static final long MESSAGE_AGE_MILLIS = 4_000;

    /**
     * The minimum age of a difference between replicas that is repaired. A younger difference may
     * be a write that is still in progress.
     */
    private static final long YOUNG_MILLIS = 300;

    /**
     * The size of a segment. It is small, so that even a short run rotates and compacts its logs.
     */
    private static final int SEGMENT_BYTES = 8 << 10;

    /**
     * The maximum number of keys in a block of the sorted index. It is small, so that the index has
     * several blocks even with few keys.
     */
    private static final int MAX_BLOCK_KEYS = 4;

    /**
     * The reserved disk space in plans whose disks stay full. As in production, it has room for a
     * segment and some deletes.
     */
    private static final int ROOMY_RESERVE_BYTES = 3 * SEGMENT_BYTES;

    /** The maximum number of bytes that may wait to be written to the log of a node's store. */
    public static final int MAX_QUEUE_BYTES = 64 << 10;

    /** The number of bytes in unfinished requests at which a coordinator refuses new requests. */
    public static final int MAX_IN_FLIGHT_BYTES = 64 << 10;

    private static final SiblingLimits TIGHT_LIMITS =
            new SiblingLimits(
                    /* maxValues= */ 6,
                    /* maxBytes= */ 8 << 10,
                    /* maxVectorEntries= */ 60,
                    /* maxContextChars= */ 240,
                    /* maxCachedChains= */ 6);

    private SimNodeOptions() {}

    /** Returns the number of bytes in unfinished requests that a plan's coordinators admit. */
    public static int maxInFlightBytes(SimClusterSpec spec) {
        return (spec.sizes() == SimClusterSpec.Sizes.ROOMY ? 16 : 1) * MAX_IN_FLIGHT_BYTES;
    }

    /** Returns the limits of keys that keep siblings. */
    public static SiblingLimits siblingLimits(SimClusterSpec spec) {
        return spec.sizes() == SimClusterSpec.Sizes.TIGHT ? TIGHT_LIMITS : SiblingLimits.DEFAULT;
    }

    /**
     * Returns the factor by which hints and tombstones live longer if replicas are never compared.
     */
    private static long retentionFactor(Comparison comparison) {
        return comparison == Comparison.NEVER ? 5 : 1;
    }

    /** Returns the grace period of tombstones. */
    public static long graceMillis(Comparison comparison) {
        return retentionFactor(comparison) * GRACE_MILLIS;
    }

    /** Returns the maximum size of the hints for one target. */
    public static long maxHintBytes(Comparison comparison) {
        return retentionFactor(comparison) * (64 << 10);
    }

    /**
     * Returns the options of one node.
     *
     * @param comparison how often replicas are compared; if never, hints and tombstones outlive
     *     every plan
     */
    static NodeOptions node(
            NodeId self,
            ClusterConfig config,
            Comparison comparison,
            SimClusterSpec spec,
            long indexBytes,
            List<NodeId> named) {
        SyncMode sync = spec.sync();
        boolean tight = spec.sizes() == SimClusterSpec.Sizes.TIGHT;
        boolean unequal = spec.sizes() == SimClusterSpec.Sizes.UNEQUAL;
        boolean early = unequal || spec.sizes() == SimClusterSpec.Sizes.NEARLY_FULL;
        long factor = retentionFactor(comparison);
        LogOptions log =
                LogOptions.defaults("kv", 1)
                        .withSync(sync)
                        .withSegments(SEGMENT_BYTES, 2 << 10)
                        .withReserve(unequal ? ROOMY_RESERVE_BYTES : 4 << 10)
                        .withMaxQueueBytes(MAX_QUEUE_BYTES);
        StoreOptions store =
                StoreOptions.defaults(config.cluster(), self)
                        .withLog(log)
                        .withMaxBlockKeys(MAX_BLOCK_KEYS)
                        .withIndexBytes(indexBytes)
                        .withMinFreeDiskBytes(early ? Long.MAX_VALUE : 0)
                        .withMaintenance(
                                new Maintenance(
                                        /* snapshotBytes= */ 6 << 10,
                                        /* snapshotMillis= */ Long.MAX_VALUE,
                                        /* compactBytes= */ 12 << 10,
                                        /* everyMillis= */ 1_500));
        AntiEntropyOptions antiEntropy =
                new AntiEntropyOptions(
                        comparison.isOn(),
                        /* intervalMillis= */ comparison == Comparison.SELDOM ? 3_000 : 500,
                        /* maxKeysPerRound= */ tight ? 2 : 64,
                        /* maxKeysPerSecond= */ tight ? 4 : 2_000,
                        YOUNG_MILLIS,
                        /* requestTimeoutMillis= */ 800,
                        /* minTombstoneAgeMillis= */ graceMillis(comparison),
                        early ? BEYOND_THE_PLAN_MILLIS : graceMillis(comparison),
                        /* reapPeriodMillis= */ 3_000);
        return new NodeOptions(
                self,
                config,
                store,
                new HintOptions(
                        maxHintBytes(comparison),
                        HintOptions.of(true, sync).maxHintsPerTarget(),
                        early ? BEYOND_THE_PLAN_MILLIS : factor * HINT_AGE_MILLIS,
                        sync,
                        SEGMENT_BYTES),
                antiEntropy,
                coordinator(factor * HINT_AGE_MILLIS, spec),
                new MembershipOptions(
                        NodesFileDifference.Source.DEFAULT, /* drainMillis= */ 0, named));
    }

    private static CoordinatorOptions coordinator(long maxOperationMillis, SimClusterSpec spec) {
        CoordinatorOptions defaults = CoordinatorOptions.of(maxInFlightBytes(spec));
        return new CoordinatorOptions(
                defaults.fallbackAfterMillis(),
                defaults.maxDriftMillis(),
                defaults.maxInFlightBytes(),
                YOUNG_MILLIS,
                maxOperationMillis,
                siblingLimits(spec),
                defaults.maxLargeReadBytes());
    }
}
