package dev.minidynamo.teaching.simulator.generator;

import static dev.minidynamo.teaching.simulator.FaultKind.BACKUP_COPIED_OVER;
import static dev.minidynamo.teaching.simulator.FaultKind.COMPACT;
import static dev.minidynamo.teaching.simulator.FaultKind.CUT;
import static dev.minidynamo.teaching.simulator.FaultKind.DUPLICATE;
import static dev.minidynamo.teaching.simulator.FaultKind.FOLDER_DELETED;
import static dev.minidynamo.teaching.simulator.FaultKind.FOLDER_OF_A_COPY;
import static dev.minidynamo.teaching.simulator.FaultKind.FOREIGN_FOLDER;
import static dev.minidynamo.teaching.simulator.FaultKind.FORKED_FOLDER;
import static dev.minidynamo.teaching.simulator.FaultKind.FORMER_FOLDER;
import static dev.minidynamo.teaching.simulator.FaultKind.ISOLATE;
import static dev.minidynamo.teaching.simulator.FaultKind.KILL;
import static dev.minidynamo.teaching.simulator.FaultKind.LATE_START;
import static dev.minidynamo.teaching.simulator.FaultKind.LOSS;
import static dev.minidynamo.teaching.simulator.FaultKind.MANUAL_BACKUP;
import static dev.minidynamo.teaching.simulator.FaultKind.MOVED_FOLDER;
import static dev.minidynamo.teaching.simulator.FaultKind.OLD_BACKUP;
import static dev.minidynamo.teaching.simulator.FaultKind.PAUSE;
import static dev.minidynamo.teaching.simulator.FaultKind.PLAIN_COPY;
import static dev.minidynamo.teaching.simulator.FaultKind.SLOW_LINK;
import static dev.minidynamo.teaching.simulator.FaultKind.WIPE;
import static dev.minidynamo.teaching.simulator.FaultKind.WRONG_FILE;

import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.PlanStep.Fault;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Generates the plans in which an operator acts. The operator chooses any N, R and W, starts nodes
 * in any order and with long delays, and does one of the things in {@link Action} or {@link Habit}.
 *
 * <p>Unlike other plans, these may destroy W disks and more. Their requests are then sloppy,
 * because P5 does not hold.
 */
public final class OperatorPlanGenerator {

    /** The first seed of these plans. */
    public static final long FIRST_SEED = 6_000_000_000L;

    /**
     * The longest random delay, for example before a node starts. It is long enough for tombstones
     * to be removed in the meantime.
     */
    private static final int MAX_DELAY_MILLIS = (int) SimNodeOptions.GRACE_MILLIS + 10_000;

    /** The time by which nodes that start together have met, and have taken some writes. */
    private static final long SETTLED_MILLIS = 4_000;

    /**
     * The time that a separately run copy of the cluster gets to start, delete a key, and remove
     * the key's tombstone.
     */
    private static final long FORK_MILLIS = SimNodeOptions.GRACE_MILLIS + 16_000;

    /** The time in which a moved node catches up and meets all members, despite other faults. */
    private static final long MOVE_MILLIS = 20_000;

    /** How long a node is down while it gets an empty disk. */
    private static final long RESTART_MILLIS = 100;

    private enum Action {
        /** Starts a new cluster. */
        START,
        /** Adds nodes to {@code nodes.json}, and restarts all. */
        GROW,
        /** Replaces a disk while a new node still copies, and cannot reach the other old nodes. */
        REPLACE_DISK_DURING_JOIN,
        /**
         * Starts one node with a wrong or outdated {@code nodes.json}, or with the default that
         * applies if there is no file.
         */
        USE_WRONG_FILE,
        /** Restarts a node whose network comes up late, while another one is dead. */
        RESTART_BESIDE_DEAD_NODE,
        /**
         * Restores a recent backup of a node, which at first reaches only a peer that was cut off.
         */
        RESTORE_BESIDE_CUT_OFF_NODE,
        /** Restores a backup of any age, while the other nodes keep their folders. */
        RESTORE_BESIDE_CURRENT_FOLDERS,
        /** Restores backups of any age after all folders were lost. */
        RESTORE_BESIDE_EMPTY_FOLDERS
    }

