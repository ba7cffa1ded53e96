package dev.minidynamo.store.storage;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.storage.StoreOptions.Maintenance;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimPorts;
import dev.minidynamo.teaching.simulator.SimProcess;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A store on a simulated disk, for tests: opens, writes, dies and opens again. */
public final class StoreFixture {

    public static final long MINUTE = 60_000;
    static final NodeId NODE = new NodeId("n1");
    public static final long START_MILLIS = 1_700_000_000_000L;

    public final SimLoop loop = new SimLoop();
    public final SimDisk disk;
    final SimRandom random;
    public final List<String> fatal = new ArrayList<>();
    final List<String> progress = new ArrayList<>();
    public StoreOptions options =
            StoreOptions.defaults("test", NODE)
                    .withLog(
                            LogOptions.defaults("kv", 1)
                                    .withSegments(8192, 1024)
                                    .withReserve(16 << 10))
                    .withMaintenance(new Maintenance(1 << 30, Long.MAX_VALUE, 1 << 30, 1000));
    public SimProcess process = new SimProcess();
    public @Nullable WalStore store;
    public @Nullable IOException refused;

    public StoreFixture(long seed) {
        this(new SimDisk(new SimRandom(seed)), seed);
    }

    StoreFixture(SimDisk disk, long seed) {
        this.disk = disk;
        this.random = new SimRandom(seed + 1);
    }

    /** Opens the store; {@link #store} stays null if it refuses or the process dies. */
    public StoreFixture open() {
        process = new SimProcess();
        fatal.clear();
        progress.clear();
        store = null;
        refused = null;
        WalStore.open(ports(), options, opened -> store = opened, failure -> refused = failure);
        loop.runUntil(() -> store != null || refused != null || process.ended(), MINUTE);
        return this;
    }

    public NodeEnvironment ports() {
        return SimPorts.of(
                loop,
                process,
                disk,
                SimPorts.clock(loop, START_MILLIS),
                random,
                fatal::add,
                progress::add);
    }

    public WalStore store() {
        WalStore opened = store;
        if (opened == null) {
            throw new AssertionError("the store is not open: " + refused);
        }
        return opened;
    }

    public KeyIndex index() {
        return store().cells().index();
    }

    public void killProcess() {
        process.end();
        disk.killProcess();
    }

    public void losePower() {
        process.end();
        disk.losePower();
    }

    public static Key key(String text) {
        return Key.utf8(text);
    }

    public static Version version(long counter) {
        return new Version(Version.timestampOf(START_MILLIS) + counter, NODE, 7);
    }

    public static Cell.Live live(long counter, String value) {
        return new Cell.Live(
                version(counter),
                value.getBytes(StandardCharsets.UTF_8),
                Cell.DEFAULT_CONTENT_TYPE,
                Cell.NEVER);
    }

    public static Cell.Tombstone tombstone(long counter) {
        return new Cell.Tombstone(version(counter));
    }

    /** Applies a cell and waits; null if no answer comes. */
    public @Nullable Reply apply(String key, Cell cell) {
        List<Reply> results = new ArrayList<>();
        store().apply(key(key), cell, results::add);
        loop.runUntil(() -> !results.isEmpty() || process.ended(), MINUTE);
        return results.isEmpty() ? null : results.getFirst();
    }

    /** Gives up what is held for a key; whether it was this version. */
    public boolean giveUp(String key, Version version) {
        List<Boolean> gone = new ArrayList<>();
        store().remove(key(key), version, gone::add);
        loop.runUntil(() -> !gone.isEmpty() || process.ended(), MINUTE);
        return gone.contains(true);
    }

    /** Applies cells {@code k0, k1, …} at once and waits for all. */
    public void fill(int count, long counter) {
        List<Reply> results = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            store().apply(key("k" + i), live(counter + i, "value of k" + i), results::add);
        }
        loop.runUntil(() -> results.size() == count || process.ended(), MINUTE);
    }

    /** The value read, or "missing", "deleted" or "damaged". */
    public String read(String key) {
        return switch (store().read(key(key))) {
            case Reply.Found(Cell.Live cell) -> new String(cell.value(), StandardCharsets.UTF_8);
            case Reply.Found(Cell.Tombstone cell) -> "deleted";
            case Reply.Found(Siblings cell) -> cell.values().size() + " siblings";
            case Reply.Missing missing -> "missing";
            case Reply.Refused damaged -> "damaged";
            case Reply other -> throw new AssertionError(other);
        };
    }

    /** Share of dead bytes in the log, 0 to 1. */
    double deadShare() {
        StoreStatus status = store().status();
        return (double) status.deadBytes() / (status.liveBytes() + status.deadBytes());
    }

    public String snapshot() {
        return await(store().upkeep()::snapshot);
    }

    public String compact() {
        return await(store().upkeep()::compact);
    }

    private String await(Consumer<Consumer<String>> action) {
        List<String> told = new ArrayList<>();
        action.accept(told::add);
        loop.runUntil(() -> !told.isEmpty() || process.ended(), MINUTE);
        return told.isEmpty() ? "" : told.getFirst();
    }
}
