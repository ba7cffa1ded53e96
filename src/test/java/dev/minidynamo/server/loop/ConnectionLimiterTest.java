package dev.minidynamo.server.loop;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.runtime.SystemClock;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** Tests the check for idle connections, which a node runs every second. */
class ConnectionLimiterTest {

    /** An exception in this check would end the node. */
    @Test
    void aConnectionThatAnotherThreadIsClosingDisturbsNoSweep() throws IOException {
        ConnectionLimiter connections =
                new ConnectionLimiter(new SystemClock(), 1, TestNode.OPTIONS.timeouts());
        Server server = new Server();
        EventLoopConnector connector =
                new EventLoopConnector(server, new ServerConnector(server), null);
        try (Selector selector = Selector.open();
                SocketChannel channel = SocketChannel.open()) {
            channel.configureBlocking(false);
            SelectionKey key = channel.register(selector, 0);
            EventLoopConnector.Client endPoint = connector.new Client(channel, key);
            connections.onOpened(connection(endPoint));
            // The first check only records the connection's activity.
            connections.closeIdleConnections();
            key.cancel();
            assertThatCode(connections::closeIdleConnections).doesNotThrowAnyException();
        }
    }

    private static Connection connection(EventLoopConnector.Client endPoint) {
        return (Connection)
                Proxy.newProxyInstance(
                        ConnectionLimiterTest.class.getClassLoader(),
                        new Class<?>[] {Connection.class, ConnectionMetaData.class},
                        (self, method, arguments) ->
                                switch (method.getName()) {
                                    case "getMessagesIn" -> 1L;
                                    case "getEndPoint" -> endPoint;
                                    case "hashCode" -> System.identityHashCode(self);
                                    default -> self == arguments[0];
                                });
    }
}
