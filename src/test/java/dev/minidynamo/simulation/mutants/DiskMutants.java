package dev.minidynamo.simulation.mutants;

import static dev.minidynamo.simulation.mutants.MutantSeams.disk;
import static dev.minidynamo.simulation.mutants.MutantSeams.files;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.ports.ForwardingDisk;
import dev.minidynamo.store.ports.ForwardingFile;
import dev.minidynamo.teaching.simulator.FaultKind;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Bugs of what is written to disk, and of the recovery from it. */
final class DiskMutants {

    private DiskMutants() {}

    static void addTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "nothing is ever synced",
                        files(real ->
                                new ForwardingFile(real) {
                                    @Override
                                    public void sync() {}
                                })));
        all.add(
                new Mutant(
                        "a failed sync is ignored",
                        files(real ->
                                new ForwardingFile(real) {
                                    @Override
                                    public void sync() {
                                        try {
                                            super.sync();
                                        } catch (IOException ignored) {
                                            return;
                                        }
                                    }
                                }),
                        FaultKind.SYNC_ERROR));
        all.add(
                new Mutant(
                        "a failed write is ignored",
                        files(real ->
                                new ForwardingFile(real) {
                                    @Override
                                    public void write(long at, ByteBuffer from) {
                                        try {
                                            super.write(at, from);
                                        } catch (IOException ignored) {
                                            from.position(from.limit());
                                        }
                                    }
                                }),
                        FaultKind.WRITE_ERROR,
                        FaultKind.DISK_FULL));
        all.add(
                new Mutant(
                        "a full disk is ignored",
                        files(real ->
                                new ForwardingFile(real) {
                                    @Override
                                    public void write(long at, ByteBuffer from) throws IOException {
                                        try {
                                            super.write(at, from);
                                        } catch (DiskFullException ignored) {
                                            from.position(from.limit());
                                        }
                                    }
                                }),
                        FaultKind.DISK_FULL,
                        FaultKind.FILLED_BY_HINTS,
                        FaultKind.FULL_RESTART));
        all.add(
                new Mutant(
                        "directories are never synced",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public void syncDirectory(String path) {}
                                })));
        all.add(
                new Mutant(
                        "recovery loses the end of the log",
                        disk(real -> new ShortDisk(real, 64))));
        all.add(new Mutant("the sync of a batch happens with the next one", files(LazyFile::new)));
        all.add(
                new Mutant(
                        "with sync=interval(T), compaction deletes a segment before the copies of"
                                + " what it held are synced",
                        disk(ForgetfulDisk::new)));
        addFullDisksTo(all);
        addLostFilesTo(all);
    }

    private static void addLostFilesTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "a sector that cannot be read keeps a node from starting",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public DiskFile open(String path) throws IOException {
                                        DiskFile file = super.open(path);
                                        file.read(0, ByteBuffer.allocate((int) file.size()));
                                        return file;
                                    }
                                }),
                        FaultKind.UNREADABLE_SECTOR));
        all.add(
                new Mutant(
                        "a lost segment keeps a node from starting",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public boolean exists(String path) throws IOException {
                                        if (path.endsWith(".seg") && !super.exists(path)) {
                                            throw new IOException(path + " is lost");
                                        }
                                        return super.exists(path);
                                    }
                                }),
                        FaultKind.LOST_FILE));
    }

    private static void addFullDisksTo(List<Mutant> all) {
        all.add(
                new Mutant(
                        "a sync that finds the disk full is taken for done",
                        files(real ->
                                new ForwardingFile(real) {
                                    @Override
                                    public void sync() throws IOException {
                                        try {
                                            super.sync();
                                        } catch (DiskFullException ignored) {
                                            return;
                                        }
                                    }
                                }),
                        FaultKind.DISK_FULL,
                        FaultKind.FILLED_BY_HINTS,
                        FaultKind.FULL_RESTART));
        all.add(
                new Mutant(
                        "a sync that finds the disk full is taken for failed",
                        files(real ->
                                new ForwardingFile(real) {
                                    @Override
                                    public void sync() throws IOException {
                                        try {
                                            super.sync();
                                        } catch (DiskFullException full) {
                                            throw new IOException(full);
                                        }
                                    }
                                }),
                        FaultKind.DISK_FULL,
                        FaultKind.FILLED_BY_HINTS,
                        FaultKind.FULL_RESTART));
        all.add(
                new Mutant(
                        "what is written in place does not use the reserve of a full disk",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public DiskFile open(String path) throws IOException {
                                        DiskFile file = super.open(path);
                                        return path.equals("clock") ? new Unreserved(file) : file;
                                    }
                                }),
                        FaultKind.DISK_FULL,
                        FaultKind.FILLED_BY_HINTS,
                        FaultKind.FULL_RESTART));
        all.add(
                new Mutant(
                        "a new name that a full disk refuses is taken for given",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public void rename(String from, String to) throws IOException {
                                        try {
                                            super.rename(from, to);
                                        } catch (DiskFullException ignored) {
                                            return;
                                        }
                                    }
                                }),
                        FaultKind.DISK_FULL,
                        FaultKind.FULL_RESTART));
        all.add(
                new Mutant(
                        "a full disk that refuses a new file is taken for a broken one",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public DiskFile open(String path) throws IOException {
                                        try {
                                            return super.open(path);
                                        } catch (DiskFullException full) {
                                            throw new IOException(full);
                                        }
                                    }
                                }),
                        FaultKind.DISK_FULL,
                        FaultKind.FULL_RESTART));
        all.add(
                new Mutant(
                        "a start needs room for a file",
                        disk(real ->
                                new ForwardingDisk(real) {
                                    @Override
                                    public List<String> list(String path) throws IOException {
                                        if (path.equals("kv") && real.exists(path)) {
                                            super.open("kv/probe").close();
                                            super.delete("kv/probe");
                                        }
                                        return super.list(path);
                                    }
                                }),
                        FaultKind.DISK_FULL,
                        FaultKind.FULL_RESTART));
    }

    /** A file that reports a full disk as an ordinary I/O error, as if the disk were broken. */
    private static final class Unreserved extends ForwardingFile {

        Unreserved(DiskFile real) {
            super(real);
        }

        @Override
        public void write(long at, ByteBuffer from) throws IOException {
            try {
                super.write(at, from);
            } catch (DiskFullException full) {
                throw new IOException(full);
            }
        }
    }

    /** A disk whose log files seem shorter than they are when they are opened. */
    private static final class ShortDisk extends ForwardingDisk {

        private final int missing;

        ShortDisk(Disk real, int missing) {
            super(real);
            this.missing = missing;
        }

        @Override
        public DiskFile open(String path) throws IOException {
            DiskFile file = super.open(path);
            return path.startsWith("kv/") && path.endsWith(".seg") && file.size() > 0
                    ? zeroed(file)
                    : file;
        }

        /** The last record's bytes read as zeros, as if they had been lost. */
        private DiskFile zeroed(DiskFile file) throws IOException {
            ByteBuffer all = ByteBuffer.allocate((int) file.size());
            file.read(0, all);
            int end = all.position();
            while (end > 0 && all.get(end - 1) == 0) {
                end--;
            }
            if (end > 512) {
                file.write(end - missing, ByteBuffer.allocate(missing));
            }
            return file;
        }
    }

    /** A disk on which a log does not sync its last segment before it drops others. */
    private static final class ForgetfulDisk extends ForwardingDisk {

        ForgetfulDisk(Disk real) {
            super(real);
        }

        @Override
        public DiskFile open(String path) throws IOException {
            DiskFile file = super.open(path);
            return !path.endsWith(".seg")
                    ? file
                    : new ForwardingFile(file) {
                        @Override
                        public void sync() throws IOException {
                            if (!dropsSegments()) {
                                super.sync();
                            }
                        }
                    };
        }

        private static boolean dropsSegments() {
            return StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(f -> f.getMethodName().equals("dropBefore")));
        }
    }

    private static final class LazyFile extends ForwardingFile {

        private boolean due;

        LazyFile(DiskFile real) {
            super(real);
        }

        @Override
        public void sync() throws IOException {
            if (due) {
                super.sync();
            }
            due = true;
        }

        @Override
        public void write(long at, ByteBuffer from) throws IOException {
            if (due) {
                due = false;
                super.sync();
            }
            super.write(at, from);
        }
    }
}
