package dev.minidynamo.teaching.simulator.generator;

import static dev.minidynamo.teaching.simulator.FaultKind.*;
import static dev.minidynamo.teaching.simulator.generator.PlanTheme.*;

import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimClusterSpec.Comparison;
import dev.minidynamo.teaching.simulator.SimClusterSpec.Traffic;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.util.List;

/** Draws the cluster of a plan at random, and then adapts it to what the plan's theme needs. */
final class ClusterSpecGenerator {

    private record Quorums(int n, int r, int w) {}

    private static final Quorums USUAL_QUORUMS = new Quorums(3, 2, 2);

    // An entry that is repeated is drawn more often.
    private static final List<Integer> SIZES = List.of(3, 3, 3, 4, 5, 5, 6, 7);
    private static final List<Traffic> TRAFFIC =
            List.of(Traffic.STRICT, Traffic.SLOPPY, Traffic.SLOPPY, Traffic.MIXED);
    private static final List<Quorums> QUORUMS =
            List.of(
                    USUAL_QUORUMS,
                    USUAL_QUORUMS,
                    USUAL_QUORUMS,
                    USUAL_QUORUMS,
                    new Quorums(3, 1, 3),
                    new Quorums(3, 3, 1),
                    new Quorums(2, 1, 2),
                    new Quorums(3, 1, 1),
                    new Quorums(3, 3, 3));

    private final long seed;
    private final SimRandom random;
    private final SimRandom syncRandom;

    private int nodes;
    private int spares;
    private Quorums quorums;
    private Traffic traffic;
    private int keys;
    private long millis;
    private boolean patient;
    private SimNetwork.Rates rates;
    private Comparison comparison = Comparison.ALWAYS;

    ClusterSpecGenerator(long seed, SimRandom random, SimRandom syncRandom) {
        this.seed = seed;
        this.random = random;
        this.syncRandom = syncRandom;
        nodes = anyOf(SIZES);
        quorums = anyOf(QUORUMS);
        traffic = anyOf(TRAFFIC);
        keys = 1 + random.nextInt(8);
        millis = 4_000L + random.nextInt(26_000);
        patient = random.nextInt(2) == 0;
        rates = rates();
    }

    SimClusterSpec generate(PlanTheme theme) {
        adaptTo(theme);
        return new SimClusterSpec(
                nodes,
                spares,
                quorums.n,
                quorums.r,
                quorums.w,
                traffic,
                keys,
                millis,
                seed >= PlanGenerator.SPEEDS ? rates.withSweeps() : rates,
                comparison,
                theme == SOME_DOWN || theme == FULL_DISK ? SyncMode.ALWAYS : sync(),
                SimClusterSpec.DEFAULT_VNODES,
                patient);
    }

    private void adaptTo(PlanTheme theme) {
        switch (theme) {
            case ANYTHING -> {}
            case HINTS_ALONE -> {
                millis = random.nextInt(2) == 0 ? 5_000 : HOLDERS_RESTART_MILLIS + 3_000;
                patient = false;
                comparison = Comparison.NEVER;
            }
            case FORGETTING -> {
                millis = 24_000L + random.nextInt(6_000);
                comparison = Comparison.AFTER_HEAL;
                useReliableNetwork();
            }
            case MISLED -> millis = ThemeFaultGenerator.MISLED_MILLIS + 3_000;
            case EXPIRING -> millis = 8_000L + random.nextInt(6_000);
            case FULL_DISK -> {
                nodes = Math.min(nodes, 5);
                quorums = USUAL_QUORUMS;
                keys = 60 + random.nextInt(30);
                millis = 12_000;
                useReliableNetwork();
            }
            case OVERLOAD -> {
                nodes = Math.min(nodes, 4);
                millis = 6_000L + random.nextInt(4_000);
            }
            case SOME_DOWN -> {
                millis = 8_000L + random.nextInt(6_000);
                useReliableNetwork();
            }
            case NEW_RING -> {
                nodes = 4 + random.nextInt(4);
                spares = random.nextInt(Math.min(3, nodes - 2));
                millis = 8_000L + random.nextInt(12_000);
            }
            case NEW_FILE -> {
                nodes = 3 + random.nextInt(5);
                spares = nodes - 3 - random.nextInt(nodes - 2);
                traffic = random.nextInt(2) == 0 ? Traffic.STRICT : traffic;
                comparison = Comparison.SELDOM;
                millis = 8_000L + random.nextInt(12_000);
            }
            case AWAY -> {
                traffic = Traffic.SLOPPY;
                keys = 1 + random.nextInt(3);
                millis = TURN_MILLIS + SimNodeOptions.GRACE_MILLIS + 8_000;
            }
            case RESTORED -> {
                nodes = 4 + random.nextInt(3);
                spares = random.nextInt(2);
                quorums = USUAL_QUORUMS;
                traffic = Traffic.SLOPPY;
                millis = 2 * TURN_MILLIS + SimNodeOptions.GRACE_MILLIS + 12_000;
            }
            case LAST_HOLDER -> {
                nodes = 4 + random.nextInt(2);
                quorums = USUAL_QUORUMS;
                traffic = Traffic.STRICT;
                keys = 1 + random.nextInt(2);
                millis = TURN_MILLIS + SimNodeOptions.GRACE_MILLIS + 8_000;
            }
            case SKEWED_CLOCKS, LATE_WRITES, LOST_DISK, BLANK_RESTARTS, CUT_OFF_START ->
                    useFewStrictKeys(theme);
        }
    }

    /** Concentrates strict requests on few keys, so that a stale read is likely to be noticed. */
    private void useFewStrictKeys(PlanTheme theme) {
        quorums = USUAL_QUORUMS;
        traffic = Traffic.STRICT;
        keys = 1 + random.nextInt(2);
        millis = 3_000L + random.nextInt(5_000);
        patient = true;
        if (theme == LATE_WRITES) {
            nodes = 4 + random.nextInt(4);
            keys = 1;
        } else if (theme.losesDisk()) {
            nodes = 3;
            keys = 1 + random.nextInt(4);
            millis = (theme == CUT_OFF_START ? 4L : 2L) * TURN_MILLIS;
        }
    }

    /** Lets the network duplicate messages, but neither lose them nor deliver them very late. */
    private void useReliableNetwork() {
        rates = new SimNetwork.Rates(0, 5, 0, 100, rates.maxMicros());
    }

    /**
     * Returns the sync mode. For every eighth seed, nodes acknowledge a write before they sync it.
     * This is not done if replicas are never compared, because a power loss could then delete the
     * only hint for a write that a replica has missed.
     */
    private SyncMode sync() {
        if (seed % 8 != 0 || comparison == Comparison.NEVER) {
            return SyncMode.ALWAYS;
        }
        int[] intervals = {20, 50, 100, 200, 500};
        return new SyncMode.Interval(intervals[syncRandom.nextInt(intervals.length)]);
    }

    private SimNetwork.Rates rates() {
        List<Integer> choices = List.of(0, 0, 0, 5, 20, 100);
        return new SimNetwork.Rates(
                anyOf(choices),
                anyOf(choices),
                anyOf(choices),
                100,
                300 + random.nextInt(3) * 4_000);
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
