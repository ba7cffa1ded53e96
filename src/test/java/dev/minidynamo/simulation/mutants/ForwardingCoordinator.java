package dev.minidynamo.simulation.mutants;

import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.VersionSource;

import java.util.function.Consumer;

/** Passes everything on to the shipped coordinator; a mutant overrides what it does wrong. */
class ForwardingCoordinator extends QuorumCoordinator {

    final QuorumCoordinator real;
    final Parts parts;

    /** The parts of a node that a mutant needs to send its own requests. */
    record Parts(
            NodeOptions options,
            NodeEnvironment environment,
            Ring ring,
            VersionSource versionSource) {}

    ForwardingCoordinator(QuorumCoordinator real, Parts parts) {
        super(real);
        this.real = real;
        this.parts = parts;
    }

    @Override
    public void start() {
        real.start();
    }

    @Override
    public void stop() {
        real.stop();
    }

    @Override
    public void put(
            Key key, ValueToWrite value, OperationOptions options, Consumer<WriteOutcome> done) {
        real.put(key, value, options, done);
    }

    @Override
    public void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done) {
        real.delete(key, options, done);
    }

    @Override
    public void get(
            Key key,
            OperationOptions options,
            Consumer<dev.minidynamo.store.coordinator.operation.ReadOutcome> done) {
        real.get(key, options, done);
    }

    @Override
    public dev.minidynamo.store.coordinator.CoordinatorStatus status() {
        return real.status();
    }
}
