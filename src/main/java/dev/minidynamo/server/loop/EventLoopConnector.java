package dev.minidynamo.server.loop;

import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.store.ports.Scheduler;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;

/** A Jetty connector whose connections are served by the node's event loop. */
public final class EventLoopConnector extends ServerConnector {

    /**
     * How often one socket is read before other work gets its turn. The limit keeps a client that
     * sends without a pause from occupying the event loop.
     */
    private static final int MAX_READS_IN_A_ROW = 16;

    private final EventLoop loop;

    /** Creates a connector with the settings of {@code other}. */
    EventLoopConnector(Server server, ServerConnector other, EventLoop loop) {
        super(
                server,
                /* acceptors= */ 1,
                /* selectors= */ 1,
                other.getConnectionFactories().toArray(ConnectionFactory[]::new));
        this.loop = loop;
        setDefaultProtocol(other.getDefaultProtocol());
        setHost(other.getHost());
        setPort(other.getPort());
        setIdleTimeout(other.getIdleTimeout());
        setAcceptQueueSize(other.getAcceptQueueSize());
    }

    /** Replaces the connector of a server that has not been started. */
    public static HttpConfiguration install(
            Server server, EventLoop loop, ConnectionLimiter connectionLimiter) {
        server.setDefaultHandler(null);
        server.setDynamic(false); // required for non-blocking handlers
        ServerConnector defaultConnector = (ServerConnector) server.getConnectors()[0];
        EventLoopConnector connector = new EventLoopConnector(server, defaultConnector, loop);
        connector.addBean(connectionLimiter);
        server.setConnectors(new Connector[] {connector});
        HttpConfiguration http =
                connector.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration();
        http.setHeaderCacheSize(0); // this cache would take 100 KiB for each connection
        return http;
    }

    /** Returns a thread pool that leaves reading the next request to the event loop. */
    public static QueuedThreadPool threadPool(Scheduler loop) {
        return new QueuedThreadPool() {
            @Override
            public void execute(Runnable job) {
                if (job instanceof Connection) { // reading never blocks
                    loop.execute(() -> loop.attempt(job));
                } else {
                    super.execute(job);
                }
            }
        };
    }

    /**
     * Whether a request has waited through a stall of this node, and its client has closed the
     * connection meanwhile. Only a stall makes this method read from the socket.
     */
    public static boolean isAbandoned(Request request) {
        return ConnectionLimiter.socketOf(request.getConnectionMetaData().getConnection())
                        instanceof Client client
                && client.hasLeftDuringStall();
    }

    @Override
    public void accept(int acceptor) throws IOException {
        SocketChannel channel = ((ServerSocketChannel) getTransport()).accept();
        channel.configureBlocking(false);
        configure(channel.socket());
        loop.execute(() -> {
            if (!loop.attempt(() -> open(channel))) {
                IO.close(channel);
            }
        });
    }

    private void open(SocketChannel channel) {
        if (!isRunning()) {
            IO.close(channel); // the server is stopping and has closed all other connections
            return;
        }
        Client client;
        try {
            client = new Client(channel, loop.register(channel));
        } catch (IOException e) {
            IO.close(channel); // the client has already disconnected
            return;
        }
        Connection connection = getDefaultConnectionFactory().newConnection(this, client);
        client.setConnection(connection);
        client.onOpen();
        onEndPointOpened(client);
        connection.onOpen();
    }

    @Override
    protected void doStop() throws Exception {
        List.copyOf(getConnectedEndPoints()).forEach(EndPoint::close);
        super.doStop();
    }

    final class Client extends SocketChannelEndPoint {

        private final SelectionKey key;

        /**
         * How many more times the socket may be read before the selector has to report it as
         * readable again. It becomes 0 when all data has been read, which saves a system call that
         * would find no data.
         */
        private volatile int readsLeft;

        /** The number of the last request on this connection that waits for a change. */
        volatile long waitingRequest = -1;

        /** The first byte of a further request, which {@link #hasLeftDuringStall} has read. */
        private volatile @Nullable Byte readAhead;

        Client(SocketChannel channel, SelectionKey key) {
            super(channel, null, key, EventLoopConnector.this.getScheduler());
            this.key = key;
            key.attach((Runnable) this::ready);
            setIdleTimeout(EventLoopConnector.this.getIdleTimeout());
        }

        /** Runs on the event loop when the connection can be read or written. */
        private void ready() {
            try {
                serve();
            } catch (CancelledKeyException e) {
                // another thread has just closed the connection
            }
        }

        private void serve() {
            if (key.isReadable()) {
                readsLeft = MAX_READS_IN_A_ROW;
            }
            boolean staysRegistered = isFillInterested() && !isWriteInterested();
            Runnable task = onSelected();
            if (task == null) {
                return;
            }
            boolean blocks = Invocable.getInvocationType(task) != InvocationType.NON_BLOCKING;
            if (blocks || !staysRegistered) {
                updateKey();
            } // otherwise the channel stays registered for reading: the next request comes soon
            if (blocks) {
                getExecutor().execute(task);
            } else {
                task.run();
            }
        }

        /** Whether a part of an answer is waiting because the client does not read. */
        boolean hasUnreadAnswer() {
            try {
                return isWriteInterested();
            } catch (CancelledKeyException e) {
                return false; // another thread has just closed the connection
            }
        }

        /** A socket shows its end only to a read, so this method reads one byte. */
        private boolean hasLeftDuringStall() {
            if (!loop.onLoop() || !loop.wasStalled() || readAhead != null) {
                return false;
            }
            ByteBuffer next = ByteBuffer.allocate(1);
            try {
                int read = getChannel().read(next);
                if (read > 0) {
                    readAhead = next.get(0);
                }
                return read < 0;
            } catch (IOException reset) {
                return true;
            }
        }

        @Override
        public int fill(ByteBuffer buffer) throws IOException {
            Byte first = readAhead;
            if (first != null) {
                int appended = BufferUtil.append(buffer, ByteBuffer.wrap(new byte[] {first}));
                readAhead = appended == 0 ? first : null;
                return appended;
            }
            if (readsLeft <= 0 && !isInputShutdown()) {
                return 0;
            }
            int filled = super.fill(buffer);
            readsLeft = filled > 0 && BufferUtil.space(buffer) == 0 ? readsLeft - 1 : 0;
            return filled;
        }

        @Override
        protected void needsFillInterest() {
            super.needsFillInterest();
            if ((key.interestOps() & SelectionKey.OP_READ) == 0) {
                loop.execute(this::updateKey);
            }
        }

        @Override
        protected void onIncompleteFlush() {
            super.onIncompleteFlush();
            loop.execute(this::updateKey);
        }

        @Override
        public void onClose(@Nullable Throwable cause) {
            super.onClose(cause);
            getExecutor()
                    .execute(() -> {
                        getSelectorManager().connectionClosed(getConnection(), cause);
                        onEndPointClosed(this);
                    });
        }
    }
}
