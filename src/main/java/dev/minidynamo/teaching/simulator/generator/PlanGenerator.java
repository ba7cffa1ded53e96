package dev.minidynamo.teaching.simulator.generator;

import static dev.minidynamo.teaching.simulator.FaultKind.*;
import static dev.minidynamo.teaching.simulator.FaultKind.BACKUP_COPIED_OVER;
import static dev.minidynamo.teaching.simulator.FaultKind.FOLDER_DELETED;
import static dev.minidynamo.teaching.simulator.FaultKind.FOREIGN_FOLDER;
import static dev.minidynamo.teaching.simulator.FaultKind.FORKED_FOLDER;
import static dev.minidynamo.teaching.simulator.FaultKind.FORMER_FOLDER;
import static dev.minidynamo.teaching.simulator.FaultKind.LATE_START;
import static dev.minidynamo.teaching.simulator.FaultKind.LOST_TURNS;
import static dev.minidynamo.teaching.simulator.FaultKind.MANUAL_BACKUP;
import static dev.minidynamo.teaching.simulator.FaultKind.SMALL_MEMORY;
import static dev.minidynamo.teaching.simulator.FaultKind.WRONG_FILE;
import static dev.minidynamo.teaching.simulator.generator.PlanTheme.*;

import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Generates a plan from a seed: a theme and a cluster, a random subset of all faults at random
 * rates (Groce et al., "Swarm testing", ISSTA 2012), and the requests of the clients.
 *
 * <p>At most W−1 disks are destroyed, so that all promises in {@code docs/promises.md} hold in
 * every plan. Disks with read errors count as destroyed, because the store replaces unreadable
 * records by other replicas' data. Disks of nodes that are removed from the ring count as destroyed
 * too.
 */
public final class PlanGenerator {

    private static final Set<FaultKind> DESTROYS =
            EnumSet.of(
                    READ_ERROR,
                    BIT_FLIP,
                    UNREADABLE_SECTOR,
                    LOST_FILE,
                    MISPLACED_BLOCK,
                    MISDIRECTED_WRITE,
                    WIPE,
                    OLD_BACKUP);

    /** Faults that are never drawn at random, but only added on purpose. */
    private static final Set<FaultKind> ADDED =
            EnumSet.of(
                    FILLED_BY_HINTS,
                    LATE_MESSAGE,
                    LATE_JOB,
                    LATE_START,
                    WRONG_FILE,
                    MANUAL_BACKUP,
                    BACKUP_COPIED_OVER,
                    FORKED_FOLDER,
                    FOLDER_DELETED,
                    SMALL_MEMORY,
                    LOST_TURNS,
                    FOREIGN_FOLDER,
                    PLAIN_COPY,
                    MOVED_FOLDER,
                    FOLDER_OF_A_COPY,
                    FORMER_FOLDER);

    private static final Set<FaultKind> ENDS_PROCESS = EnumSet.of(KILL, POWER_LOSS);

    /** The first seed of the plans in which members join and leave while the nodes run. */
    public static final long MEMBERS = 1_000_000_000;

    /**
     * The first seed of the plans in which nodes restart with a new {@code nodes.json}, or restart
     * while they are cut off.
     */
    public static final long FILES = 2_000_000_000;

    /**
     * The first seed of the plans in which a node is restored from a backup that is older than the
     * grace period.
     */
    public static final long BACKUPS = 3_000_000_000L;

    /**
     * The first seed of the plans in which disks and links have different speeds. In half of them,
     * members join and leave.
     */
    public static final long SPEEDS = 4_000_000_000L;

    /** The first seed of the plans whose generators belong to the tests. */
    static final long OF_TESTS = 5_000_000_000L;

    private final long seed;
    private final SimRandom random;
    // A separate generator for delays, so that drawing them does not change the numbers from
    // "random".
    private final SimRandom late;
    private final List<PlanStep> steps = new ArrayList<>();
    private int destructionsLeft;
    private int removalsLeft;

    @SuppressWarnings("NullAway.Init") // set in generate() before its first use
    private ClientRequestGenerator workload;

    private PlanGenerator(long seed) {
        this.seed = seed;
        this.random = new SimRandom(seed);
        this.late = new SimRandom(~seed);
    }

