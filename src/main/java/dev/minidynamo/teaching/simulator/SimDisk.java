package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.FileTimes;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A simulated disk with injectable faults. Its live image holds all written data, and its durable
 * image holds the data that was synced.
 *
 * <p>{@link #losePower} keeps a random part of the unsynced data: nothing, everything, later writes
 * without earlier ones, or torn writes. {@link #killProcess} keeps everything that was written.
 * Files that a dead process had open throw exceptions. The design follows the crash tests of redb
 * and TigerBeetle.
 */
public final class SimDisk implements Disk {

    public enum Operation {
        OPEN,
        CREATE,
        MAKE_DIRECTORY,
        READ,
        WRITE,
        SYNC,
        RESIZE,
        RENAME,
        DELETE,
        LIST,
        SYNC_DIRECTORY
    }

    /** The operation that fails when a disk is full. It depends on the file system. */
    public enum Full {
        /** A write that makes a file grow. */
        GROWTH,
        /** Any write, as on btrfs, where overwritten blocks need new space too. */
        ANY_WRITE,
        /** The sync of a file that has grown, as on NFS. */
        SYNC
    }

    /** Decides before each operation whether it fails. */
    public interface Faults {

        /** Returns the exception with which the operation fails, or null. */
        @Nullable IOException before(Operation operation, String path, long ordinal);
    }

    public static final Faults NONE = (operation, path, ordinal) -> null;

    /**
     * The size of a block in bytes. It is smaller than on a real disk, because the simulated files
     * are small too.
     */
    private static final int BLOCK = 512;

    /**
     * With fewer free bytes than this, creating a file or directory may fail, because its directory
     * entry needs space too.
     */
    private static final int NEARLY_FULL = 4 * BLOCK;

    /** The default duration of a sync, which is about that of a fast SSD. */
    private static final long SYNC_NANOS = 140_000;

    /**
     * The duration of any other operation, which is about that of a system call that reaches only
     * the page cache.
     */
    private static final long OTHER_NANOS = 2_000;

    private final SimRandom random;
    final SimFileNameTable directory = new SimFileNameTable();
    private Faults faults = NONE;
    private long capacityBytes = Long.MAX_VALUE;
    private Full full = Full.GROWTH;
    private boolean refusedSyncWhileFull;
    private long refusedSyncs;
    private long operations;
    private boolean observed;
    private long writesToMisdirection = -1;
    private Runnable misdirected = () -> {};
    private long crashAt = Long.MAX_VALUE;
    private int process;
    private long costNanos;
    private long syncNanos = SYNC_NANOS;

    public SimDisk(SimRandom random) {
        this.random = random;
    }

    /** Returns a copy of {@code other}, in which everything is durable. */
    public static SimDisk copyOf(SimDisk other, SimRandom random) {
        SimDisk copy = new SimDisk(random);
        copy.directory.makeDirectoriesOf(other.directory);
        other.directory
                .files()
                .forEach((path, file) -> copy.directory.put(path, SimFile.of(file.bytes())));
        return copy;
    }

    /** Ends the process (SIGKILL): its open files become invalid, and all written data remains. */
    public void killProcess() {
        process++;
        crashAt = Long.MAX_VALUE;
    }

    /** Ends the process and the machine: unsynced data is lost, torn or reordered. */
    public void losePower() {
        killProcess();
        directory.losePower(random);
    }

    /** Loses the unsynced contents of all files, which is the worst case of a power loss. */
    public void loseUnsynced() {
        directory.files().values().forEach(file -> file.loseUnsynced(false));
    }

    /** Like {@link #loseUnsynced}, but keeps the first half of the last write to one file. */
    public void tearLastWrite(String path) {
        file(path).tearLastWrite();
        loseUnsynced();
    }

    public void lose() {
        killProcess();
        directory.clear();
    }

    /** Makes the process die with a {@link SimCrashError} at the operation with this number. */
    public void crashAtOperation(long ordinal) {
        crashAt = ordinal;
    }

    /**
     * Makes one write go to the wrong place in its file but report success. This happens after
     * {@code away} further writes, and then {@code misdirected} runs.
     */
    public void misdirectWrite(long away, Runnable misdirected) {
        writesToMisdirection = away;
        this.misdirected = misdirected;
    }

    /** Returns the number of operations so far, which is the number of the next one. */
    public long operations() {
        return operations;
    }

    /** Returns how many syncs have found the disk full. */
    public long refusedSyncs() {
        return refusedSyncs;
    }

    public void setFaults(Faults faults) {
        this.faults = faults;
    }

    /** Sets the maximum total size of all files. */
    public void setCapacityBytes(long bytes) {
        capacityBytes = bytes;
        refusedSyncWhileFull &= bytes != Long.MAX_VALUE;
    }

    public void setFull(Full when) {
        full = when;
    }

    /** Sets the duration of a sync; 0 for the default. */
    public void setSyncMillis(long millis) {
        syncNanos = millis == 0 ? SYNC_NANOS : millis * Clock.NANOS_PER_MILLI;
    }

    /** Returns the duration of the operations since the last call, in nanoseconds. */
    public long takeCostNanos() {
        long cost = costNanos;
        costNanos = 0;
        return cost;
    }

    public List<String> paths() {
        return List.copyOf(directory.files().keySet());
    }

    public long usedBytes() {
        return directory.files().values().stream().mapToLong(SimFile::size).sum();
    }

    public SimFile file(String path) {
        return Objects.requireNonNull(directory.get(path), path);
    }

    public void put(String path, byte[] bytes) {
        directory.put(path, SimFile.of(bytes));
    }

    public void remove(String path) {
        directory.remove(path);
    }

    /** Whether a power loss could lose data below a directory. */
    public boolean hasUnsynced(String directoryPath) {
        return directory.hasUnsynced(directoryPath);
    }

    // ---- operations of the process

    /**
     * While a disk is observed, its operations take no time, are not counted, and meet no injected
     * error. So an observer's reads do not change which operation of the node fails.
     */
    public void setObserved(boolean isObserved) {
        observed = isObserved;
    }

    private void enter(Operation operation, String path) throws IOException {
        if (observed) {
            return;
        }
        boolean syncs = operation == Operation.SYNC || operation == Operation.SYNC_DIRECTORY;
        costNanos += syncs ? syncNanos : OTHER_NANOS;
        long ordinal = operations++;
        if (ordinal >= crashAt) {
            throw new SimCrashError(operation + " of " + path + " was operation " + ordinal);
        }
        IOException fault = faults.before(operation, path, ordinal);
        if (fault != null) {
            throw fault;
        }
    }

    @Override
    public DiskFile open(String path) throws IOException {
        SimFile file = directory.get(path);
        enter(file == null ? Operation.CREATE : Operation.OPEN, path);
        String parent = SimFileNameTable.parent(path);
        if (!parent.isEmpty() && !directory.isDirectory(parent)) {
            throw new IOException("no directory " + parent);
        }
        if (file == null) {
            needsName(path);
            file = directory.create(path);
        }
        return new Handle(path, file);
    }

    @Override
    public boolean exists(String path) throws IOException {
        enter(Operation.LIST, path);
        return directory.get(path) != null || directory.isDirectory(path);
    }

    @Override
    public List<String> list(String path) throws IOException {
        enter(Operation.LIST, path);
        return directory.list(path);
    }

    @Override
    public void createDirectories(String path) throws IOException {
        if (directory.isDirectory(path)) {
            enter(Operation.LIST, path);
            return;
        }
        enter(Operation.MAKE_DIRECTORY, path);
        needsName(path);
        directory.makeDirectories(path);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        enter(Operation.RENAME, from);
        SimFile file = directory.get(from);
        if (file == null) {
            throw new IOException("no file " + from);
        }
        directory.requireReplaceable(to, process);
        needsName(to);
        directory.rename(from, to, file);
    }

    @Override
    public void delete(String path) throws IOException {
        enter(Operation.DELETE, path);
        directory.delete(path);
    }

    @Override
    public void syncDirectory(String path) throws IOException {
        enter(Operation.SYNC_DIRECTORY, path);
        directory.sync(path);
    }

    @Override
    public FileTimes times(String path) throws IOException {
        enter(Operation.LIST, path);
        // The disk has no clock. It is enough that a copy has other times than its original.
        long time = file(path).isCopy ? 1 : 0;
        return new FileTimes(time, time);
    }

    @Override
    public long usableBytes() throws IOException {
        enter(Operation.LIST, "");
        return Math.max(0, freeBytes());
    }

    /** Whether a sync can find the disk full, or one has done so and the space is still limited. */
    public boolean mayRefuseSyncs() {
        return refusedSyncWhileFull || (full == Full.SYNC && capacityBytes != Long.MAX_VALUE);
    }

    /**
     * Returns the free space. It is negative if the files are larger than the disk, which can
     * happen with {@link Full#SYNC} or after a power loss.
     */
    private long freeBytes() {
        return capacityBytes == Long.MAX_VALUE ? Long.MAX_VALUE : capacityBytes - usedBytes();
    }

    /** Fails at random on a nearly full disk, because a new directory entry needs space too. */
    private void needsName(String path) throws IOException {
        if (freeBytes() < NEARLY_FULL && random.nextInt(2) == 0) {
            throw new DiskFullException("no space left for the name " + path);
        }
    }

    /**
     * Returns the number of free bytes that a write needs. With {@link Full#ANY_WRITE}, overwritten
     * blocks need free space too, but only during the write.
     */
    private long neededBytes(long position, int length, int size) {
        return switch (full) {
            case GROWTH -> Math.max(0, position + length - size);
            case ANY_WRITE -> {
                long blocks = (position + length + BLOCK - 1) / BLOCK - position / BLOCK;
                yield length == 0 ? 0 : blocks * BLOCK;
            }
            case SYNC -> 0;
        };
    }

    /** Returns a wrong place for a write: up to four blocks before the right one, if possible. */
    private long elsewhere(long position, int length) {
        if (position < BLOCK || length == 0) {
            return position;
        }
        misdirected.run();
        long back = (1 + random.nextInt(4)) * (long) BLOCK;
        return Math.max(0, position - back);
    }

    private final class Handle implements DiskFile {

        private final String path;
        private final SimFile file;
        private final int owner = process;
        private boolean closed;

        Handle(String path, SimFile file) {
            this.path = path;
            this.file = file;
            file.opened(owner);
        }

        private void enterOpen(Operation operation) throws IOException {
            if (closed || owner != process) {
                throw new IOException(path + " is not open");
            }
            enter(operation, path);
        }

        @Override
        public long size() throws IOException {
            enterOpen(Operation.READ);
            return file.size();
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            enterOpen(Operation.READ);
            int length = Math.clamp(file.size() - position, 0, into.remaining());
            byte[] bytes = new byte[length];
            if (!file.isReadable(position, length)) {
                throw new IOException("input/output error on read of " + path);
            }
            if (length > 0) {
                file.copyTo((int) position, bytes, length);
            }
            into.put(bytes);
            return length;
        }

        @Override
        public void write(long position, ByteBuffer from) throws IOException {
            byte[] bytes = new byte[from.remaining()];
            from.get(bytes);
            try {
                enterOpen(Operation.WRITE);
            } catch (SimCrashError crash) {
                file.write((int) position, bytes);
                throw crash;
            }
            if (writesToMisdirection >= 0 && writesToMisdirection-- == 0) {
                position = elsewhere(position, bytes.length);
            }
            long needed = neededBytes(position, bytes.length, file.size());
            long space = needed == 0 ? 0 : freeBytes();
            if (needed > space) {
                int kept = (int) Math.max(0, bytes.length - (needed - Math.max(0, space)));
                if (kept > 0) {
                    file.write((int) position, Arrays.copyOf(bytes, kept));
                }
                throw new DiskFullException("no space left for " + path);
            }
            file.write((int) position, bytes);
        }

        @Override
        public void sync() throws IOException {
            try {
                enterOpen(Operation.SYNC);
            } catch (IOException failed) {
                file.forgetUnsynced();
                throw failed;
            }
            if (full == Full.SYNC && file.size() > file.durable.length && freeBytes() < 0) {
                refusedSyncWhileFull = true;
                refusedSyncs++;
                file.loseUnsynced(random.nextInt(2) == 0);
                throw new DiskFullException("no space left for " + path);
            }
            file.sync();
        }

        @Override
        public void truncate(long bytes) throws IOException {
            enterOpen(Operation.RESIZE);
            if (bytes < file.size()) {
                file.resize((int) bytes);
            }
        }

        @Override
        public void close() {
            file.closed(closed ? -1 : owner);
            closed = true;
        }
    }
}
