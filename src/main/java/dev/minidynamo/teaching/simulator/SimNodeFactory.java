package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

/**
 * Builds simulated nodes. {@link #PRODUCTION} builds them as in production. Other factories disable
 * some parts or contain planted bugs.
 */
public interface SimNodeFactory {

    SimNodeFactory PRODUCTION = Production::new;

    NodeAssembly assembly(NodeOptions options, NodeEnvironment environment);

    /** Returns the check that decides which batches of requests a node accepts. */
    default Admission admission(Node node, ClusterConfig config) {
        return new BatchAdmissionCheck(
                        node,
                        sender -> node.ring().members().contains(sender),
                        SimNodeOptions.MESSAGE_AGE_MILLIS)
                ::refusal;
    }

    /** Returns the reason to refuse a batch of requests, or null to accept it. */
    interface Admission {
        BatchAnswer.@Nullable Refusal refusal(RequestBatch batch);
    }

    /** Assembles nodes as in production, except that all simulations share the computed rings. */
    class Production extends NodeAssembly {

        public Production(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
        }

        @Override
        protected Ring ringOf(Membership members) {
            return SimCluster.ring(members);
        }
    }
}