    /**
     * Things that operators do with folders and files, although the manual does not recommend them.
     */
    private enum Habit {
        /** Restores a node from a copy of the cluster that has run by itself. */
        RESTORE_FROM_FORK,
        /** Copies a backup over a folder without emptying it. */
        COPY_BACKUP_OVER,
        /** Stops all nodes, and for a while starts only some, with a file that lists only them. */
        SHRINK_FILE_AFTER_STOP,
        /** Deletes the folder of a running node. */
        DELETE_FOLDER,
        /**
         * Restores at least half of the nodes from one separately run copy of the cluster, so that
         * the other nodes trust its state.
         */
        RESTORE_MOST_FROM_FORK,
        /**
         * Restores a node from a separately run copy of the cluster just before, during or after a
         * join.
         */
        RESTORE_FROM_FORK_DURING_JOIN,
        /** For a while, runs some nodes in the folders of an unrelated cluster. */
        MIX_UP_FOLDERS,
        /** Stops all nodes, and starts some of them with empty folders before the others. */
        START_EMPTY_NODES_FIRST,
        /**
         * Restores a node from a {@code cp -r} or a backup, while a node with later writes is away.
         */
        RESTORE_PLAIN_COPY,
        /** Moves the folders of some or all nodes to another file system. */
        MOVE_FOLDERS,
        /**
         * For a while, runs some nodes in the folders of a copy of the cluster, or in copies of
         * these.
         */
        MIX_UP_WITH_A_COPY,
        /** Like {@link #RESTORE_PLAIN_COPY}, but starts a node that has moved in its old folder. */
        RETURN_TO_FORMER_FOLDER
    }

    private final SimRandom random;
    private final Set<FaultKind> faultKinds;
    private final List<PlanStep> steps = new ArrayList<>();
    private int keys;
    private int nodes;
    private int spares;
    private int n;
    private int r;
    private int w;
    private boolean strictHolds = true;
    private SimClusterSpec.Sizes sizes = SimClusterSpec.Sizes.USUAL;

    private OperatorPlanGenerator(long seed, Set<FaultKind> faultKinds) {
        this.random = new SimRandom(seed);
        this.faultKinds = faultKinds;
        keys = 1 + random.nextInt(16);
        nodes = 3 + random.nextInt(4);
        boolean usual = random.nextInt(3) == 0;
        n = usual ? 3 : 1 + random.nextInt(Math.min(nodes, 5));
        r = usual ? 2 : 1 + random.nextInt(n);
        w = usual ? 2 : 1 + random.nextInt(n);
    }

