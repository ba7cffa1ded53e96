package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.importer.ImportAdvice;
import dev.minidynamo.importer.ImportFile;
import dev.minidynamo.importer.ImportOption;
import dev.minidynamo.importer.ImportOptions;
import dev.minidynamo.importer.ImportQuestion;
import dev.minidynamo.importer.ImportTrials;
import dev.minidynamo.importer.KeySuggestion;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks a whole uploaded file in the background. If necessary, it chooses the field to use as the
 * key. If the file cannot be read with the given options, it tries other options to suggest to the
 * user.
 */
final class UploadCheck {

    /** Everything besides the file that the result of a check depends on. */
    record Input(ImportOptions options, boolean keepsExisting, KeyApiDescription limits) {}

    private final Uploads.Upload upload;
    private final Input input;
    private FileFolders folders;
    private final FutureTask<ImportTrials.Result> work = new FutureTask<>(this::run);
    private volatile long bytesRead;

    UploadCheck(Uploads.Upload upload, Input input, Executor threads) {
        this.upload = upload;
        this.input = input;
        this.folders = noFolders(input);
        threads.execute(work);
    }

    private static FileFolders noFolders(Input input) {
        byte[] prefix = input.options.text(ImportOption.PREFIX).getBytes(StandardCharsets.UTF_8);
        return new FileFolders(FileFolders.text(prefix), input.limits);
    }

    private InputStream open() {
        return upload.open(position -> {
            bytesRead = position;
            if (work.isCancelled()) {
                throw new CancellationException();
            }
        });
    }

    private ImportTrials.Result run() throws IOException {
        ImportOptions options = input.options;
        ImportTrials trials =
                new ImportTrials(
                        this::open,
                        input.limits.maxValueBytes(),
                        input.keepsExisting,
                        () -> {
                            folders = noFolders(input);
                            return folders::add;
                        });
        try {
            boolean findsKey =
                    !options.choosesKeys() && new ImportFile(open(), options).lacksOnlyKey();
            return trials.check(findsKey ? KeySuggestion.best(options, trials).options() : options);
        } catch (ImportQuestion question) {
            throw ImportAdvice.tried(question, options, trials);
        }
    }

    /**
     * Whether the result of this check also applies to {@code other}. It does if {@code other}
     * equals the input of this check, or differs only by naming the key field that this check has
     * found.
     */
    boolean covers(Input other) {
        return input.equals(other)
                || (work.state() == Future.State.SUCCESS
                        && other.equals(
                                new Input(
                                        work.resultNow().options(),
                                        input.keepsExisting,
                                        input.limits)));
    }

    /**
     * Cancels the check, which ends at its next read. Its thread is not interrupted, because that
     * would close the file.
     */
    void cancel() {
        work.cancel(false);
    }

    int percent() {
        return (int) (100 * bytesRead / Math.max(1, upload.size()));
    }

    /**
     * Waits for the result, and rethrows the exception of a failed check. Returns null if the check
     * takes longer than {@code patience}, or if a check with other options has replaced it.
     */
    ImportTrials.@Nullable Result await(Duration patience) throws IOException {
        try {
            return work.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | CancellationException notYet) {
            return null;
        } catch (InterruptedException e) {
            throw ClientException.interrupted();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException unreadable) {
                throw unreadable;
            }
            throw e.getCause() instanceof InvalidInputException invalid
                    ? invalid
                    : new IllegalStateException(e);
        }
    }

    /** Returns the folders of the file. Must be called only after the check has finished. */
    FileFolders folders() {
        return folders;
    }
}
