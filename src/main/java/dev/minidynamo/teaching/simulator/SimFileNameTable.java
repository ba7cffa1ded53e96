package dev.minidynamo.teaching.simulator;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The names of files and directories: those that a running process sees, and those that would
 * remain after a power loss. If a power loss removes a directory, everything below it is lost too.
 */
final class SimFileNameTable {

    private final TreeMap<String, SimFile> live = new TreeMap<>();
    final TreeMap<String, SimFile> durable = new TreeMap<>();
    private final TreeSet<String> directories = new TreeSet<>();
    private final TreeSet<String> unsyncedDirectories = new TreeSet<>();
    private final List<Change> unsynced = new ArrayList<>();

    /** A creation ({@code from} null), a deletion ({@code file} null) or a rename. */
    private record Change(@Nullable String from, String to, @Nullable SimFile file) {

        void applyTo(TreeMap<String, SimFile> names) {
            if (from != null) {
                names.remove(from);
            }
            if (file == null) {
                names.remove(to);
            } else {
                names.put(to, file);
            }
        }

        boolean touches(String directory) {
            return parent(to).equals(directory) || (from != null && parent(from).equals(directory));
        }
    }

    static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "" : path.substring(0, slash);
    }

    @Nullable SimFile get(String path) {
        return live.get(path);
    }

    NavigableMap<String, SimFile> files() {
        return live;
    }

    boolean hasUnsynced(String directory) {
        return live.entrySet().stream()
                .filter(named -> named.getKey().startsWith(directory + "/"))
                .anyMatch(named -> named.getValue().hasUnsynced());
    }

    /** Whether all directories above a path are durable. */
    boolean isReached(String path) {
        for (String at = parent(path); !at.isEmpty(); at = parent(at)) {
            if (unsyncedDirectories.contains(at)) {
                return false;
            }
        }
        return true;
    }

    SimFile create(String path) {
        SimFile file = new SimFile();
        change(new Change(null, path, file));
        return file;
    }

    void rename(String from, String to, SimFile file) {
        change(new Change(from, to, file));
    }

    /** Fails if a file is open, because Windows cannot replace open files. */
    void requireReplaceable(String path, int process) throws IOException {
        SimFile file = live.get(path);
        if (file != null && file.isOpenIn(process)) {
            throw new IOException(path + " is open, so it cannot be replaced");
        }
    }

    /** Deletes a file, or a directory, which must be empty. */
    void delete(String path) throws IOException {
        if (live.containsKey(path)) {
            change(new Change(null, path, null));
        } else if (!list(path).isEmpty()) {
            throw new IOException(path + " is not empty");
        } else {
            directories.remove(path);
            unsyncedDirectories.remove(path);
        }
    }

    /** Adds a file that is durable immediately, for tests and for copies of a disk. */
    void put(String path, SimFile file) {
        live.put(path, file);
        durable.put(path, file);
    }

    /** Replaces or adds a file and its directories, all of which are durable immediately. */
    void copyIn(String path, SimFile file) {
        for (String at = parent(path); !at.isEmpty(); at = parent(at)) {
            directories.add(at);
            unsyncedDirectories.remove(at);
        }
        remove(path);
        put(path, file);
    }

    void remove(String path) {
        live.remove(path);
        durable.remove(path);
        unsynced.removeIf(change -> change.to.equals(path));
    }

    void clear() {
        live.clear();
        durable.clear();
        unsynced.clear();
        directories.clear();
        unsyncedDirectories.clear();
    }

    boolean isDirectory(String path) {
        return directories.contains(path);
    }

    void makeDirectories(String path) {
        for (String at = path; !at.isEmpty(); at = parent(at)) {
            if (directories.add(at)) {
                unsyncedDirectories.add(at);
            }
        }
    }

    void makeDirectoriesOf(SimFileNameTable other) {
        directories.addAll(other.directories);
    }

    List<String> list(String path) {
        TreeSet<String> names = new TreeSet<>();
        live.keySet().forEach(file -> addName(names, path, file));
        directories.forEach(below -> addName(names, path, below));
        return List.copyOf(names);
    }

    private static void addName(Set<String> names, String directory, String path) {
        String prefix = directory.isEmpty() ? "" : directory + "/";
        if (path.startsWith(prefix) && path.length() > prefix.length()) {
            int end = path.indexOf('/', prefix.length());
            names.add(path.substring(prefix.length(), end < 0 ? path.length() : end));
        }
    }

    void sync(String directory) {
        List<Change> rest = new ArrayList<>();
        for (Change change : unsynced) {
            if (change.touches(directory)) {
                change.applyTo(durable);
            } else {
                rest.add(change);
            }
        }
        unsynced.clear();
        unsynced.addAll(rest);
        unsyncedDirectories.removeIf(made -> parent(made).equals(directory));
    }

    private void change(Change change) {
        change.applyTo(live);
        unsynced.add(change);
    }

    /** Reverts some, none or all of the unsynced changes of names, and then of file contents. */
    void losePower(SimRandom random) {
        int style = random.nextInt(3);
        for (Change change : unsynced) {
            if (style == 0 || (style == 1 && random.nextInt(2) == 0)) {
                change.applyTo(durable);
            }
        }
        unsynced.clear();
        unsyncedDirectories.removeIf(made -> style == 0 || (style == 1 && random.nextInt(2) == 0));
        durable.keySet().removeIf(path -> !isReached(path));
        directories.removeIf(made -> unsyncedDirectories.contains(made) || !isReached(made));
        unsyncedDirectories.clear();
        live.clear();
        live.putAll(durable);
        new ArrayList<>(live.values()).stream().distinct().forEach(f -> f.losePower(random));
    }
}
