package dev.minidynamo.app.node;

import dev.minidynamo.config.HostPort;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * Occupies a port that this process has chosen, until its web server starts. Nodes that are started
 * at the same time therefore choose different ports.
 */
final class PortReservation implements SmartLifecycle {

    private final ServerSocket socket = new ServerSocket();
    private boolean released;

    /** Takes the port; fails if another program uses or holds it. */
    PortReservation(HostPort address) throws IOException {
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(address.host(), address.port()));
    }

    @Override
    public void start() {
        released = true;
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void stop() {
        released = false;
    }

    @Override
    public boolean isRunning() {
        return released;
    }

    /** Returns the phase directly before that of the web server. */
    @Override
    public int getPhase() {
        return WebServerApplicationContext.START_STOP_LIFECYCLE_PHASE - 1;
    }
}
