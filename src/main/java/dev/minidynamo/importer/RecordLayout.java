package dev.minidynamo.importer;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Where a file has its records, as its beginning and the options show it. */
interface RecordLayout {

    /** Returns what the file is, such as "a table with semicolons". */
    String description();

    /**
     * Returns the names from which the key can be chosen: the columns of a table, or the fields of
     * the first JSON record that are neither objects nor arrays.
     */
    List<String> fields();

    /** Returns "column" or "field". */
    String noun();

    /** Returns what has to be settled before the file is read, such as its key; or null. */
    @Nullable ImportQuestion question();

    /**
     * Whether the {@link #question} is only about the key, so that its likeliest answer involves no
     * guess about the layout.
     */
    boolean lacksOnlyKey();

    RecordReader open(FileText text, LineLedger ledger);
}
