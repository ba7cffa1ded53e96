package dev.minidynamo.store.ports;

import dev.minidynamo.store.protocol.Transport;

import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The interfaces between a node and the outside world. The simulator has its own implementations.
 *
 * @param backgroundWorker writes snapshots and small files
 * @param readWorker reads for compaction, and for requests while the disk is slow
 * @param remote sends requests to the other nodes, never to this one
 * @param fatal called once, with the reason, if the node cannot continue; it ends the process
 * @param progress receives messages for the operator while the node starts
 */
public record NodeEnvironment(
        Clock clock,
        Scheduler scheduler,
        Disk disk,
        DiskWorker logWorker,
        DiskWorker hintWorker,
        DiskWorker backgroundWorker,
        DiskWorker readWorker,
        RandomGenerator random,
        Transport remote,
        Consumer<String> fatal,
        Consumer<String> progress) {

    /** Returns these ports with another transport to the peers. */
    public NodeEnvironment withRemote(Transport other) {
        return new NodeEnvironment(
                clock,
                scheduler,
                disk,
                logWorker,
                hintWorker,
                backgroundWorker,
                readWorker,
                random,
                other,
                fatal,
                progress);
    }
}
