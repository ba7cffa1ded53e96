package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.keys.KeysException;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.stereotype.Component;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * Keeps uploaded files while the user chooses the options of an import, or corrects a refused form.
 * A file has no name on the disk once it is open, so nothing is left if the process is killed.
 */
@Component
public class Uploads {

    public static final long MAX_FILE_BYTES = 256L << 20;

    /**
     * The number of files that are kept. If there are more, or if they are too large together, the
     * file that has waited longest is dropped.
     */
    static final int MAX_FILES = 16;

    private static final Duration KEPT = Duration.ofHours(1);

    /** One file. Several threads may read it. */
    public static final class Upload implements AutoCloseable {

        private final String id = UUID.randomUUID().toString();
        private final long createdNanos = System.nanoTime();
        private final String name;
        private final String type;
        private final FileChannel file;
        private volatile long size;
        private @Nullable UploadCheck check;
        private @Nullable String folder;

        private Upload(String name, String type) throws IOException {
            this.name = name;
            this.type = type;
            this.file =
                    FileChannel.open(
                            Files.createTempFile("mini-dynamo-upload-", ""),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE);
        }

        public String id() {
            return id;
        }

        public String name() {
            return name;
        }

        public String type() {
            return type;
        }

        public long size() {
            return size;
        }

        /**
         * Returns the file as the value of a key; throws a {@link KeysException} if it is too large
         * for a value.
         */
        public Body body() throws IOException {
            if (size > KeyLimits.MAX_VALUE_BYTES) {
                throw new KeysException("This file is too large for a value.");
            }
            return new Body(type, open(_ -> {}).readAllBytes());
        }

        /**
         * Remembers the folder from which the user has started the import. Only the first call has
         * an effect.
         */
        public synchronized void noteFolder(@Nullable String prefix) {
            if (folder == null) {
                folder = Objects.requireNonNullElse(prefix, "");
            }
        }

        /**
         * Returns the query parameter for the folder that {@link #noteFolder} has recorded; empty
         * if there is none.
         */
        public synchronized String folderParameter() {
            return folder == null || folder.isEmpty() ? "" : "prefix=" + EncodedKey.encode(folder);
        }

        private synchronized boolean isChecked() {
            return check != null;
        }

        /**
         * Returns the check of this file for the given input. If the current check is for another
         * input, cancels it and starts a new one.
         */
        synchronized UploadCheck checkWith(UploadCheck.Input input, Executor threads) {
            if (check != null && check.covers(input)) {
                return check;
            }
            if (check != null) {
                check.cancel();
            }
            check = new UploadCheck(this, input, threads);
            return check;
        }

        /** Reads the file from its beginning; {@code progress} gets the bytes read so far. */
        InputStream open(LongConsumer progress) {
            return Channels.newInputStream(
                    new ReadableByteChannel() {
                        private long position;

                        @Override
                        public int read(ByteBuffer into) throws IOException {
                            int count = file.read(into, position);
                            position += Math.max(0, count);
                            progress.accept(position);
                            return count;
                        }

                        @Override
                        public boolean isOpen() {
                            return file.isOpen();
                        }

                        @Override
                        public void close() {
                            // The file stays open for other readers.
                        }
                    });
        }

        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException e) {
                // Nothing of the file is needed any more.
            }
        }
    }

    private final long maxFileBytes;
    private final SequencedMap<String, Upload> files = new LinkedHashMap<>();

    /**
     * Creates an instance that drops expired files once a minute.
     *
     * @param timer used instead of {@code @Scheduled}, which would name this class in a metric
     */
    @Autowired
    Uploads(TaskScheduler timer) {
        this(MAX_FILE_BYTES);
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> dropOld(System.nanoTime()), Duration.ofMinutes(1));
    }

    /** Limits each file to {@code maxFileBytes}, and all files together to twice that size. */
    Uploads(long maxFileBytes) {
        this.maxFileBytes = maxFileBytes;
    }

    /**
     * Keeps a new file, or its first part. Like the other methods of this class, throws a {@link
     * KeysException} if it fails.
     */
    public synchronized Upload add(String name, Body content) {
        try {
            Upload upload = new Upload(ValueTextDecoder.truncate(name, 200), content.contentType());
            files.put(upload.id, upload);
            return append(upload.id, 0, content.bytes());
        } catch (IOException e) {
            throw notKept(e);
        }
    }

    /** Adds the next part of a file. */
    public synchronized Upload append(String id, long offset, byte[] part) {
        Upload upload = get(id);
        try {
            if (upload.isChecked()) {
                throw new KeysException(
                        "The file cannot grow after its check has begun. Choose it again.");
            }
            if (offset != upload.size) {
                throw new KeysException("A part of the file is missing. Choose the file again.");
            }
            if (offset + part.length > maxFileBytes) {
                throw new KeysException(
                        "The file is larger than %s. Compress it with gzip, or use the command import."
                                .formatted(DisplayFormat.bytes(maxFileBytes)));
            }
            ByteBuffer bytes = ByteBuffer.wrap(part);
            while (bytes.hasRemaining()) {
                upload.size += upload.file.write(bytes, upload.size);
            }
        } catch (IOException | KeysException e) {
            drop(id);
            throw e instanceof KeysException refusal ? refusal : notKept(e);
        }
        files.putLast(id, upload);
        while (files.size() > MAX_FILES
                || files.values().stream().mapToLong(Upload::size).sum() > 2 * maxFileBytes) {
            drop(files.firstEntry().getKey());
        }
        return upload;
    }

    private static KeysException notKept(Exception cause) {
        return new KeysException(
                "The dashboard cannot keep the file in its temporary folder: "
                        + cause.getMessage()
                        + ".");
    }

    public synchronized Upload get(String id) {
        Upload upload = files.get(id);
        if (upload == null) {
            throw new KeysException("The dashboard no longer has the file. Choose it again.");
        }
        return upload;
    }

    /** Hands a file over to the caller, who has to close it. */
    synchronized Upload take(String id) {
        Upload upload = get(id);
        files.remove(id);
        return upload;
    }

    public synchronized void drop(String id) {
        Upload upload = files.remove(id);
        if (upload != null) {
            upload.close();
        }
    }

    synchronized void dropOld(long nowNanos) {
        for (Upload upload : List.copyOf(files.values())) {
            if (nowNanos - upload.createdNanos > KEPT.toNanos()) {
                drop(upload.id);
            }
        }
    }
}
