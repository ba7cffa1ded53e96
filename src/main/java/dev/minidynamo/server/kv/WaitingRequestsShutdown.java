package dev.minidynamo.server.kv;

import dev.minidynamo.server.http.ShutdownDrain;
import dev.minidynamo.store.extensions.Extensions;
import dev.minidynamo.store.ports.Scheduler;

import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/**
 * Answers the requests that wait when the node stops: after {@link ShutdownDrain}, and before the
 * web server waits for its unfinished requests.
 */
@Component
public final class WaitingRequestsShutdown implements SmartLifecycle {

    private final Extensions extensions;
    private final Scheduler loop;
    private volatile boolean running;

    WaitingRequestsShutdown(Extensions extensions, Scheduler loop) {
        this.extensions = extensions;
        this.loop = loop;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        loop.execute(extensions.waiting()::endAll);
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
