package dev.minidynamo.server.replication;

import dev.minidynamo.api.OtherLoopback;

import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpVersion;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A persistent HTTP/1.1 connection that sends one request at a time and reads the answer.
 *
 * <p>It supports only what nodes need: no redirects, proxies, cookies or retries, and all lengths
 * are limited. Calling {@link #close} from another thread ends a blocked exchange.
 *
 * <p>Nodes and the command {@code bench} use this client because nodes serve more requests with it
 * than with Jetty's; {@code docs/benchmarks.md} has the figures. Each queue sends a batch and reads
 * the response on one thread, with a blocking socket. The cost is code that a library would usually
 * provide.
 */
public final class HttpConnection implements AutoCloseable {

    public record Response(int status, HttpFields headers, byte[] body) {}

    /**
     * The timeout for connecting. It is shorter than the timeout of an operation, so that there is
     * still time to ask a fallback.
     */
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

    /** The maximum size of an answer; more than {@code ReplicationController} ever sends. */
    private static final int MAX_RESPONSE_BYTES = 96 << 20;

    /**
     * The maximum size of the headers of an answer. A node sends far less, which leaves room for
     * the headers that a proxy adds.
     */
    private static final int MAX_HEAD_BYTES = 16 * 1024;

    /**
     * The size of the read buffer. A usual answer fits into it, and so needs only one system call.
     */
    private static final int READ_BUFFER_BYTES = 32 * 1024;

    private final Socket socket;
    private final Socket closable;
    private final InputStream in;
    private final OutputStream out;
    private final byte[] buffer = new byte[READ_BUFFER_BYTES];
    private final ResponseReader reader = new ResponseReader();
    // One parser is used for all answers, because it caches the headers that it has seen.
    private final HttpParser parser = new HttpParser(reader, MAX_HEAD_BYTES);
    private boolean reusable = true;
    private int readTimeoutMillis;

    /**
     * @param closable the socket that {@link #close} closes. With TLS, this is the underlying plain
     *     socket, because closing a TLS socket can block
     */
    private HttpConnection(Socket socket, Socket closable) throws IOException {
        this.socket = socket;
        this.closable = closable;
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
    }

    /** Opens a connection. If this throws, no request has been sent. */
    public static HttpConnection connect(String host, int port, @Nullable SSLContext tls)
            throws IOException {
        try {
            return connect(host, host, port, tls);
        } catch (SocketException refused) {
            String other = OtherLoopback.of(host);
            if (other == null) {
                throw refused;
            }
            try {
                return connect(host, other, port, tls);
            } catch (SocketException | UnsupportedAddressTypeException alsoThere) {
                // Reports the first failure, because the second may only mean that this system
                // lacks IPv6.
                throw refused;
            }
        }
    }

    private static HttpConnection connect(
            String name, String host, int port, @Nullable SSLContext tls) throws IOException {
        Socket socket =
                // Unlike a plain Socket, the socket of a channel ignores proxy settings, and reads
                // with one system call.
                SocketChannel.open().socket();
        try {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            InetSocketAddress address = new InetSocketAddress(host, port);
            if (address.isUnresolved()) {
                throw new IOException("the host name " + host + " is unknown");
            }
            socket.connect(address, CONNECT_TIMEOUT_MILLIS);
            Socket used = tls == null ? socket : startTls(socket, name, port, tls);
            return new HttpConnection(used, socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Starts TLS, and checks that the peer's certificate is valid for its host name. */
    private static Socket startTls(Socket plain, String host, int port, SSLContext tls)
            throws IOException {
        SSLSocket secured =
                (SSLSocket) tls.getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        plain.setSoTimeout(CONNECT_TIMEOUT_MILLIS);
        secured.startHandshake();
        plain.setSoTimeout(0);
        return secured;
    }

    /** Whether the connection can be used for another request. */
    public boolean reusable() {
        return reusable;
    }

    /** Sets the timeout for the next bytes of an answer. */
    public void setReadTimeout(Duration time) throws IOException {
        readTimeoutMillis = (int) Math.min(Integer.MAX_VALUE, time.toMillis());
        socket.setSoTimeout(readTimeoutMillis);
    }

    boolean isClosed() {
        return closable.isClosed();
    }

    /** Whether the peer has closed an idle connection, or sent unexpected data. */
    public boolean isStale() {
        try {
            socket.setSoTimeout(1);
            try {
                in.read();
                return true;
            } catch (SocketTimeoutException quiet) {
                return false;
            } finally {
                socket.setSoTimeout(readTimeoutMillis);
            }
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Sends a POST and reads the answer. {@code head} is the request line and the headers that
     * never change, and {@code lines} has the other headers, each with its line end.
     */
    Response post(byte[] head, String lines, byte[] body) throws IOException {
        byte[] rest =
                (lines + "Content-Length: " + body.length + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII);
        return exchange(
                ByteBuffer.allocate(head.length + rest.length + body.length)
                        .put(head)
                        .put(rest)
                        .put(body)
                        .array());
    }

    /** Sends a complete request, which must not be a HEAD request, and reads the answer. */
    public Response exchange(byte[] message) throws IOException {
        reusable = false;
        out.write(message);
        ByteBuffer read = ByteBuffer.wrap(buffer, 0, 0);
        do {
            // Forgets the answer to the previous request, or an interim answer (1xx).
            if (reader.complete) {
                parser.reset();
                reader.begin();
            }
            if (!read.hasRemaining()) {
                int bytes = in.read(buffer);
                read.clear().limit(Math.max(0, bytes));
                if (bytes < 0) {
                    parser.atEOF();
                }
            }
            parser.parseNext(read);
            if (reader.problem != null) {
                throw new IOException(reader.problem);
            }
        } while (reader.status < 200 || !reader.complete);
        reusable = reader.keepAlive && !read.hasRemaining();
        return new Response(reader.status, reader.headers, reader.bodyBytes());
    }

    /** The part of an answer that has been read. */
    private static final class ResponseReader implements HttpParser.ResponseHandler {

        private int status;
        private boolean keepAlive;
        private byte[] body = {};
        private int expectedBytes;
        private int length;
        private boolean complete = true;
        private HttpFields.Mutable headers = HttpFields.build();
        private @Nullable String problem;

        void begin() {
            body = new byte[0];
            expectedBytes = MAX_RESPONSE_BYTES;
            length = 0;
            headers = HttpFields.build();
            complete = false;
        }

        @Override
        public void startResponse(HttpVersion version, int code, String reason) {
            status = code;
            keepAlive = version == HttpVersion.HTTP_1_1;
        }

        @Override
        public void parsedHeader(HttpField field) {
            if (field.getHeader() == HttpHeader.CONNECTION) {
                keepAlive &= !field.contains("close");
            } else if (field.getHeader() == HttpHeader.CONTENT_LENGTH) {
                checkLength(field.getLongValue());
                expectedBytes = (int) Math.min(expectedBytes, field.getLongValue());
            }
            headers.add(field);
        }

        private void checkLength(long bytes) {
            if (bytes > MAX_RESPONSE_BYTES) {
                problem = "the answer is too long: " + bytes + " bytes";
            }
        }

        @Override
        public boolean headerComplete() {
            return false;
        }

        @Override
        public boolean content(ByteBuffer part) {
            int end = length + part.remaining();
            checkLength(end);
            if (problem != null) {
                return true;
            }
            if (end > body.length) {
                body = Arrays.copyOf(body, Math.max(end, Math.min(expectedBytes, 2 * body.length)));
            }
            part.get(body, length, part.remaining());
            length = end;
            return false;
        }

        byte[] bodyBytes() {
            return length == body.length ? body : Arrays.copyOf(body, length);
        }

        @Override
        public boolean contentComplete() {
            return false;
        }

        @Override
        public boolean messageComplete() {
            complete = true;
            return true;
        }

        @Override
        public void earlyEOF() {
            problem = "the connection was closed before the answer was complete";
        }

        @Override
        public void badMessage(HttpException failure) {
            problem = "the answer is not valid HTTP: " + failure.getReason();
        }
    }

    @Override
    public void close() {
        try {
            closable.close();
        } catch (IOException e) {
            reusable = false;
        }
    }
}
