package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.VisibleKeyText;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.importer.ImportCheck;
import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The keys of an uploaded file, counted by top-level folder. Names have one character for each
 * byte. The folder from which the user has started the import gets its own count, even if it is not
 * at the top level.
 */
public final class FileFolders {

    /**
     * The name under which keys are counted if they are in no folder, or if their folder was found
     * after {@link #MAX_FOLDERS} was reached.
     */
    static final String OTHERS = "";

    /**
     * The number of folders that are listed. They are few enough that a user can choose among them,
     * and that the choice fits into a URL.
     */
    static final int MAX_FOLDERS = 50;

    private static final KeyFolderQuery TOP = new KeyFolderQuery("", "", "", 1);

    /** The keys of one folder. */
    static final class Contents {

        long keys;
        final List<PageImport.Entry> first = new ArrayList<>();

        /** Why the cluster would refuse one of these keys; null if it accepts all of them. */
        @Nullable String problem;
    }

    private final String within;
    private final KeyApiDescription limits;
    private final SortedMap<String, Contents> byName = new TreeMap<>();

    /**
     * Creates empty counts.
     *
     * @param within the folder from which the user has started the import, or empty
     */
    FileFolders(String within, KeyApiDescription limits) {
        this.within = within;
        this.limits = limits;
        if (!within.isEmpty()) {
            byName.put(within, new Contents());
        }
    }

    static String text(byte[] key) {
        return new String(key, StandardCharsets.ISO_8859_1);
    }

    /** Returns the top-level folder that contains a key, or {@link #OTHERS}. */
    static String topOf(String key) {
        return TOP.isFolder(key) ? TOP.rowOf(key) : OTHERS;
    }

    /**
     * Returns the value of a folder's checkbox. It is a hash of the folder's name, so it is short
     * even if the name is long.
     */
    static String idOf(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
        return Long.toHexString(Bytes.hash(bytes, 0, bytes.length));
    }

    KeyApiDescription limits() {
        return limits;
    }

    String within() {
        return within;
    }

    /** Returns the name under which a key is counted. */
    String nameOf(byte[] key) {
        String name = ownNameOf(key);
        return byName.containsKey(name) ? name : OTHERS;
    }

    private String ownNameOf(byte[] key) {
        String text = text(key);
        return !within.isEmpty() && text.startsWith(within) ? within : topOf(text);
    }

    void add(KeyLine entry, int line, boolean isNew) {
        Contents folder =
                byName.computeIfAbsent(
                        byName.size() < MAX_FOLDERS ? ownNameOf(entry.key()) : nameOf(entry.key()),
                        _ -> new Contents());
        folder.keys += isNew ? 1 : 0;
        if (folder.first.size() < ImportCheck.FIRST_ENTRIES) {
            folder.first.add(
                    new PageImport.Entry(
                            VisibleKeyText.of(Key.of(entry.key())),
                            ImportCheck.beginningOf(entry)));
        }
        if (folder.problem == null) {
            folder.problem = problemOf(entry, line);
        }
    }

    private @Nullable String problemOf(KeyLine entry, int line) {
        if (entry.values().stream()
                .anyMatch(value -> value.bytes().length > limits.maxValueBytes())) {
            return "Line %d has a value of more than %s, which the nodes do not take."
                    .formatted(line, DisplayFormat.bytes(limits.maxValueBytes()));
        }
        boolean losesValues =
                entry.values().size() > 1
                        && limits.siblings().stream()
                                .noneMatch(prefix ->
                                        Key.of(entry.key())
                                                .startsWith(
                                                        prefix.getBytes(StandardCharsets.UTF_8)));
        return losesValues
                ? "Line %d has several values, but this cluster keeps only one for its key. Add a prefix of the key to siblings in nodes.json."
                        .formatted(line)
                : null;
    }

    /** Returns the folders in order, with {@link #OTHERS} last. */
    SequencedMap<String, Contents> all() {
        SequencedMap<String, Contents> all = new LinkedHashMap<>(byName);
        Contents others = all.get(OTHERS);
        if (others != null) {
            all.putLast(OTHERS, others);
        }
        return all;
    }
}
