package dev.minidynamo.server.kv;

import dev.minidynamo.server.http.ShutdownDrain;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.ports.Scheduler;

import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/**
 * Answers the requests that wait when the node stops: after {@link ShutdownDrain}, and before the
 * web server waits for its unfinished requests.
 */
@Component
public final class WaitingRequestsShutdown implements SmartLifecycle {

    private final QuorumCoordinator coordinator;
    private final Scheduler loop;
    private volatile boolean running;

    WaitingRequestsShutdown(QuorumCoordinator coordinator, Scheduler loop) {
        this.coordinator = coordinator;
        this.loop = loop;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        loop.execute(coordinator.waiting()::endAll);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return Integer.MAX_VALUE - 1;
    }
}
