package dev.minidynamo.teaching.simulator;

/** The kinds of faults. Each seed uses a random subset of them (swarm testing). */
public enum FaultKind {
    /** SIGKILL, and a restart after some time. */
    KILL(FaultGroup.PROCESSES),
    /** Power loss: unsynced data is lost, torn or reordered. */
    POWER_LOSS(FaultGroup.PROCESSES),
    /** Power loss, or SIGKILL if {@code amount} is odd, after {@code amount} disk operations. */
    CRASH_AT_DISK_OPERATION(FaultGroup.PROCESSES),
    /** All nodes lose power at once, and come back one after the other. */
    RESTART_STORM(FaultGroup.PROCESSES),
    /** SIGSTOP, and SIGCONT after some time. */
    PAUSE(FaultGroup.PROCESSES),
    /** SIGSTOP for longer than the grace period of tombstones. */
    LONG_PAUSE(FaultGroup.PROCESSES),
    ISOLATE(FaultGroup.PARTITIONS),
    CUT(FaultGroup.PARTITIONS),
    CUT_ONE_WAY(FaultGroup.PARTITIONS),
    /** The nodes whose bits are set in {@code amount} are cut off from the others. */
    SPLIT(FaultGroup.PARTITIONS),
    /** A link that fails and recovers every {@code amount} milliseconds. */
    FLAP(FaultGroup.PARTITIONS),
    /** {@code amount} percent of all messages are lost. */
    LOSS(FaultGroup.MESSAGES),
    /** {@code amount} percent of all messages arrive twice. */
    DUPLICATE(FaultGroup.MESSAGES),
    /** Messages of a link take {@code amount} milliseconds longer. */
    SLOW_LINK(FaultGroup.MESSAGES),
    /**
     * Half of a link's messages take {@code amount} milliseconds longer. This is more than the
     * grace period of tombstones.
     */
    HOLD(FaultGroup.MESSAGES),
    /** The wall clock jumps by {@code amount} milliseconds, and back after some time. */
    CLOCK_JUMP(FaultGroup.CLOCKS),
    /** The wall clock runs {@code amount} parts in a million too fast. */
    CLOCK_DRIFT(FaultGroup.CLOCKS),
    CLOCK_FREEZE(FaultGroup.CLOCKS),
    /** The wall clock jumps back and forth by {@code amount} milliseconds, five times a second. */
    CLOCK_STEP(FaultGroup.CLOCKS),
    /** The wall clock is {@code amount} milliseconds behind when the process starts again. */
    CLOCK_BACK_AT_RESTART(FaultGroup.CLOCKS),
    /**
     * Only {@code amount} bytes of space are left. The fault's {@code other} selects the operation
     * that fails, see {@link SimDisk.Full}.
     */
    DISK_FULL(FaultGroup.DISKS),
    /** The process ends and starts again while only {@code amount} bytes of space are left. */
    FULL_RESTART(FaultGroup.DISKS),
    /** Every {@code amount}th read fails, which the store treats as a lost record. */
    READ_ERROR(FaultGroup.DISKS),
    /** A write or other change of the disk fails, after {@code amount} changes. */
    WRITE_ERROR(FaultGroup.DISKS),
    /** A sync fails, after {@code amount} syncs. */
    SYNC_ERROR(FaultGroup.DISKS),
    /** Each sync takes {@code amount} milliseconds. */
    SLOW_DISK(FaultGroup.DISKS),
    /** One bit of a file flips. The fault's {@code amount} selects the file and the bit. */
    BIT_FLIP(FaultGroup.DISKS),
    /**
     * A sector of a file is unreadable until it is written again. The fault's {@code amount}
     * selects the file and the sector.
     */
    UNREADABLE_SECTOR(FaultGroup.DISKS),
    /**
     * A block of a file is overwritten with another block of the same file. The fault's {@code
     * amount} selects the file and both blocks.
     */
    MISPLACED_BLOCK(FaultGroup.DISKS),
    /** After {@code amount} writes, one goes to the wrong place in its file but reports success. */
    MISDIRECTED_WRITE(FaultGroup.DISKS),
    /** A file is missing when the process restarts. The fault's {@code amount} selects the file. */
    LOST_FILE(FaultGroup.DISKS),
    WIPE(FaultGroup.DISKS),
    /** The disk is replaced by a copy from {@code millis} milliseconds ago. */
    OLD_BACKUP(FaultGroup.DISKS),
    /**
     * For some time, the node has a different {@code nodes.json} than its peers, and so a different
     * ring.
     */
    OTHER_RING(FaultGroup.PROCESSES),
    /** The node is down for longer than the grace period of tombstones. */
    LONG_ABSENCE(FaultGroup.PROCESSES),
    /** The node's store starts a snapshot and a compaction. */
    COMPACT(FaultGroup.DISKS),
    /**
     * Like {@link #DISK_FULL}, but long enough for the node to deliver the hints that filled the
     * disk. Only plans about hints on a full disk use this fault.
     */
    FILLED_BY_HINTS(FaultGroup.DISKS),
    /** The next message of a link takes {@code amount} milliseconds longer. */
    LATE_MESSAGE(FaultGroup.MESSAGES),
    /**
     * The next job of a worker takes {@code amount} milliseconds longer. The fault's {@code other}
     * selects the worker: for the store's log, for the hints, or for work in the background.
     */
    LATE_JOB(FaultGroup.DISKS),
    /** The node starts for the first time. Until then, nothing else starts it. */
    LATE_START(FaultGroup.PROCESSES),
    /**
     * For some time, the node has a {@code nodes.json} with the nodes whose bits are set in {@code
     * amount}.
     */
    WRONG_FILE(FaultGroup.PROCESSES),
    /**
     * Like {@link #OLD_BACKUP}, but the copy has only the files that the manual tells operators to
     * copy.
     */
    MANUAL_BACKUP(FaultGroup.DISKS),
    /** Like {@link #MANUAL_BACKUP}, but the files that the backup lacks stay in the folder. */
    BACKUP_COPIED_OVER(FaultGroup.DISKS),
    /**
     * Snapshots of all disks run as a separate cluster. After {@code millis} milliseconds, the node
     * gets its disk from there. Bit 1 of {@code amount} lets the separate cluster delete a key.
     */
    FORKED_FOLDER(FaultGroup.DISKS),
    /** The folder is deleted while the process runs. The files that are open still work. */
    FOLDER_DELETED(FaultGroup.DISKS),
    /** The node restarts with {@code amount} bytes of memory for keys, until all faults end. */
    SMALL_MEMORY(FaultGroup.PROCESSES),
    /**
     * {@code amount} percent of the messages by which conditional writers take turns fail
     * immediately, so that the writers collide.
     */
    LOST_TURNS(FaultGroup.MESSAGES),
    /**
     * For some time, the node runs in the folder of an unrelated cluster with the same {@code
     * nodes.json}. It then gets its own folder back.
     */
    FOREIGN_FOLDER(FaultGroup.DISKS),
    /**
     * The folder is replaced by what {@code cp -r} has copied {@code millis} milliseconds ago. If
     * {@code amount} is odd, the folder is not emptied first.
     */
    PLAIN_COPY(FaultGroup.DISKS),
    /** The node is down for some time, and its folder moves to another file system. */
    MOVED_FOLDER(FaultGroup.DISKS),
    /**
     * Like {@link #FOREIGN_FOLDER}, with a cluster that has started from copies of all folders. If
     * {@code amount} is odd, the folder of that cluster is copied once more.
     */
    FOLDER_OF_A_COPY(FaultGroup.DISKS),
    /**
     * The node moves to a copy of its folder. After {@code millis} milliseconds, it starts in the
     * old folder again.
     */
    FORMER_FOLDER(FaultGroup.DISKS);

    /** The group in which users can select this fault. */
    public final FaultGroup group;

    FaultKind(FaultGroup group) {
        this.group = group;
    }
}
