package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.teaching.simulator.PlanStep.Fault;
import dev.minidynamo.teaching.simulator.SimNode.End;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Applies a {@link Fault} to the cluster, and reverts it when its time is over. */
public final class FaultInjector {

    /**
     * The size of a misplaced block. It covers a few small records, so that most of a segment stays
     * readable.
     */
    private static final int BLOCK = 256;

    private final SimCluster cluster;
    private final SimNetwork.Links links;
    private boolean healed;

    public FaultInjector(SimCluster cluster) {
        this.cluster = cluster;
        this.links = cluster.network.links();
    }

    public void inject(Fault fault) {
        cluster.trace.add(30, fault.kind().ordinal(), fault::toString);
        int a = fault.node();
        int b = fault.other();
        long millis = fault.millis();
        long amount = fault.amount();
        SimNode node = cluster.nodes.get(a);
        End end = amount % 2 == 0 ? End.POWER_LOSS : End.KILL;
        switch (fault.kind()) {
            case KILL, LONG_ABSENCE -> node.endFor(End.KILL, millis);
            case POWER_LOSS -> node.endFor(End.POWER_LOSS, millis);
            case CRASH_AT_DISK_OPERATION -> node.endAtDiskOperation(amount, end);
            case RESTART_STORM -> storm(millis);
            case PAUSE, LONG_PAUSE -> node.pause(millis);
            case WIPE -> wipe(node, millis);
            case OLD_BACKUP -> restoreAfter(millis, node, node.copyOfDisk());
            case MANUAL_BACKUP -> restoreAfter(millis, node, backUpByTheManual(node));
            case BACKUP_COPIED_OVER -> {
                FolderCopy backup = FolderCopy.byTheManual(node);
                restoreAfter(millis, node, () -> backup.copyOver(node));
            }
            case FORKED_FOLDER -> {
                ClusterFork fork = new ClusterFork(cluster);
                restoreAfter(millis, node, () -> fork.run(a, (amount & 2) != 0).replace(node));
            }
            case FOREIGN_FOLDER -> {
                node.runInFolder(UnrelatedCluster.folderOf(cluster, a));
                undoAfter(millis, node::returnToOwnFolder);
            }
            case PLAIN_COPY -> {
                FolderCopy copy = FolderCopy.plain(node);
                Consumer<SimNode> restore = amount % 2 == 0 ? copy::replace : copy::copyOver;
                restoreAfter(millis, node, () -> restore.accept(node));
            }
            case MOVED_FOLDER -> move(node, millis);
            case FORMER_FOLDER -> {
                FolderCopy former = FolderCopy.snapshot(node);
                move(node, 200);
                restoreAfter(millis, node, () -> former.replace(node));
            }
            case FOLDER_OF_A_COPY -> {
                FolderCopy folder = UnrelatedCluster.folderOfACopy(cluster, a);
                if (folder != null) {
                    node.runInFolder(new FolderCopy(folder.files(), amount % 2 == 0));
                    undoAfter(millis, node::returnToOwnFolder);
                }
            }
            case FOLDER_DELETED -> node.deleteFolder();
            case SMALL_MEMORY -> node.limitMemory(amount);
            case OTHER_RING -> useFile(node, cluster.spec.otherConfig(a), millis);
            case WRONG_FILE -> useFile(node, cluster.spec.shrunkConfig(amount), millis);
            case LATE_START -> node.startLate();
            case COMPACT -> compact(node);
            case ISOLATE -> split(1L << a, millis);
            case SPLIT -> split(amount, millis);
            case CUT -> cut(a, b, millis);
            case CUT_ONE_WAY -> split(List.of(new int[] {a, b}), millis);
            case FLAP -> flap(fault, cluster.loop.nowMillis() + millis);
            case LOSS -> during(fault, percent -> links.lose((int) percent));
            case LOST_TURNS -> during(fault, percent -> links.loseTurns((int) percent));
            case DUPLICATE -> during(fault, percent -> links.duplicate((int) percent));
            case SLOW_LINK -> during(fault, late -> links.slow(a, b, late));
            case HOLD -> during(fault, late -> links.hold(a, b, late));
            case CLOCK_JUMP -> node.clock.jump(amount);
            case CLOCK_DRIFT -> node.clock.drift(amount);
            case CLOCK_FREEZE -> node.clock.freeze();
            case CLOCK_STEP -> step(node, amount, cluster.loop.nowMillis() + millis);
            case CLOCK_BACK_AT_RESTART -> {
                node.endFor(End.KILL, 50 + millis % 100);
                node.clock.jump(-amount);
            }
            case READ_ERROR -> {
                cluster.listener().destroyed(node);
                node.faults.failReads(amount);
                undoAfter(millis, node.faults::clear);
            }
            case WRITE_ERROR -> node.faults.failChange(amount);
            case SYNC_ERROR -> node.faults.failSync(amount);
            case DISK_FULL -> fill(node.disk(), fault);
            case FULL_RESTART -> restartFull(node, fault);
            case FILLED_BY_HINTS -> {
                undoAfter(millis, () -> cluster.listener().shouldHoldNoHints(node));
                fill(node.disk(), fault);
            }
            case SLOW_DISK -> during(fault, node.disk()::setSyncMillis);
            case LATE_MESSAGE -> links.delayNext(a, b, amount);
            case LATE_JOB -> node.workers().get(b % 3).delayNext(amount);
            case BIT_FLIP, UNREADABLE_SECTOR, LOST_FILE, MISPLACED_BLOCK -> damage(node, fault);
            case MISDIRECTED_WRITE ->
                    node.disk().misdirectWrite(amount, () -> cluster.listener().misdirected(node));
        }
        if (fault.kind().group == FaultGroup.CLOCKS) {
            undoAfter(millis, node.clock::correct);
        }
    }