    /** Generates a plan that has only faults of the given kinds. */
    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        OperatorPlanGenerator generator = new OperatorPlanGenerator(seed, faultKinds);
        // The seeds come in blocks with one seed for each action. Every third block uses habits
        // instead of actions.
        boolean habit = (seed - FIRST_SEED) / Action.values().length % 3 == 2;
        SimClusterSpec spec =
                habit
                        ? generator.generate(habitOf(seed))
                        : generator.generate(
                                Action.values()[(int) (seed % Action.values().length)]);
        generator.steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, spec, generator.steps);
    }

    /**
     * Returns the habit of a seed. Of six blocks with habits, two cycle through the habits with
     * copies, which come last, and the others have one seed for each remaining habit.
     */
    private static Habit habitOf(long seed) {
        long block = (seed - FIRST_SEED) / (3L * Action.values().length) % 6;
        int first = Habit.RESTORE_PLAIN_COPY.ordinal();
        long index =
                block == 3 || block == 4
                        ? first + seed % (Habit.values().length - first)
                        : seed % first;
        return Habit.values()[(int) index];
    }

    private SimClusterSpec generate(Action action) {
        return switch (action) {
            case START -> start();
            case GROW -> grow();
            case REPLACE_DISK_DURING_JOIN -> replaceDiskDuringJoin();
            case USE_WRONG_FILE -> useWrongFile();
            case RESTART_BESIDE_DEAD_NODE -> restartBesideDeadNode();
            case RESTORE_BESIDE_CUT_OFF_NODE -> restoreBesideCutOffNode();
            case RESTORE_BESIDE_CURRENT_FOLDERS -> restoreBesideCurrentFolders();
            case RESTORE_BESIDE_EMPTY_FOLDERS -> restoreBesideEmptyFolders();
        };
    }

    private SimClusterSpec generate(Habit habit) {
        return switch (habit) {
            case RESTORE_FROM_FORK -> restoreLate(FORKED_FOLDER, 2 * MAX_DELAY_MILLIS / 3);
            case COPY_BACKUP_OVER -> restoreLate(BACKUP_COPIED_OVER, 1_000);
            case SHRINK_FILE_AFTER_STOP -> shrinkFileAfterStop();
            case DELETE_FOLDER -> deleteFolder();
            case RESTORE_MOST_FROM_FORK -> restoreMostFromFork();
            case RESTORE_FROM_FORK_DURING_JOIN -> restoreFromForkDuringJoin();
            case MIX_UP_FOLDERS -> mixUpFolders(FOREIGN_FOLDER);
            case MIX_UP_WITH_A_COPY -> mixUpFolders(FOLDER_OF_A_COPY);
            case RESTORE_PLAIN_COPY -> restoreBesideOutdatedNode(anyCopy(), 0);
            case RETURN_TO_FORMER_FOLDER -> restoreBesideOutdatedNode(FORMER_FOLDER, MOVE_MILLIS);
            case MOVE_FOLDERS -> moveFolders();
            case START_EMPTY_NODES_FIRST -> startEmptyNodesFirst();
        };
    }

    // ---- the actions

    private SimClusterSpec start() {
        for (int node = 0; node < nodes; node++) {
            startLate(delay(), node);
        }
        return finish(0, MAX_DELAY_MILLIS);
    }

    private SimClusterSpec grow() {
        int first = Math.max(n, 3);
        nodes = first + 1 + random.nextInt(7 - first);
        spares = nodes - first;
        long all = (1L << nodes) - 1;
        long at = SETTLED_MILLIS + random.nextInt(4_000);
        // In half of the plans, the cluster has already grown by one node before.
        if (random.nextInt(2) == 0) {
            steps.add(new PlanStep.NewRing(SETTLED_MILLIS, (1L << (first + 1)) - 1, 0));
            first++;
            at += SETTLED_MILLIS;
        }
        steps.add(new PlanStep.NewRing(at, all, 0));
        boolean newOnesFirst = random.nextInt(2) == 0;
        long oldOnesMillis = delay();
        for (int node = 0; node < nodes; node++) {
            long millis = newOnesFirst ? (node < first ? oldOnesMillis : 0) : delay();
            killFor(at - 1, node, millis + random.nextInt(1_000));
        }
        return finish(at, at + MAX_DELAY_MILLIS);
    }

    private SimClusterSpec replaceDiskDuringJoin() {
        nodes = 4;
        spares = 1;
        n = 3;
        w = 2 + random.nextInt(2);
        r = n - w + 1;
        keys = 30;
        // With these sizes, copying the keys to the new node takes many seconds.
        sizes = SimClusterSpec.Sizes.TIGHT;
        long at = SETTLED_MILLIS + 1_000 + random.nextInt(3_000);
        SimClusterSpec spec = spec(at + 20_000);
        int replaced = random.nextInt(3);
        steps.add(new PlanStep.Members(SETTLED_MILLIS, 0b1111));
        restartWithEmptyDisk(at, replaced);
        int down = (replaced + 1 + random.nextInt(2)) % 3;
        killFor(at, down, delay());
        cutFor(at, 3, 3 - replaced - down, delay());
        ClientRequestGenerator requests =
                new ClientRequestGenerator(random, PlanTheme.ANYTHING, spec, steps);
        for (int key = 0; key < keys; key++) {
            requests.addServed(2_000L + 10L * key, Verb.PUT, random.nextInt(3), key, true);
        }
        requests.addReads(at, 5_000);
        requests.addReads(at, 20_000);
        return spec;
    }

    private SimClusterSpec useWrongFile() {
        int node = random.nextInt(nodes);
        long members =
                switch (random.nextInt(3)) {
                    case 0 -> 0;
                    case 1 -> 0b111; // the default, or the file from before the cluster has grown
                    default -> random.nextInt(1 << nodes);
                };
        long at = SETTLED_MILLIS + random.nextInt(4_000);
        useFileFor(at, node, 3_000 + delay(), members | 1L << node);
        // Sometimes the node also starts with an empty disk, as on a new machine.
        if (w > 1 && random.nextInt(3) == 0) {
            restartWithEmptyDisk(at, node);
            // If the file lists only this node, it founds a cluster of its own.
            strictHolds = (members | 1L << node) != 1L << node;
        }
        if (random.nextInt(2) == 0) {
            restartAll(at);
        }
        return finish(at, at + 3_000 + MAX_DELAY_MILLIS);
    }

    /**
     * Restarts a node while another node is dead. The plan has no other faults, because its
     * requests must succeed (P3).
     */
    private SimClusterSpec restartBesideDeadNode() {
        useUsualQuorums();
        int dead = random.nextInt(nodes);
        int restarted = another(dead);
        long at = SETTLED_MILLIS + random.nextInt(4_000);
        long down = 100L + random.nextInt(5_000);
        long connected = at + down + random.nextInt(8_000);
        SimClusterSpec spec = spec(connected + 20_000);
        if (random.nextInt(2) == 0) {
            killFor(SETTLED_MILLIS, dead, spec.activeMillis());
        } else {
            isolateFor(SETTLED_MILLIS, dead, spec.activeMillis());
        }
        killFor(at, restarted, down);
        isolateFor(at, restarted, connected - at);
        ClientRequestGenerator requests =
                new ClientRequestGenerator(random, PlanTheme.ANYTHING, spec, steps);
        for (int key = 0; key < keys; key++) {
            requests.addServed(SETTLED_MILLIS - 1_000, Verb.PUT, restarted, key, true);
            requests.addServed(
                    connected + 15_000 + random.nextInt(3_000), Verb.GET, another(dead), key, true);
        }
        return spec;
    }

    /**
     * Restores a backup on a node that at first reaches only a peer that has missed the same
     * writes. The restored node can notice that it lacks data only when it meets the third node.
     */
    private SimClusterSpec restoreBesideCutOffNode() {
        useUsualQuorums();
        nodes = 3;
        int cutOff = random.nextInt(nodes);
        int restored = another(cutOff);
        int informed = nodes - cutOff - restored;
        long at = SETTLED_MILLIS + 4_000 + random.nextInt(4_000);
        long connected = at + random.nextInt(9_000);
        isolateFor(SETTLED_MILLIS, cutOff, at - SETTLED_MILLIS);
        backUpAndRestore(anyBackup(), restored, SETTLED_MILLIS, at);
        isolateFor(at, informed, connected - at);
        SimClusterSpec spec = spec(connected + 3_000);
        ClientRequestGenerator requests =
                new ClientRequestGenerator(random, PlanTheme.ANYTHING, spec, steps);
        requests.addAll();
        requests.addReads(at, (int) (spec.activeMillis() - at));
        return spec;
    }

    private SimClusterSpec restoreBesideCurrentFolders() {
        long copied = random.nextInt(2 * (int) SETTLED_MILLIS);
        long at = copied + 1_000 + delay() + delay();
        int node = random.nextInt(nodes);
        backUpAndRestore(anyBackup(), node, copied, at);
        if (random.nextInt(2) == 0) {
            restartAll(at - 1);
            strictHolds = false; // No peer remembers that the node had more data (P13).
        } else if (random.nextInt(2) == 0) {
            cutFor(at - 1, node, another(node), delay());
        }
        strictHolds &= w > 1;
        return finish(at, at + MAX_DELAY_MILLIS);
    }

    private SimClusterSpec restoreBesideEmptyFolders() {
        long at = SETTLED_MILLIS + delay() + delay();
        int first = random.nextInt(nodes);
        FaultKind backup = anyBackup();
        for (int node = 0; node < nodes; node++) {
            if (node == first || (backup == MANUAL_BACKUP && random.nextInt(3) == 0)) {
                long copied = SETTLED_MILLIS + random.nextInt((int) (at - SETTLED_MILLIS + 1));
                backUpAndRestore(backup, node, copied, at);
            } else {
                restartWithEmptyDisk(at, node);
            }
        }
        restartAll(at - 1);
        strictHolds = false;
        return finish(at, at + MAX_DELAY_MILLIS);
    }

    // ---- the habits

    private SimClusterSpec restoreLate(FaultKind kind, long minAgeMillis) {
        long copied = SETTLED_MILLIS + delay();
        long at = copied + minAgeMillis + random.nextInt(MAX_DELAY_MILLIS);
        backUpAndRestore(
                kind, random.nextInt(nodes), copied, at, /* forkOptions= */ random.nextInt(4));
        if (random.nextInt(2) == 0) {
            restartAll(at - 1);
            strictHolds = false; // No peer remembers that the node had more data (P13).
        }
        strictHolds &= w > 1;
        return finish(at, at + MAX_DELAY_MILLIS);
    }

    private SimClusterSpec restoreMostFromFork() {
        int half = (nodes + 1) / 2;
        int first = random.nextInt(nodes);
        int[] restored =
                IntStream.range(first, first + half + random.nextInt(nodes - half))
                        .map(node -> node % nodes)
                        .toArray();
        long at = restoreFromFork(restored);
        if (random.nextInt(2) == 0) {
            restartAll(at - 1);
        }
        return finishFork(at);
    }

    private SimClusterSpec restoreFromForkDuringJoin() {
        int first = Math.max(n, 3);
        spares = 1 + random.nextInt(2);
        nodes = first + spares;
        if (random.nextInt(2) == 0) {
            // With these sizes, copying the keys to the new node takes many seconds.
            sizes = SimClusterSpec.Sizes.TIGHT;
        }
        long at = restoreFromFork(random.nextInt(first));
        long joinMillis = at - 4_000 + random.nextInt(6_000);
        long all = (1L << nodes) - 1;
        steps.add(
                random.nextInt(2) == 0
                        ? new PlanStep.Members(joinMillis, all)
                        : new PlanStep.NewRing(joinMillis, all, 0));
        return finishFork(at);
    }

    /**
     * Gives nodes their folders from one separately run copy of the cluster, which has removed a
     * tombstone. Returns the time of the restore.
     */
    private long restoreFromFork(int... restored) {
        long at = SETTLED_MILLIS + FORK_MILLIS + random.nextInt(MAX_DELAY_MILLIS);
        for (int node : restored) {
            backUpAndRestore(FORKED_FOLDER, node, SETTLED_MILLIS, at, /* forkOptions= */ 2);
        }
        strictHolds = false;
        return at;
    }

    /**
     * Completes a plan with a fork. The first requests end long before the fork removes its
     * tombstone, and the fork lacks most of their writes.
     */
    private SimClusterSpec finishFork(long atMillis) {
        return finish(atMillis + 8_000, atMillis + MAX_DELAY_MILLIS);
    }

    /**
     * For a while, runs only some of the nodes, with a {@code nodes.json} that lists only them. The
     * file leaves out W to N nodes, so it may leave out all copies of a write.
     */
    private SimClusterSpec shrinkFileAfterStop() {
        n = Math.min(n, 3);
        r = Math.min(r, n);
        w = Math.min(w, n);
        nodes = Math.max(3, 2 * n + random.nextInt(2));
        int listed = nodes - w - random.nextInt(n - w + 1);
        long at = SETTLED_MILLIS + random.nextInt(8_000);
        long millis = 5_000 + delay();
        for (int node = 0; node < nodes; node++) {
            if (node < listed) {
                useFileFor(at, node, millis, (1L << listed) - 1);
            } else {
                killFor(at, node, millis);
            }
        }
        return finish(at, at + millis + 5_000);
    }

    private SimClusterSpec mixUpFolders(FaultKind kind) {
        long at = SETTLED_MILLIS + random.nextInt(8_000);
        int first = random.nextInt(nodes);
        for (int wrong = random.nextInt(nodes - 1); wrong >= 0; wrong--) {
            add(new Fault(at, kind, (first + wrong) % nodes, 0, 2_000 + delay(), at % 2));
        }
        if (random.nextInt(2) == 0) {
            restartAll(at - 1);
        }
        return finish(at, at + MAX_DELAY_MILLIS);
    }

    /**
     * One node misses some writes. Then all nodes stop, so that none remembers how much data the
     * restored node had. The other nodes start last, or are silent at first.
     *
     * @param calmMillis the time between the copy and the first missed write
     */
    private SimClusterSpec restoreBesideOutdatedNode(FaultKind kind, long calmMillis) {
        int restored = random.nextInt(nodes);
        int behind = another(restored);
        long missedFrom = SETTLED_MILLIS + calmMillis;
        long at = missedFrom + 4_000 + random.nextInt(4_000);
        long othersMillis = 5_000 + delay();
        killFor(missedFrom, behind, at - missedFrom);
        add(new Fault(SETTLED_MILLIS, kind, restored, 0, at - SETTLED_MILLIS, random.nextInt(2)));
        boolean silent = random.nextInt(2) == 0;
        for (int node = 0; node < nodes; node++) {
            if (node != restored && node != behind) {
                killFor(at - 1, node, silent ? RESTART_MILLIS : othersMillis);
                if (silent) {
                    isolateFor(at - 1, node, othersMillis);
                }
            }
        }
        strictHolds = w > 1;
        return finish(calmMillis == 0 ? at : missedFrom, at + othersMillis + 8_000);
    }

    /** No disk is lost, so all promises hold. */
    private SimClusterSpec moveFolders() {
        long at = SETTLED_MILLIS + random.nextInt(8_000);
        int first = random.nextInt(nodes);
        int moved = random.nextInt(2) == 0 ? nodes : 1 + random.nextInt(nodes);
        for (int i = 0; i < moved; i++) {
            add(new Fault(at, MOVED_FOLDER, (first + i) % nodes, 0, 300 + delay(), 0));
        }
        return finish(at, at + MAX_DELAY_MILLIS);
    }

    /** Fewer than W disks are lost, but the empty nodes cannot know that. */
    private SimClusterSpec startEmptyNodesFirst() {
        long at = SETTLED_MILLIS + random.nextInt(8_000);
        int first = random.nextInt(nodes);
        long othersMillis = 5_000 + delay();
        for (int i = 0; i < nodes; i++) {
            int node = (first + i) % nodes;
            if (i < w - 1) {
                restartWithEmptyDisk(at, node);
            } else {
                killFor(at - 1, node, othersMillis + random.nextInt(3_000));
            }
        }
        return finish(at, at + othersMillis + 8_000);
    }

    private SimClusterSpec deleteFolder() {
        long at = SETTLED_MILLIS + delay();
        deleteFolderOf(at, random.nextInt(nodes));
        strictHolds = w > 1;
        return finish(at, at + MAX_DELAY_MILLIS);
    }

    // ---- their parts

    private void useUsualQuorums() {
        n = 3;
        r = 2;
        w = 2;
    }

    /** Stops all nodes, and starts them in any order. */
    private void restartAll(long atMillis) {
        for (int node = 0; node < nodes; node++) {
            killFor(atMillis, node, 300 + delay());
        }
    }

    /**
     * Returns a random delay. In half of the cases it is at most three seconds, and otherwise at
     * most {@link #MAX_DELAY_MILLIS}.
     */
    private long delay() {
        return random.nextInt(random.nextInt(2) == 0 ? 3_000 : MAX_DELAY_MILLIS);
    }

    private FaultKind anyCopy() {
        return List.of(MANUAL_BACKUP, PLAIN_COPY, BACKUP_COPIED_OVER).get(random.nextInt(3));
    }

    private FaultKind anyBackup() {
        return random.nextInt(2) == 0 ? OLD_BACKUP : MANUAL_BACKUP;
    }

    /**
     * Adds a few faults that destroy no data. Also adds requests, both at the beginning of the plan
     * and after the operator's action.
     */
    private SimClusterSpec finish(long actionMillis, long endMillis) {
        SimClusterSpec spec = spec(endMillis + 2_000);
        FaultKind[] kinds = {KILL, PAUSE, ISOLATE, LOSS, DUPLICATE, SLOW_LINK, COMPACT};
        for (int faults = random.nextInt(4); faults > 0; faults--) {
            int node = random.nextInt(nodes);
            FaultKind kind = kinds[random.nextInt(kinds.length)];
            long at = SETTLED_MILLIS + random.nextInt((int) (endMillis - SETTLED_MILLIS));
            int other = another(node);
            long millis = 100L + random.nextInt(4_000);
            int amount = random.nextInt(50);
            add(new Fault(at, kind, node, other, millis, amount));
        }
        ClientRequestGenerator requests =
                new ClientRequestGenerator(random, PlanTheme.ANYTHING, spec, steps);
        requests.addMix(0, 3 * (int) SETTLED_MILLIS);
        requests.addMix(actionMillis, (int) (endMillis - actionMillis));
        return spec;
    }

    private SimClusterSpec spec(long activeMillis) {
        return new SimClusterSpec(
                nodes,
                spares,
                n,
                r,
                w,
                strictHolds ? SimClusterSpec.Traffic.MIXED : SimClusterSpec.Traffic.SLOPPY,
                keys,
                activeMillis,
                new SimNetwork.Rates(0, 5, 0, 100, 300 + random.nextInt(2) * 4_000),
                SimClusterSpec.Comparison.ALWAYS,
                SyncMode.ALWAYS,
                SimClusterSpec.DEFAULT_VNODES,
                false,
                sizes);
    }

    private int another(int node) {
        return (node + 1 + random.nextInt(nodes - 1)) % nodes;
    }

    // ---- the faults, each of which begins at the time "at"

    private void startLate(long at, int node) {
        add(new Fault(at, LATE_START, node, 0, 0, 0));
    }

    private void killFor(long at, int node, long millis) {
        add(new Fault(at, KILL, node, 0, millis, 0));
    }

    private void isolateFor(long at, int node, long millis) {
        add(new Fault(at, ISOLATE, node, 0, millis, 0));
    }

    private void cutFor(long at, int node, int other, long millis) {
        add(new Fault(at, CUT, node, other, millis, 0));
    }

    private void restartWithEmptyDisk(long at, int node) {
        add(new Fault(at, WIPE, node, 0, RESTART_MILLIS, 0));
    }

    private void deleteFolderOf(long at, int node) {
        add(new Fault(at, FOLDER_DELETED, node, 0, 0, 0));
    }

    /** Gives a node a {@code nodes.json} with these members, which are given as a bit mask. */
    private void useFileFor(long at, int node, long millis, long members) {
        add(new Fault(at, WRONG_FILE, node, 0, millis, members));
    }

    private void backUpAndRestore(FaultKind kind, int node, long at, long restoredAt) {
        backUpAndRestore(kind, node, at, restoredAt, /* forkOptions= */ 0);
    }

    /**
     * @param forkOptions the bits that {@link FaultKind#FORKED_FOLDER} describes
     */
    private void backUpAndRestore(
            FaultKind kind, int node, long at, long restoredAt, int forkOptions) {
        add(new Fault(at, kind, node, 0, restoredAt - at, forkOptions));
    }

    private void add(Fault fault) {
        if (faultKinds.contains(fault.kind())) {
            steps.add(fault);
        }
    }
}
