package dev.minidynamo.store.extensions.waiting;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;

import java.util.List;

/** What clients wait for. Those with equal subjects share their reads. */
public sealed interface WaitSubject {

    OperationOptions options();

    /** Whether a node owns every key of the subject, so that writes of these keys reach it. */
    boolean isOwnedBy(NodeId node, Ring ring);

    record OfKey(Key key, OperationOptions options) implements WaitSubject {

        @Override
        public boolean isOwnedBy(NodeId node, Ring ring) {
            return ring.isOwner(node, key);
        }
    }

    record OfRange(Request.ListKeys page, boolean withValues, OperationOptions options)
            implements WaitSubject {

        @Override
        public boolean isOwnedBy(NodeId node, Ring ring) {
            List<NodeId> owners = ring.members().staying();
            return owners.size() <= ring.members().config().n() && owners.contains(node);
        }
    }
}
