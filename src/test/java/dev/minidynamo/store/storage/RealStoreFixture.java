package dev.minidynamo.store.storage;

import dev.minidynamo.server.runtime.DiskWorkerThread;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.server.runtime.SystemClock;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.KeyCell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/** A store on a real disk with real threads, as a node has it. */
final class RealStoreFixture implements AutoCloseable {

    static final NodeId NODE = new NodeId("n1");

    private static final long TIMEOUT_SECONDS = 300;

    final WalStore store;
    private final FileDisk files;
    final HangingDisk disk;
    private final EventLoop loop;
    private final DiskWorkerThread log;
    private final DiskWorkerThread background;
    private final DiskWorkerThread reads;

    /** Opens the store of a directory; a bug or a failed sync goes to {@code fatal}. */
    RealStoreFixture(Path directory, StoreOptions options, Consumer<String> fatal)
            throws IOException {
        files = FileDisk.open(directory);
        disk = new HangingDisk(files);
        Consumer<Throwable> bug = thrown -> fatal.accept(String.valueOf(thrown));
        loop = new EventLoop("loop", bug).start();
        log = new DiskWorkerThread("log", loop, bug);
        background = new DiskWorkerThread("background", loop, bug);
        reads = new DiskWorkerThread("reads", loop, bug);
        CompletableFuture<WalStore> opened = new CompletableFuture<>();
        loop.execute(() ->
                WalStore.open(
                        ports(fatal), options, opened::complete, opened::completeExceptionally));
        store = get(opened);
    }

    private NodeEnvironment ports(Consumer<String> fatal) {
        return new NodeEnvironment(
                new SystemClock(),
                loop,
                disk,
                log,
                log,
                background,
                reads,
                new SecureRandom(),
                (to, request, priority, timeoutMillis, onReply) -> {},
                fatal,
                sentence -> {});
    }

    /** Runs {@code question} on the event loop and waits for its answer. */
    <T> T ask(Function<WalStore, T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        loop.execute(() -> {
            try {
                answer.complete(question.apply(store));
            } catch (AssertionError wrong) {
                answer.completeExceptionally(wrong);
            }
        });
        return get(answer);
    }

    /** Runs {@code action} on the event loop and waits until it calls back. */
    <T> T await(Consumer<Consumer<T>> action) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        loop.execute(() -> action.accept(answer::complete));
        return get(answer);
    }

    /**
     * Writes cells with {@code waiting} of them under way at any time; returns how long it took, in
     * nanoseconds.
     */
    long write(int count, int waiting, IntFunction<KeyCell> cells) {
        return write(count, waiting, cells, number -> {});
    }

    /** The same, with the number of each write that was applied given to {@code applied}. */
    long write(int count, int waiting, IntFunction<KeyCell> cells, IntConsumer applied) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        int[] next = {0};
        int[] finished = {0};
        long start = System.nanoTime();
        Runnable[] one = new Runnable[1];
        one[0] =
                () -> {
                    if (next[0] == count) {
                        return;
                    }
                    int number = next[0]++;
                    KeyCell cell = cells.apply(number);
                    store.apply(
                            cell.key(),
                            cell.cell(),
                            result -> {
                                if (result instanceof Reply.Written) {
                                    applied.accept(number);
                                }
                                if (++finished[0] == count) {
                                    done.complete(true);
                                }
                                one[0].run();
                            });
                };
        loop.execute(() -> {
            for (int i = 0; i < waiting; i++) {
                one[0].run();
            }
        });
        get(done);
        return System.nanoTime() - start;
    }

    static Key key(int number) {
        return Key.utf8(String.format("user-%019d", number));
    }

    /** A cell with a 24-byte key and a 100-byte value. */
    static KeyCell cell(int number, long timestamp) {
        byte[] value = new byte[100];
        byte[] text = Integer.toString(number).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(text, 0, value, 0, text.length);
        Version version = new Version(timestamp, NODE, 0x12345678);
        return new KeyCell(
                key(number), new Cell.Live(version, value, Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER));
    }

    private static <T> T get(CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        await((Consumer<Boolean> done) -> store.close(() -> done.accept(true)));
        log.close();
        background.close();
        reads.close();
        loop.close();
        files.close();
    }
}
