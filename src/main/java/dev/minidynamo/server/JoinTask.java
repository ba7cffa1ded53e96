package dev.minidynamo.server;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ports.Scheduler;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the cluster to accept this node as a member, and repeats the request until the cluster
 * accepts. Runs on the event loop.
 */
public final class JoinTask {

    private static final Logger LOG = LoggerFactory.getLogger(JoinTask.class);

    /**
     * The pause before a refused request to join is repeated. The cluster usually refuses until
     * another change of the ring has ended, which takes seconds.
     */
    private static final long RETRY_MILLIS = 1_000;

    private final Node node;
    private final Scheduler loop;
    private final Member self;
    private final ServerProcess process;
    private String lastReason = "";
    private String lastLoggedReason = "";

    public JoinTask(Node node, Scheduler loop, Member self, ServerProcess process) {
        this.node = node;
        this.loop = loop;
        this.self = self;
        this.process = process;
    }

    public void requestJoin() {
        if (node.gossip().isMember()) {
            finish(node.ring().members().config());
            return;
        }
        Membership next;
        try {
            next = node.ring().members().with(self);
        } catch (IllegalArgumentException impossible) {
            retry(String.valueOf(impossible.getMessage()));
            return;
        }
        node.ringChanges().change(next, this::retry);
    }

    /**
     * Repeats the request to join after a second. {@code reason} says why the last request has
     * failed. If the reason is empty, the cluster has accepted this node, and there is no pause. A
     * reason is logged only when it is given twice in a row, because a single refusal can result
     * from a ring that is briefly outdated.
     */
    private void retry(String reason) {
        String withoutNumbers =
                // Reasons that differ only in a number, such as a count of keys, are treated as
                // equal.
                reason.replaceAll(" \\d+ ", " ");
        if (withoutNumbers.equals(lastReason) && !withoutNumbers.equals(lastLoggedReason)) {
            LOG.info("{} is waiting to join the cluster: {}.", self.id(), reason);
            lastLoggedReason = withoutNumbers;
        }
        lastReason = withoutNumbers;
        loop.after(reason.isEmpty() ? 0 : RETRY_MILLIS, this::requestJoin);
    }

    private void finish(ClusterConfig cluster) {
        String address = cluster.member(self.id()).address();
        if (address.equals(self.address())) {
            LOG.info(
                    "{} has joined the cluster \"{}\", which now has {} nodes.",
                    self.id(),
                    cluster.cluster(),
                    cluster.nodes().size());
        } else {
            LOG.error(
                    "{} ends because another node with this name has joined, at {}.",
                    self.id(),
                    address);
            process.exit(CommandException.USAGE);
        }
    }
}
