package dev.minidynamo.store.storage.wal;

import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimPorts;
import dev.minidynamo.teaching.simulator.SimProcess;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A log on a simulated disk, for tests: opens, appends, dies and opens again. */
final class LogFixture {

    static final long MINUTE = 60_000;

    final SimLoop loop = new SimLoop();
    final SimDisk disk;
    final List<String> replayed = new ArrayList<>();
    final List<Long> positions = new ArrayList<>();
    final List<Integer> frames = new ArrayList<>();
    final List<String> fatal = new ArrayList<>();
    LogOptions options =
            LogOptions.defaults("kv", 1).withSegments(1 << 20, 16 << 10).withReserve(64 << 10);
    SimProcess process = new SimProcess();
    @Nullable SegmentedLog log;
    @Nullable RecoveryResult recovery;
    @Nullable IOException refused;

    LogFixture(long seed) {
        this(new SimDisk(new SimRandom(seed)));
    }

    LogFixture(SimDisk disk) {
        this.disk = disk;
    }

    private NodeEnvironment ports() {
        return SimPorts.of(
                loop,
                process,
                disk,
                SimPorts.clock(loop, 1_700_000_000_000L),
                new SimRandom(1),
                fatal::add,
                progress -> {});
    }

    /** Opens the log; {@link #log} stays null if it refuses or the process dies. */
    LogFixture open(LogPosition from, LogPosition durable) {
        process = new SimProcess();
        replayed.clear();
        positions.clear();
        frames.clear();
        fatal.clear();
        log = null;
        refused = null;
        LogOpenRequest request = new LogOpenRequest(from, durable, sentence -> {});
        NodeEnvironment environment = ports();
        DiskSpaceReserve reserve = new DiskSpaceReserve(environment, options);
        environment
                .logWorker()
                .submit(
                        () ->
                                new SegmentedLog(
                                        environment,
                                        environment.logWorker(),
                                        reserve,
                                        options,
                                        request,
                                        this::replay),
                        opened -> {
                            opened.start();
                            reserve.start();
                            log = opened;
                            recovery = opened.recovery();
                        },
                        failure -> refused = failure);
        loop.runUntil(() -> log != null || refused != null || process.ended(), MINUTE);
        return this;
    }

    LogFixture open() {
        return open(LogPosition.START, LogPosition.START);
    }

    private void replay(long position, int frameBytes, ByteBuffer payload) {
        positions.add(position);
        frames.add(frameBytes);
        replayed.add(text(payload));
    }

    static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }

    SegmentedLog log() {
        SegmentedLog opened = log;
        if (opened == null) {
            throw new AssertionError("the log is not open: " + refused);
        }
        return opened;
    }

    RecoveryResult recovery() {
        RecoveryResult found = recovery;
        if (found == null) {
            throw new AssertionError("the log is not open");
        }
        return found;
    }

    /** Appends without waiting; the outcome goes into {@code outcomes} as the text or "full". */
    void append(String text, List<String> outcomes) {
        log().append(
                        text.getBytes(StandardCharsets.UTF_8),
                        false,
                        (position, frameBytes) -> {
                            outcomes.add(text);
                            positions.add(position);
                            frames.add(frameBytes);
                        },
                        (diskFull, why) -> outcomes.add("full"));
    }

    /** Appends and waits for the outcomes. */
    List<String> appendAll(List<String> texts) {
        List<String> outcomes = new ArrayList<>();
        texts.forEach(text -> append(text, outcomes));
        loop.runUntil(() -> outcomes.size() == texts.size() || process.ended(), MINUTE);
        return outcomes;
    }

    static List<String> texts(String stem, int count) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            texts.add(stem + i);
        }
        return texts;
    }

    void killProcess() {
        process.end();
        disk.killProcess();
    }

    void losePower() {
        process.end();
        disk.losePower();
    }
}
