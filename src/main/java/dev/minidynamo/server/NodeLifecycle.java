package dev.minidynamo.server;

import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.kv.Rejections;
import dev.minidynamo.server.log.OutageLog;
import dev.minidynamo.server.replication.HttpTransport;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.LinkFaults;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

import java.util.Set;

/**
 * Starts the node before the web server and stops it after the web server, so that no request
 * reaches a stopped node.
 *
 * <p>The connections to peers are opened before the node reports that it is ready, because the
 * first request on a new connection can take a second.
 */
@Component
public class NodeLifecycle implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);

    /** The longest wait for the first connections; peers that are down must not delay the start. */
    private static final long WARM_UP_MILLIS = 300;

    private final Node node;
    private final EventLoopCaller loopCaller;
    private final HttpTransport transport;
    private final LinkFaults linkFaults;
    private final Rejections rejections;
    private final ServerProcess process;
    private Scheduler.Timer outageLogTimer = () -> {};
    private Membership lastRing;
    private volatile boolean running;

    NodeLifecycle(
            Node node,
            EventLoop loop,
            HttpTransport transport,
            LinkFaults linkFaults,
            Rejections rejections,
            ServerProcess process) {
        this.node = node;
        this.lastRing = node.ring().members();
        this.loopCaller = new EventLoopCaller(loop, Long.MAX_VALUE);
        this.transport = transport;
        this.linkFaults = linkFaults;
        this.rejections = rejections;
        this.process = process;
    }

    @Override
    public void start() {
        boolean _ =
                loopCaller.await(ready -> {
                    transport.connect(node.ring().members().config(), node, linkFaults);
                    node.gossip().onChange(members -> transport.updatePeers(members.config()));
                    node.gossip().onChange(_ -> logNewRing());
                    node.gossip().onLeft(this::endProcess);
                    node.gossip().addresses().onMove(this::follow);
                    node.store().startWarnings().forEach(warning -> LOG.warn("{}", warning));
                    node.ringChanges()
                            .fileMonitor()
                            .onLastingDifference(NodeLifecycle::logFileDifference);
                    node.ringChanges()
                            .fileMonitor()
                            .onUnlistedMembers(text -> LOG.info("{}", text));
                    node.gossip().secondProcessAdvisor().onAdvice(advice -> LOG.warn("{}", advice));
                    node.onSetAside(notice -> LOG.warn("{}", notice));
                    node.start();
                    outageLogTimer = OutageLog.start(node, rejections::overloadCount);
                    transport.warmUp(WARM_UP_MILLIS, () -> ready.accept(true));
                });
        running = true;
    }

    private void follow(ClusterConfig.Member moved) {
        LOG.info("{} has moved to {}.", moved.id(), moved.place());
        transport.move(moved);
    }

    private void logNewRing() {
        Membership previous = lastRing;
        lastRing = node.ring().members();
        // A node that is about to join first learns the cluster's ring. That ring is new only to
        // this node, so it is not logged as a change.
        if (previous.epoch() < 0 || !node.gossip().isMember()) {
            return;
        }
        ClusterConfig before = previous.config();
        ClusterConfig now = lastRing.config();
        if (!Set.copyOf(now.ids()).equals(Set.copyOf(before.ids()))) {
            LOG.info("The members have changed from {} to {}.", before.ids(), now.ids());
        }
        if (!now.describeSettings().equals(before.describeSettings())) {
            LOG.info(
                    "The settings of the ring have changed from {} to {}.",
                    before.describeSettings(),
                    now.describeSettings());
        }
    }

    private static void logFileDifference(String difference) {
        if (difference.isEmpty()) {
            LOG.info("The cluster follows nodes.json now.");
        } else {
            LOG.warn("{}", difference);
        }
    }

    private void endProcess() {
        LOG.info(
                "{} has left the ring and handed over its data. The process ends.",
                node.options().self());
        process.exit(0);
    }

    @Override
    public void stop() {
        running = false;
        boolean unsynced =
                loopCaller.await(stopped -> {
                    outageLogTimer.cancel();
                    node.stop(() -> stopped.accept(node.hasStoppedUnsynced()));
                });
        NodeId self = node.options().self();
        if (unsynced) {
            LOG.warn(
                    "Node {} has stopped, but its latest writes may not be on disk, because the"
                            + " disk is full.",
                    self);
        } else if (node.gossip().isMember()) {
            LOG.info("Node {} has stopped cleanly. Its data is on disk.", self);
        } else {
            LOG.info("Node {} has stopped cleanly.", self);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return 0;
    }
}
