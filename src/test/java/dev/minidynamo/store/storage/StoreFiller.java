package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.wal.SyncMode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;

/** Fills the data directory of a node that is not running, much faster than requests could. */
public final class StoreFiller {

    private static final int WAITING = 2000;
    private static final long LONG_AGO = Version.timestampOf(1_700_000_000_000L);

    private StoreFiller() {}

    /**
     * Writes the first {@code keys} keys of the load generator, with the same versions and values
     * of {@code valueBytes} bytes for every node.
     *
     * @param cluster the name in nodes.json
     */
    public static void fill(Path data, String cluster, String node, int keys, int valueBytes) {
        StoreOptions defaults = StoreOptions.defaults(cluster, new NodeId(node));
        StoreOptions options = defaults.withLog(defaults.log().withSync(new SyncMode.Os()));
        byte[] value = new byte[valueBytes];
        Arrays.fill(value, (byte) 'v');
        try (RealStoreFixture fixture =
                new RealStoreFixture(
                        data,
                        options,
                        sentence -> {
                            throw new AssertionError(sentence);
                        })) {
            fixture.write(
                    keys,
                    WAITING,
                    number -> {
                        Version version =
                                new Version(LONG_AGO + number, RealStoreFixture.NODE, 0x12345678);
                        return new KeyCell(
                                Key.utf8("user" + String.format("%020d", number)),
                                new Cell.Live(
                                        version, value, Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
