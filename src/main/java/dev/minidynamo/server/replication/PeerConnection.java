package dev.minidynamo.server.replication;

import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.BatchCodec;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.Transport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;

/**
 * Sends the batches of a {@link PeerQueue}, one at a time, on a thread of its own. This thread also
 * encodes the batches and decodes the answers, to keep this work off the event loop.
 */
final class PeerConnection {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnection.class);

    /**
     * A connection that has been unused for this long is checked before it is used again, because
     * the peer may have closed it. The check takes a millisecond.
     */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** After a failed attempt to connect, requests fail at once for this time. */
    private static final long BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final NodeId peer;
    private final String address;
    private final String host;
    private final byte[] head;
    private final @Nullable SSLContext tls;

    private volatile @Nullable HttpConnection connection;
    private long lastUseNanos;
    private long lastFailureNanos;
    private @Nullable String lastFailure;

    /** The result of a POST. */
    sealed interface Result {

        /**
         * The peer answered. {@code sentBytes} is the size of the batch, {@code bytes} that of the
         * answer.
         */
        record Answered(BatchAnswer answer, int sentBytes, int bytes) implements Result {}

        /** There was no valid answer. Each request of the batch gets the reply {@code failure}. */
        record Unanswered(Reply failure) implements Result {}

        /**
         * A different node has answered at the peer's address. {@code detail} describes the mix-up.
         */
        record Misdirected(String detail) implements Result {}
    }

    PeerConnection(Member peer, UUID process, @Nullable String secret, @Nullable SSLContext tls) {
        this.peer = peer.id();
        this.address = peer.address();
        this.host = peer.host();
        this.tls = tls;
        String token = secret == null ? "" : "Authorization: Bearer " + secret + "\r\n";
        this.head =
                """
                POST /internal/batch HTTP/1.1\r
                Host: %s\r
                %s%s: %s\r
                Content-Type: application/octet-stream\r
                """
                        .formatted(address, token, HttpTransport.PROCESS_HEADER, process)
                        .getBytes(StandardCharsets.UTF_8);
    }

    /** Aborts the current POST; can be called on any thread. */
    void abort() {
        HttpConnection current = connection;
        if (current != null) {
            current.close();
        }
    }

    Result post(BatchHeader header, List<PendingPeerRequest> requests) {
        if (Member.isPlaceholder(address)) {
            String why = "nodes.json does not list " + peer + ", and another node has its address";
            return new Result.Unanswered(new Reply.Failed(Reply.Failure.UNREACHABLE, why));
        }
        try {
            HttpConnection current = connection();
            if (current == null) {
                String why = "no connection to " + peer + " at " + address + ": " + lastFailure;
                return new Result.Unanswered(new Reply.Failed(Reply.Failure.UNREACHABLE, why));
            }
            long now = System.nanoTime();
            List<RequestBatch.Item> items =
                    requests.stream().map(request -> request.toBatchItem(now)).toList();
            byte[] body = BatchCodec.encode(new RequestBatch(header, items));
            HttpConnection.Response response = current.post(head, headerLines(header), body);
            lastUseNanos = System.nanoTime();
            if (!current.reusable()) {
                disconnect();
            }
            return parseResponse(response, requests.size(), body.length);
        } catch (IOException e) {
            disconnect();
            return broken("the connection to " + peer + " failed: " + e.getMessage());
        } catch (MalformedMessageException e) {
            disconnect();
            return broken(peer + " answered with a " + e.getMessage());
        } catch (Throwable bug) { // the thread must survive errors too
            LOG.error("Sending a batch to {} failed because of a bug.", peer, bug);
            disconnect();
            return broken(String.valueOf(bug));
        }
    }

    /** Returns the open connection or a new one, or null if the peer cannot be reached. */
    private @Nullable HttpConnection connection() {
        HttpConnection current = connection;
        if (current != null) {
            boolean idle = System.nanoTime() - lastUseNanos > IDLE_NANOS;
            if (!current.isClosed() && !(idle && current.isStale())) {
                return current;
            }
            disconnect();
        }
        if (lastFailure != null && System.nanoTime() - lastFailureNanos < BACKOFF_NANOS) {
            return null;
        }
        try {
            int port = Integer.parseInt(address.substring(host.length() + 1));
            current = HttpConnection.connect(host, port, tls);
            lastFailure = null;
            connection = current;
            return current;
        } catch (IOException e) {
            lastFailure = String.valueOf(e.getMessage());
            lastFailureNanos = System.nanoTime();
            return null;
        }
    }

    private Result parseResponse(HttpConnection.Response response, int requests, int sentBytes)
            throws MalformedMessageException {
        int status = response.status();
        if (status == 401) {
            return new Result.Unanswered(Transport.SECRET_REFUSED);
        }
        if (status == 403) {
            String why = peer + " answered HTTP 403; add " + host + " to its setting hosts";
            return new Result.Unanswered(new Reply.Failed(Reply.Failure.UNREACHABLE, why));
        }
        if (status != 200) {
            return broken(peer + " answered HTTP " + status);
        }
        BatchAnswer answer = BatchCodec.decodeAnswer(response.body());
        if (answer instanceof BatchAnswer.Replies(BatchHeader from, List<Reply> replies)) {
            if (!from.sender().equals(peer)) {
                return new Result.Misdirected(
                        "%s answered at the address of %s; check the addresses in nodes.json"
                                .formatted(from.sender(), peer));
            }
            if (replies.size() != requests) {
                return broken(
                        "%s answered %d requests with %d replies"
                                .formatted(peer, requests, replies.size()));
            }
            answer =
                    new BatchAnswer.Replies(
                            BatchHttpHeaders.read(from, response.headers()), replies);
        }
        return new Result.Answered(answer, sentBytes, response.body().length);
    }

    private static String headerLines(BatchHeader header) {
        StringBuilder lines = new StringBuilder();
        BatchHttpHeaders.write(
                header,
                (name, value) -> lines.append(name).append(": ").append(value).append("\r\n"));
        return lines.toString();
    }

    private static Result broken(String detail) {
        return new Result.Unanswered(new Reply.Failed(Reply.Failure.BROKEN, detail));
    }

    private void disconnect() {
        abort();
        connection = null;
    }
}
