package dev.minidynamo.client.files;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.JsonLineReader;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.client.bulk.KeyExport;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * A file to import: an export, records in JSON, or a table, each plain or gzipped. Its beginning
 * shows what it is; the rest is read as a stream.
 */
public final class ImportFile {

    /** Has the title, the header and the first rows of any usual file. */
    private static final int HEAD_BYTES = 256 << 10;

    private static final byte[] GZIP = {0x1f, (byte) 0x8b};
    private static final byte[] ZIP = {'P', 'K', 3, 4};
    private static final byte[] OLD_EXCEL = {(byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0};

    private final InputStream in;
    private final ImportOptions options;
    private final Charset charset;
    private final boolean brokenOffExport;

    /** One of these two is null. */
    private final JsonRecords.@Nullable Shape json;

    private final @Nullable TableLayout table;
    private final boolean blanksSeparate;
    private final RepeatedKeys repeated = new RepeatedKeys();

    /**
     * Reads the beginning of a file; throws an {@link InvalidInputException} if it is ambiguous.
     */
    public ImportFile(InputStream file, ImportOptions options) throws IOException {
        InputStream unpacked = unpacked(file);
        byte[] head = readHead(unpacked);
        Charset marked = FileText.charsetOf(head);
        this.in = new SequenceInputStream(new ByteArrayInputStream(head), unpacked);
        this.options = options;
        this.charset =
                marked == null
                        ? Objects.requireNonNullElse(options.charset(), StandardCharsets.UTF_8)
                        : marked;
        String text = FileText.ofHead(head, charset);
        if (text.indexOf(0) >= 0) {
            throw new IOException("it has zero bytes, so it is not text");
        }
        String start = text.stripLeading();
        if (start.startsWith("```") || start.startsWith("//")) {
            throw new IOException("it begins with a comment or with Markdown; remove those lines");
        }
        this.brokenOffExport = start.startsWith(KeyExport.BROKEN_OFF.strip());
        boolean isJson =
                start.isEmpty()
                        || start.startsWith("{")
                        || start.matches("(?s)\\[\\s*([\\[\\]{\"\\d].*)?");
        this.json = isJson ? JsonRecords.shapeOf(text, options) : null;
        this.table = isJson ? null : TableLayout.of(text, options);
        this.blanksSeparate = table != null && table.hasBlankAfterSeparator(text);
    }

    /** Stops at an error, which a damaged archive throws again after the entries before it. */
    private static byte[] readHead(InputStream in) {
        byte[] head = new byte[HEAD_BYTES];
        int length = 0;
        try {
            for (int read = 0;
                    read >= 0 && length < head.length;
                    read = in.read(head, length, head.length - length)) {
                length += read;
            }
        } catch (IOException e) {
            // The reader of the entries gets it again.
        }
        return Arrays.copyOf(head, length);
    }

    private static InputStream unpacked(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file);
        if (beginsWith(in, ZIP)) {
            throw new IOException(
                    "it is a zip archive or a workbook; unpack it, or save the sheet as CSV");
        }
        if (beginsWith(in, OLD_EXCEL)) {
            throw new IOException("it is a workbook; save the sheet as CSV");
        }
        return beginsWith(in, GZIP) ? new GZIPInputStream(in) : in;
    }

    private static boolean beginsWith(InputStream in, byte[] start) throws IOException {
        in.mark(start.length);
        byte[] first = in.readNBytes(start.length);
        in.reset();
        return Arrays.equals(first, start);
    }

    /**
     * Whether the file has its own keys. Otherwise, one of the {@link #fields} has to be chosen.
     */
    public boolean isExport() {
        return brokenOffExport
                || (json != null
                        && json.array() == null
                        && JsonLineReader.EXPORT_FIELDS.containsAll(json.firstNames()));
    }

    /** Returns the columns of a table, or the fields of the first record that can be a key. */
    public List<String> fields() {
        if (table == null) {
            return Objects.requireNonNull(json).fields();
        }
        List<String> names = table.names();
        return IntStream.range(0, names.size())
                .filter(i -> !table.header().get(i).isEmpty())
                .mapToObj(names::get)
                .toList();
    }

    /** Returns the field that is most likely to be the key, or null if there is none. */
    public @Nullable String suggestedField() {
        return fields().stream()
                .filter(name -> name.matches("(?i)id|key|code|pk"))
                .findFirst()
                .orElse(fields().isEmpty() ? null : fields().getFirst());
    }

    /** Returns what the file is, such as "a table with semicolons, in UTF-8". */
    public String description() {
        if (options.keyField() == null && isExport()) {
            return "an export";
        }
        String array = json == null ? null : json.array();
        String kind =
                table == null
                        ? "records in JSON"
                                + (array == null ? "" : ", in the array \"" + array + "\"")
                        : "a table with " + table.separatorName();
        return kind + ", in " + charset;
    }

    /** Returns "column" or "field". */
    public String fieldNoun() {
        return table == null ? "field" : "column";
    }

    /** Lists the {@link #fields} for a message. */
    public String fieldList() {
        return RecordSource.names(fields());
    }

    /** Returns the keys that the {@link #entries} have repeated so far. */
    public RepeatedKeys repeated() {
        return repeated;
    }

    /**
     * Returns the entries, which can be read once. Without a key field, the file is read as an
     * export.
     */
    public KeySource entries() {
        String key = options.keyField();
        if (key == null) {
            return JsonLineReader.ofExport(in);
        }
        if (table != null && RecordSource.find(key, table.names()) == null) {
            throw new InvalidInputException(
                    "the table has no column \"%s\"; its columns are %s."
                            .formatted(key, fieldList()));
        }
        FileText text = new FileText(in, charset);
        RecordReader records =
                table == null
                        ? new JsonRecords(text, Objects.requireNonNull(json), options)
                        : new TableRecords(text, table, blanksSeparate);
        return new RecordSource(records, key, options.prefix(), fieldNoun(), repeated);
    }
}
