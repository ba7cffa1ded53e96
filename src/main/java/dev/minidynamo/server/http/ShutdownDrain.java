package dev.minidynamo.server.http;

import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.ApiOptions;

import org.eclipse.jetty.server.HttpConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Sends clients to other nodes before this node stops or leaves the ring.
 *
 * <p>As soon as Spring begins to stop the program, the node reports that it is not ready. Load
 * balancers notice that some seconds later. The graceful shutdown of Spring Boot would meanwhile
 * refuse their requests. So this class first lets the node serve them for the time of the setting
 * {@code drain}. Each answer closes its connection, because otherwise a client would notice only
 * with its next request that the connection has ended.
 *
 * <p>No other bean with a lifecycle may depend on this one, because Spring would stop it first.
 */
@Component
public final class ShutdownDrain implements SmartLifecycle {

    /**
     * How often to check whether the node has begun to leave the ring, and must therefore stop
     * keeping connections open.
     */
    private static final long CHECK_INTERVAL_MILLIS = 500;

    private final Scheduler loop;
    private final LocalNodeRingView ringView;
    private final long drainMillis;
    private HttpConfiguration http = new HttpConfiguration();
    private boolean refusingTraffic;
    private volatile boolean running;

    ShutdownDrain(Scheduler loop, LocalNodeRingView ringView, ApiOptions options) {
        this.loop = loop;
        this.ringView = ringView;
        this.drainMillis = options.timeouts().drainMillis();
    }

    /** Sets the configuration of the web server, before it starts. */
    public void setHttpConfiguration(HttpConfiguration server) {
        http = server;
    }

    /**
     * Stops or resumes keeping connections open. Runs before the listener that makes the new state
     * visible in the node's readiness.
     */
    @EventListener
    @Order(Ordered.HIGHEST_PRECEDENCE)
    synchronized void onReadinessChange(AvailabilityChangeEvent<ReadinessState> change) {
        refusingTraffic = change.getState() == ReadinessState.REFUSING_TRAFFIC;
        updateKeepAlive();
    }

    private synchronized void updateKeepAlive() {
        http.setPersistentConnectionsEnabled(!refusingTraffic && !ringView.isLeaving());
    }

    @Override
    public void start() {
        running = true;
        loop.every(CHECK_INTERVAL_MILLIS, this::updateKeepAlive);
    }

    /**
     * Blocks for the time of the setting {@code drain}. The node still serves requests meanwhile,
     * because {@link #getPhase} makes Spring stop this bean first.
     */
    @Override
    public void stop() {
        running = false;
        if (ringView.isMember()) { // a node that has left the ring has already drained
            try {
                Thread.sleep(drainMillis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return Integer.MAX_VALUE; // stops first
    }
}
