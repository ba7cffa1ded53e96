package dev.minidynamo.importer;

import dev.minidynamo.client.bulk.RepeatedKeys;
import dev.minidynamo.importer.LineLedger.Reason;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Checks the same file repeatedly, each time with another set of options. */
public final class ImportTrials {

    /** Opens the file at its beginning. */
    public interface Source {
        InputStream open() throws IOException;
    }

    /** Thrown by a stream of a {@link Source} that has only the beginning of the file. */
    public static final class RestUnknownException extends IOException {
        private static final long serialVersionUID = 1L;

        public RestUnknownException() {
            super("too little of it has arrived");
        }
    }

    /** A check that has passed. */
    public record Result(ImportOptions options, ImportCheck check, LineLedger ledger) {

        long lost() {
            return check.repeated() + ledger.count(Reason.INVALID);
        }

        /** Returns the number of records that are lost or incomplete. */
        long harmed() {
            return lost() + ledger.count(Reason.FILLED_UP);
        }

        String effect() {
            StringBuilder text =
                    new StringBuilder(
                            "records kept: " + check.keys() + " of " + (check.keys() + lost()));
            for (Reason reason :
                    List.of(Reason.ABOVE_HEADER, Reason.OTHER_ARRAY, Reason.FILLED_UP)) {
                text.append(ledger.has(reason) ? "; " + ledger.describe(reason) : "");
            }
            if (check.keys() > RepeatedKeys.MAX_KEYS && !options.has(ImportOption.KEY_NUMBER)) {
                text.append("; keys after the first " + RepeatedKeys.MAX_KEYS + " may repeat");
            }
            return text
                    + (check.whole()
                            ? ""
                            : "; the rest of the pipe was not tried, and may lose records");
        }
    }

    private final Source source;
    private final int maxValueBytes;
    private final boolean firstWins;
    private final Supplier<ImportCheck.Visitor> visitors;

    /** The result of the last pass over the file; null if that pass has failed. */
    private @Nullable Result last;

    /**
     * @param visitors is asked for a visitor at the start of each pass
     */
    public ImportTrials(
            Source source,
            int maxValueBytes,
            boolean firstWins,
            Supplier<ImportCheck.Visitor> visitors) {
        this.source = source;
        this.maxValueBytes = maxValueBytes;
        this.firstWins = firstWins;
        this.visitors = visitors;
    }

    /**
     * Checks the file, unless the last pass had the same options. Throws as {@link ImportCheck#of}
     * does.
     */
    public Result check(ImportOptions options) throws IOException {
        return last != null && last.options.equals(options)
                ? last
                : check(options, (_, _, _) -> {});
    }

    Result check(ImportOptions options, ImportCheck.Visitor guard) throws IOException {
        last = null;
        ImportCheck.Visitor visitor = visitors.get();
        try (InputStream in = source.open()) {
            ImportFile file = new ImportFile(in, options);
            ImportCheck check =
                    ImportCheck.of(
                            file.entries(_ -> true, maxValueBytes),
                            file.ledger(),
                            firstWins,
                            (entry, line, isNew) -> {
                                guard.visit(entry, line, isNew);
                                visitor.visit(entry, line, isNew);
                            });
            last = new Result(options, check, file.ledger());
            return last;
        }
    }

    List<Map<String, String>> firstRecords(ImportOptions options) throws IOException {
        try (InputStream in = source.open()) {
            return new ImportFile(in, options).firstRecords();
        }
    }

    String sampleBeyondAscii(ImportOptions options) throws IOException {
        try (InputStream in = source.open()) {
            return new ImportFile(in, options).text().sampleBeyondAscii();
        } catch (RestUnknownException e) {
            return "";
        }
    }
}