    /**
     * Generates a plan whose random faults are all in {@code faultKinds}. If {@code faultKinds}
     * also contains all random faults of the plan's theme, the faults that belong to the theme are
     * added. They can be of any kind.
     *
     * @throws IllegalArgumentException if only the tests have a plan for this seed
     */
    public static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        if (seed >= OF_TESTS) {
            throw new IllegalArgumentException(
                    "Only the tests have plans for the seeds from "
                            + OF_TESTS
                            + " on. Run ./mvnw test -Dtest=SimulationTest \"-Ddynamo.seed="
                            + seed
                            + "\", and open target/seeds/"
                            + seed
                            + ".json as a saved replay.");
        }
        return new PlanGenerator(seed).generate(faultKinds);
    }

    private SimulationPlan generate(Set<FaultKind> all) {
        PlanTheme theme = theme();
        SimClusterSpec spec = new ClusterSpecGenerator(seed, random, late).generate(theme);
        Set<FaultKind> faultKinds = EnumSet.copyOf(theme.faultKinds);
        faultKinds.retainAll(all);
        destructionsLeft = spec.w() - 1;
        if (theme == NEW_RING) {
            removalsLeft = random.nextInt(destructionsLeft + 1);
            destructionsLeft -= removalsLeft;
        } else if (theme == LAST_HOLDER) {
            destructionsLeft = 0;
        }
        Set<FaultKind> chosen = EnumSet.noneOf(FaultKind.class);
        int inclusion = 5 + random.nextInt(30);
        for (FaultKind kind : FaultKind.values()) {
            if (!ADDED.contains(kind)
                    && random.nextInt(100) < inclusion
                    && faultKinds.contains(kind)) {
                chosen.add(kind);
            }
        }
        workload = new ClientRequestGenerator(random, theme, spec, steps);
        workload.addAll();
        if (!chosen.isEmpty()) {
            List<FaultKind> kinds = List.copyOf(chosen);
            int faults = 1 + random.nextInt(10);
            for (int i = 0; i < faults; i++) {
                fault(theme, spec, kinds.get(random.nextInt(kinds.size())));
            }
        }
        if (theme == MISLED) {
            fault(theme, spec, READ_ERROR);
        }
        if (all.containsAll(theme.faultKinds)) {
            if (theme == NEW_FILE) {
                new NodesFileStepGenerator(random, spec, steps, workload)
                        .add(spec.w() - 1 - destructionsLeft);
            } else {
                new ThemeFaultGenerator(random, spec, steps, workload)
                        .addFaultsOf(theme, removalsLeft);
            }
            losePower(spec);
        }
        if (seed >= SPEEDS) {
            DiskAndLinkDelayGenerator speeds = new DiskAndLinkDelayGenerator(late, spec, steps);
            speeds.add();
            // The themes SOME_DOWN and FULL_DISK get no late operations, because some of their
            // nodes must stay healthy.
            if (theme != SOME_DOWN && theme != FULL_DISK) {
                speeds.addLateOperations();
            }
        }
        if ((seed >= MEMBERS && seed < FILES) || seed >= SPEEDS) {
            steps.replaceAll(step ->
                    step instanceof PlanStep.NewRing change
                            ? new PlanStep.Members(change.atMillis(), change.members())
                            : step);
        }
        steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, spec, steps);
    }

    /**
     * Adds power losses if nodes sync at intervals. Plans with an old backup get none, because a
     * node recognises that its data is old only with the help of a peer that has not restarted.
     */
    private void losePower(SimClusterSpec spec) {
        boolean backup =
                steps.stream()
                        .anyMatch(s -> s instanceof PlanStep.Fault f && f.kind() == OLD_BACKUP);
        if (spec.sync() instanceof SyncMode.Interval interval && !backup) {
            new ThemeFaultGenerator(late, spec, steps, workload).losePower(interval);
        }
    }

    private PlanTheme theme() {
        if (seed >= SPEEDS) {
            return switch (random.nextInt(4)) {
                case 0, 1 -> NEW_RING;
                case 2 -> MISLED;
                default -> anyTheme();
            };
        } else if (seed >= BACKUPS) {
            return RESTORED;
        } else if (seed >= FILES) {
            return random.nextInt(4) == 0 ? CUT_OFF_START : NEW_FILE;
        }
        return seed >= MEMBERS ? NEW_RING : anyTheme();
    }

    private PlanTheme anyTheme() {
        return switch (random.nextInt(24)) {
            case 0, 1 -> HINTS_ALONE;
            case 2, 3 -> FORGETTING;
            case 4 -> SKEWED_CLOCKS;
            case 5, 6 -> LATE_WRITES;
            case 7, 8 -> LOST_DISK;
            case 9, 10 -> NEW_RING;
            case 11 -> BLANK_RESTARTS;
            case 12 -> AWAY;
            case 13 -> LAST_HOLDER;
            case 14, 15 -> SOME_DOWN;
            case 16 -> OVERLOAD;
            case 17 -> EXPIRING;
            case 18 -> FULL_DISK;
            default -> ANYTHING;
        };
    }

    // ---- faults

    private void fault(PlanTheme theme, SimClusterSpec spec, FaultKind kind) {
        if (DESTROYS.contains(kind)) {
            if (destructionsLeft == 0) {
                return;
            }
            destructionsLeft--;
        }
        int node = random.nextInt(spec.nodes());
        if (theme == HINTS_ALONE && ENDS_PROCESS.contains(kind)) {
            node = spec.nodes() - 1; // this node coordinates no requests
        }
        int other = (node + 1 + random.nextInt(spec.nodes() - 1)) % spec.nodes();
        long at = random.nextInt((int) spec.activeMillis());
        long millis = 100L + random.nextInt(random.nextInt(2) == 0 ? 1_500 : 12_000);
        if (theme == HINTS_ALONE) {
            at = random.nextInt(5_000);
            millis = Math.min(millis, 3_000);
        } else if (theme == FORGETTING) {
            at = random.nextInt(8_000);
        }
        switch (kind) {
            case LONG_ABSENCE ->
                    millis = SimNodeOptions.GRACE_MILLIS + 1_000 + random.nextInt(5_000);
            case FULL_RESTART -> millis = 2_000L + random.nextInt(12_000);
            case LONG_PAUSE -> {
                millis = SimNodeOptions.GRACE_MILLIS + 1_000 + random.nextInt(120_000);
                workload.addAfterPause(at + millis, node);
            }
            default -> {}
        }
        steps.add(new PlanStep.Fault(at, kind, node, other, millis, amount(spec, kind)));
    }

    private long amount(SimClusterSpec spec, FaultKind kind) {
        return switch (kind) {
            case CRASH_AT_DISK_OPERATION -> 1L + random.nextInt(200);
            case SPLIT -> 1L + random.nextInt((1 << spec.nodes()) - 2);
            case FLAP -> 50L + random.nextInt(1_000);
            case LOSS -> 5L + random.nextInt(60);
            case DUPLICATE -> 5L + random.nextInt(60);
            case SLOW_LINK -> 20L + random.nextInt(1_500);
            case HOLD -> SimNodeOptions.GRACE_MILLIS + 3_000 + random.nextInt(9_000);
            case CLOCK_JUMP -> jump();
            case CLOCK_STEP -> jump() / 2;
            case CLOCK_BACK_AT_RESTART -> 20L + random.nextInt(480);
            case CLOCK_DRIFT -> random.nextInt(200_000) - 100_000L;
            case DISK_FULL, FULL_RESTART -> random.nextInt(random.nextInt(2) == 0 ? 500 : 3_000);
            case READ_ERROR -> 1L + random.nextInt(5);
            case WRITE_ERROR, SYNC_ERROR, MISDIRECTED_WRITE -> 1L + random.nextInt(15);
            case SLOW_DISK -> 5L + random.nextInt(1_500);
            case BIT_FLIP, UNREADABLE_SECTOR, LOST_FILE, MISPLACED_BLOCK -> random.nextLong() >>> 1;
            default -> 0;
        };
    }

    private long jump() {
        long[] sizes = {1, 100, 1_000, 60_000, 3_600_000, 86_400_000};
        long size = 1L + random.nextInt((int) sizes[random.nextInt(sizes.length)]);
        return random.nextInt(2) == 0 ? size : -size;
    }
}
