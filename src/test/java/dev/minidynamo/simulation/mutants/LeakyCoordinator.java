package dev.minidynamo.simulation.mutants;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport.Priority;

import java.util.function.Consumer;

/** A coordinator that rejects a put and sends it to a replica all the same. */
final class LeakyCoordinator extends ForwardingCoordinator {

    LeakyCoordinator(QuorumCoordinator real, Parts parts) {
        super(real, parts);
    }

    @Override
    public void put(
            Key key, ValueToWrite value, OperationOptions options, Consumer<WriteOutcome> done) {
        real.put(
                key,
                value,
                options,
                outcome -> {
                    if (outcome instanceof WriteOutcome.Rejected) {
                        send(key, value);
                    }
                    done.accept(outcome);
                });
    }

    private void send(Key key, ValueToWrite value) {
        Version version = parts.versionSource().next();
        if (version == null) {
            return;
        }
        Cell cell = new Cell.Live(version, value.bytes(), value.contentType(), Cell.NEVER);
        for (NodeId node : parts.ring().preferenceList(key).owners()) {
            if (!node.equals(parts.options().self())) {
                parts.environment()
                        .remote()
                        .send(
                                node,
                                new Request.Write(key, cell, Request.Cause.CLIENT, null),
                                Priority.CLIENT,
                                1_000,
                                reply -> {});
            }
        }
    }
}
