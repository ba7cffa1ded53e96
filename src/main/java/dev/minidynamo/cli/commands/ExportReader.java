package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ExportRecord;
import dev.minidynamo.server.config.CommandException;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/**
 * Reads the {@link ExportRecord}s of a file. Also accepts formats into which other programs convert
 * an export: UTF-16 (PowerShell), gzip, a JSON array, and objects that span several lines.
 */
final class ExportReader {

    private static final ObjectReader RECORD_READER =
            JsonMapper.shared()
                    .readerFor(ExportRecord.class)
                    .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private static final byte[] GZIP = {0x1f, (byte) 0x8b};
    private static final byte[] ZIP = {'P', 'K'};

    private static final String EXAMPLE =
            "each line must be an object such as {\"key\":\"a\",\"value\":\"1\"}, without a comma"
                    + " at the end.";

    /** The types of the fields that are not texts, for error messages. */
    private static final Map<String, String> FIELD_TYPES =
            Map.of(
                    "valueBase64", "Base64",
                    "expiresAtMillis", "a time in milliseconds since 1970",
                    "values", "a list of values");

    private final InputStream file;
    private @Nullable MappingIterator<ExportRecord> records;
    private int line;

    ExportReader(InputStream file) throws IOException {
        InputStream in = new BufferedInputStream(file);
        in.mark(GZIP.length);
        byte[] first = in.readNBytes(GZIP.length);
        in.reset();
        if (Arrays.equals(first, ZIP)) {
            throw new IOException("it is a zip archive; unpack it first");
        }
        this.file = Arrays.equals(first, GZIP) ? new GZIPInputStream(in) : in;
    }

    /**
     * Returns the next key, or null at the end of the file.
     *
     * @throws CommandException if the next key is not valid
     */
    @Nullable ExportRecord next() throws IOException {
        boolean inRecord = false;
        try {
            MappingIterator<ExportRecord> iterator =
                    records == null ? RECORD_READER.readValues(file) : records;
            records = iterator;
            if (!iterator.hasNextValue()) {
                return null;
            }
            line = iterator.parser().currentTokenLocation().getLineNr();
            inRecord = true;
            return iterator.nextValue();
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (JacksonException e) {
            line = inRecord ? line : e.getLocation().getLineNr();
            throw new CommandException(describe(e, inRecord));
        }
    }

    /**
     * Returns the number of the line at which the last key began. After an error, returns the line
     * of the error.
     */
    int line() {
        return line;
    }

    private static String describe(JacksonException e, boolean inRecord) {
        List<String> path =
                e.getPath().stream()
                        .map(JacksonException.Reference::getPropertyName)
                        .filter(name -> name != null)
                        .toList();
        if (e instanceof DatabindException && !path.isEmpty()) {
            String field = path.getLast();
            return e instanceof UnrecognizedPropertyException
                    ? "the field \"" + field + "\" is unknown."
                    : "\"" + field + "\" is not " + FIELD_TYPES.getOrDefault(field, "a text") + ".";
        }
        // Omits the list of all tokens that JSON allows there, which Jackson adds after a colon.
        String reason = e.getOriginalMessage().split(": ", 2)[0];
        return e instanceof DatabindException
                ? EXAMPLE
                : inRecord ? "invalid JSON: " + reason + "." : reason + "; " + EXAMPLE;
    }
}