    /** Ends all faults, including repeated ones whose time is not over. */
    public void heal() {
        healed = true;
        cluster.trace.add(31, 0, () -> "heal");
        links.heal();
        cluster.nodes.forEach(SimNode::heal);
    }

    /** Sets a value for the duration of the fault, and then resets it to 0. */
    private void during(Fault fault, LongConsumer set) {
        set.accept(fault.amount());
        undoAfter(fault.millis(), () -> set.accept(0));
    }

    private void undoAfter(long millis, Runnable undo) {
        cluster.after(
                millis,
                () -> {
                    if (!healed) {
                        undo.run();
                    }
                });
    }

    // ---- processes

    private void storm(long millis) {
        long pause = 0;
        for (SimNode node : cluster.nodes) {
            node.endFor(End.POWER_LOSS, 100 + pause);
            pause += millis / cluster.nodes.size();
        }
    }

    private void wipe(SimNode node, long millis) {
        cluster.listener().destroyed(node);
        node.endFor(End.KILL, millis);
        node.disk().lose();
    }

    private static void move(SimNode node, long downMillis) {
        node.endFor(End.KILL, downMillis);
        node.disk().paths().forEach(path -> node.disk().file(path).isCopy = true);
    }

    private static SimDisk backUpByTheManual(SimNode node) {
        SimDisk copy = node.copyOfDisk();
        copy.paths().stream().filter(path -> !FolderCopy.isBackedUp(path)).forEach(copy::remove);
        copy.put(FolderCopy.BACKUP_FILE, new byte[0]);
        return copy;
    }

    private void restoreAfter(long millis, SimNode node, SimDisk copy) {
        restoreAfter(millis, node, () -> node.replaceDisk(copy));
    }

    private void restoreAfter(long millis, SimNode node, Runnable restore) {
        undoAfter(
                millis,
                () -> {
                    cluster.listener().destroyed(node);
                    cluster.trace.add(32, node.index, () -> node.id + " gets its old backup");
                    node.endFor(End.KILL, 200);
                    restore.run();
                    cluster.listener().restored(node);
                });
    }

