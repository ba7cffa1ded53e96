package dev.minidynamo.dashboard.keys;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.bulk.KeyImport;
import dev.minidynamo.client.files.ImportFile;
import dev.minidynamo.client.files.ImportPreview;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.Uploads.Upload;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.util.StringUtils;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Previews and runs the import of an uploaded file, by the same code as the command. */
@Service
public class PageImport {

    /** A larger file is checked while it is imported. */
    private static final Duration CHECK_TIME = Duration.ofMillis(700);

    /**
     * What the page shows before an import.
     *
     * @param form the user's choices, completed by those that the page suggests
     * @param file null if the file cannot be opened with these choices
     * @param problem why the file cannot be imported; null if it can
     */
    public record Preview(
            ImportForm form,
            @Nullable ImportFile file,
            List<Row> rows,
            List<String> notes,
            @Nullable String problem) {}

    /**
     * One of the first entries.
     *
     * @param exists null if the cluster cannot say
     */
    public record Row(String key, String value, @Nullable Boolean exists) {}

    private final KeysService keys;
    private final Uploads uploads;
    private final KeyJobs jobs;

    PageImport(KeysService keys, Uploads uploads, KeyJobs jobs) {
        this.keys = keys;
        this.uploads = uploads;
        this.jobs = jobs;
    }

    public Preview preview(Upload upload, ImportForm given) {
        ImportForm form = given;
        ImportFile file = null;
        try {
            file = new ImportFile(upload.open(_ -> {}), form.options());
            form = completed(form, file, upload.name());
            file = new ImportFile(upload.open(_ -> {}), form.options());
            long deadline = System.nanoTime() + CHECK_TIME.toNanos();
            ImportPreview checked =
                    ImportPreview.of(file.entries(), _ -> System.nanoTime() < deadline);
            return new Preview(
                    form,
                    file,
                    rows(checked),
                    notes(checked, file, form),
                    checked.entries() == 0 ? "The file has no entries." : null);
        } catch (InvalidInputException e) {
            return new Preview(form, file, List.of(), List.of(), forPage(e.sentence()));
        } catch (IOException e) {
            return new Preview(form, file, List.of(), List.of(), unreadable(e));
        }
    }

    /** Suggests a field and a prefix for a file of records. */
    private static ImportForm completed(ImportForm form, ImportFile file, String fileName) {
        if (form.field().isEmpty() && file.isExport()) {
            return form.with("", "");
        }
        // Another charset or separator can give other fields.
        String field = file.fields().contains(form.field()) ? form.field() : file.suggestedField();
        if (field == null) {
            throw new InvalidInputException(
                    "the file is no export, and has no field that can be a key.");
        }
        String folder = fileName.replaceFirst("(\\.\\w+)?(\\.gz)?$", "") + "/";
        return form.with(Objects.requireNonNullElse(form.prefix(), folder), field);
    }

    private List<Row> rows(ImportPreview checked) {
        List<Row> rows = new ArrayList<>();
        boolean answering = true;
        for (ImportPreview.Entry entry : checked.first()) {
            EncodedKey key = EncodedKey.of(entry.key());
            Boolean exists = null;
            try {
                exists = answering ? !keys.read(key).values().isEmpty() : null;
            } catch (KeysException e) {
                answering = false;
            }
            rows.add(new Row(key.visible(), entry.value(), exists));
        }
        return rows;
    }

    private static List<String> notes(ImportPreview checked, ImportFile file, ImportForm form) {
        String size =
                checked.complete()
                        ? "The file has %s %s."
                                .formatted(
                                        DisplayFormat.number(checked.entries()),
                                        checked.entries() == 1 ? "entry" : "entries")
                        : "The first %s entries are valid. The others are checked during the import."
                                .formatted(DisplayFormat.number(checked.entries()));
        return sentences(size, checked.warning(), file.repeated().summary(form.keepsExisting()));
    }

    private static List<String> sentences(String... texts) {
        return Stream.of(texts)
                .filter(text -> !text.isEmpty())
                .map(StringUtils::capitalize)
                .toList();
    }

    /** The page has a field for each option of the command. */
    private static String forPage(String sentence) {
        return StringUtils.capitalize(
                sentence.replaceAll(" --(charset|array)=", " the $1 ")
                        .replaceAll(" --(separator|key)", " the choice of the $1"));
    }

    private static String unreadable(IOException e) {
        return "The file cannot be read: "
                + Objects.requireNonNullElse(e.getMessage(), "it ends early")
                + ".";
    }

    /** Starts the import; throws a {@link KeysException} if it cannot start. */
    public KeyJob start(String id, ImportForm form) {
        KeyJob started = jobs.find(id);
        if (started != null) {
            return started;
        }
        KeysAddress list =
                KeysAddress.parse(
                        "prefix="
                                + EncodedKey.encode(Objects.requireNonNullElse(form.prefix(), "")));
        return jobs.start(
                id,
                "Import " + uploads.get(form.upload()).name(),
                list,
                job -> new Run(job, uploads.take(form.upload()), form)::run);
    }

    /** One import. It passes the entries on until the user stops it. */
    private final class Run {

        private final KeyJob job;
        private final Upload upload;
        private final ImportForm form;
        private volatile long bytesRead;
        private volatile KeyImport.Counts counts = KeyImport.Counts.NONE;
        private boolean stopped;

        Run(KeyJob job, Upload upload, ImportForm form) {
            this.job = job;
            this.upload = upload;
            this.form = form;
        }

        KeyJob.Result run() {
            try (upload) {
                ImportFile file =
                        new ImportFile(
                                upload.open(position -> bytesRead = position), form.options());
                counts =
                        new KeyImport(
                                        keys.patientClient(),
                                        KeyQuery.NONE,
                                        form.keepsExisting(),
                                        this::report)
                                .run(untilStopped(file.entries()));
                return new KeyJob.Result(
                        !stopped,
                        String.join(
                                " ",
                                sentences(
                                        stopped ? "The import was stopped." : "",
                                        stored(),
                                        skipped(counts.alreadyThere(), "already exist"),
                                        skipped(counts.expired(), "have expired"),
                                        file.repeated().summary(form.keepsExisting()))));
            } catch (ClientException e) {
                return new KeyJob.Result(false, forPage(e.sentence()));
            } catch (InvalidInputException e) {
                return new KeyJob.Result(false, forPage(e.sentence()));
            } catch (IOException e) {
                return new KeyJob.Result(false, unreadable(e) + " " + stored());
            }
        }

        private KeySource untilStopped(KeySource entries) {
            return new KeySource() {
                @Override
                public @Nullable KeyLine next() throws IOException {
                    KeyLine next = entries.next();
                    stopped = next != null && job.stopping();
                    return stopped ? null : next;
                }

                @Override
                public int line() {
                    return entries.line();
                }
            };
        }

        private void report(KeyImport.Counts soFar) {
            counts = soFar;
            job.report(
                    DisplayFormat.count(soFar.stored(), "key") + " stored so far.",
                    bytesRead,
                    upload.size());
        }

        private String stored() {
            return "Stored " + DisplayFormat.count(counts.stored(), "key") + ".";
        }

        private static String skipped(long count, String reason) {
            return count == 0
                    ? ""
                    : "Skipped keys that %s: %s.".formatted(reason, DisplayFormat.number(count));
        }
    }
}
