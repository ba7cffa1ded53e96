package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.StoreOptions.Maintenance;
import dev.minidynamo.store.storage.wal.LogOptions;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A process that writes to a store without end and prints the number of each write that was
 * acknowledged, to be killed by a test.
 *
 * <p>Arguments: the directory, and the number to begin with. Exits with 10 after a failed sync.
 */
final class WriterProcess {

    static final int KEYS = 3000;
    static final int STORAGE_FAILED = 10;

    private static final long START = Version.timestampOf(1_700_000_000_000L);
    private static final int WAITING = 32;

    private WriterProcess() {}

    /** Small segments, and a snapshot and a compaction every moment. */
    static StoreOptions options() {
        return StoreOptions.defaults("killed", RealStoreFixture.NODE)
                .withLog(
                        LogOptions.defaults("kv", 1)
                                .withSegments(256 << 10, 64 << 10)
                                .withReserve(256 << 10))
                .withMaintenance(new Maintenance(400 << 10, Long.MAX_VALUE, 300 << 10, 20));
    }

    /** The cell of a write. */
    static KeyCell cell(int number) {
        KeyCell cell = RealStoreFixture.cell(number, START + number);
        return new KeyCell(RealStoreFixture.key(number % KEYS), cell.cell());
    }

    public static void main(String[] args) throws IOException {
        PrintStream out =
                new PrintStream(
                        new BufferedOutputStream(System.out), true, StandardCharsets.US_ASCII);
        RealStoreFixture fixture =
                new RealStoreFixture(
                        Path.of(args[0]),
                        options(),
                        sentence -> {
                            System.err.println(sentence);
                            Runtime.getRuntime().halt(STORAGE_FAILED);
                        });
        int first = Integer.parseInt(args[1]);
        out.println("open");
        fixture.write(
                Integer.MAX_VALUE, WAITING, i -> cell(first + i), i -> out.println(first + i));
    }
}