    private void useFile(SimNode node, ClusterConfig file, long millis) {
        node.wrongFile = file;
        node.endFor(End.KILL, 100);
        undoAfter(
                millis,
                () -> {
                    node.wrongFile = null;
                    node.endFor(End.KILL, 100);
                });
    }

    private static void compact(SimNode node) {
        if (node.node() != null && !node.paused()) {
            node.node().store().upkeep().snapshot(done -> {});
            node.node().store().upkeep().compact(done -> {});
        }
    }

    // ---- network

    private void split(long group, long millis) {
        List<int[]> pairs = new ArrayList<>();
        for (int a = 0; a < cluster.spec.nodes(); a++) {
            for (int b = 0; b < cluster.spec.nodes(); b++) {
                if ((group >>> a & 1) != (group >>> b & 1)) {
                    pairs.add(new int[] {a, b});
                }
            }
        }
        split(pairs, millis);
    }

    private void split(List<int[]> pairs, long millis) {
        pairs.forEach(pair -> links.cut(pair[0], pair[1], 1));
        undoAfter(millis, () -> pairs.forEach(pair -> links.cut(pair[0], pair[1], -1)));
    }

    private void cut(int a, int b, long millis) {
        split(List.of(new int[] {a, b}, new int[] {b, a}), millis);
    }

    private void flap(Fault fault, long untilMillis) {
        if (!healed && cluster.loop.nowMillis() < untilMillis) {
            cut(fault.node(), fault.other(), fault.amount());
            cluster.after(2 * fault.amount(), () -> flap(fault, untilMillis));
        }
    }

    // ---- clocks

    private void step(SimNode node, long byMillis, long untilMillis) {
        if (!healed && cluster.loop.nowMillis() < untilMillis) {
            node.clock.jump(byMillis);
            cluster.after(200, () -> step(node, -byMillis, untilMillis));
        }
    }

    // ---- disks

    private void fill(SimDisk disk, Fault fault) {
        disk.setCapacityBytes(disk.usedBytes() + fault.amount());
        disk.setFull(SimDisk.Full.values()[fault.other() % SimDisk.Full.values().length]);
        undoAfter(fault.millis(), () -> disk.setCapacityBytes(Long.MAX_VALUE));
    }

    /**
     * Fills the disk, starts a snapshot and a compaction, and restarts the process after a third of
     * the fault's duration.
     */
    private void restartFull(SimNode node, Fault fault) {
        undoAfter(fault.millis(), () -> cluster.listener().shouldBeReady(node));
        fill(node.disk(), fault);
        compact(node);
        End end = fault.amount() % 2 == 0 ? End.KILL : End.POWER_LOSS;
        undoAfter(fault.millis() / 3, () -> node.endFor(end, 100));
    }

    private void damage(SimNode node, Fault fault) {
        SimDisk disk = node.disk();
        List<String> paths =
                disk.paths().stream().filter(path -> disk.file(path).bytes().length > 0).toList();
        if (paths.isEmpty()) {
            return;
        }
        cluster.listener().damaged(node);
        String path = paths.get((int) (fault.amount() % paths.size()));
        byte[] bytes = disk.file(path).bytes();
        long place = fault.amount() / paths.size() % bytes.length;
        cluster.trace.add(33, place, () -> node.id + ": damage to " + path + " at " + place);
        switch (fault.kind()) {
            case BIT_FLIP -> disk.file(path).flipBit(place * 8 + (fault.amount() >>> 40) % 8);
            case UNREADABLE_SECTOR -> {
                disk.file(path).makeSectorUnreadable((int) place);
                if ((fault.amount() >>> 40) % 2 == 0) {
                    node.endFor(End.KILL, 100);
                }
            }
            case LOST_FILE -> {
                node.endFor(End.KILL, fault.millis());
                disk.remove(path);
            }
            default -> {
                int from = (int) ((fault.amount() >>> 20) % bytes.length);
                int length = Math.min(BLOCK, bytes.length - from);
                disk.file(path)
                        .scribble((int) place, Arrays.copyOfRange(bytes, from, from + length));
            }
        }
    }
}
