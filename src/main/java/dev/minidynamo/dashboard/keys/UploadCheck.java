package dev.minidynamo.dashboard.keys;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.KeyApiDescription;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.files.ImportCheck;
import dev.minidynamo.client.files.ImportFile;
import dev.minidynamo.client.files.ImportOption;
import dev.minidynamo.client.files.ImportOptions;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One pass over a whole uploaded file, which stores nothing. It runs in the background. */
final class UploadCheck {

    /** All that the result depends on. */
    record Input(ImportOptions options, boolean keepsExisting, KeyApiDescription limits) {}

    private final Uploads.Upload upload;
    private final Input input;
    private final FileFolders folders;
    private final FutureTask<ImportCheck> work = new FutureTask<>(this::run);
    private volatile long bytesRead;

    UploadCheck(Uploads.Upload upload, Input input, Executor threads) {
        this.upload = upload;
        this.input = input;
        this.folders =
                new FileFolders(
                        FileFolders.text(
                                input.options
                                        .text(ImportOption.PREFIX)
                                        .getBytes(StandardCharsets.UTF_8)),
                        input.limits);
        threads.execute(work);
    }

    private ImportCheck run() throws IOException {
        ImportFile file =
                new ImportFile(
                        upload.open(position -> {
                            bytesRead = position;
                            if (work.isCancelled()) {
                                throw new CancellationException();
                            }
                        }),
                        input.options);
        return ImportCheck.of(
                file.entries(_ -> true, input.limits.maxValueBytes()),
                file.ledger(),
                input.keepsExisting,
                folders::add);
    }

    Input input() {
        return input;
    }

    /** An interrupt would close the file, so the pass ends at its next read. */
    void cancel() {
        work.cancel(false);
    }

    int percent() {
        return (int) (100 * bytesRead / Math.max(1, upload.size()));
    }

    /**
     * Waits for the result, and throws what the pass has thrown. Returns null if it takes longer,
     * or if a check with other choices has replaced this one.
     */
    @Nullable ImportCheck await(Duration patience) throws IOException {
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

    /** Call it only when the check has its result. */
    FileFolders folders() {
        return folders;
    }
}
