package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.NodeEnvironment;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Simulated ports, such as the clock, for testing a part of a node that sends no messages itself.
 */
public final class SimPorts {

    private SimPorts() {}

    private static SimWorker worker(SimLoop loop, SimProcess process, SimDisk disk) {
        return new SimWorker(loop, process, disk, () -> 20_000);
    }

    /** A clock that shows virtual time, its wall part beginning at {@code wallStartMillis}. */
    public static Clock clock(SimLoop loop, long wallStartMillis) {
        return new Clock() {
            @Override
            public long wallMillis() {
                return wallStartMillis + loop.nowMillis();
            }

            @Override
            public long monotonicNanos() {
                return loop.nowNanos();
            }
        };
    }

    public static NodeEnvironment of(
            SimLoop loop,
            SimProcess process,
            SimDisk disk,
            Clock clock,
            RandomGenerator random,
            Consumer<String> fatal,
            Consumer<String> progress) {
        return new NodeEnvironment(
                clock,
                loop.scheduler(process),
                disk,
                worker(loop, process, disk),
                worker(loop, process, disk),
                worker(loop, process, disk),
                worker(loop, process, disk),
                random,
                (to, request, priority, timeoutMillis, onReply) -> {},
                fatal,
                progress);
    }
}
