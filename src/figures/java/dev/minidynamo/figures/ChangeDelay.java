package dev.minidynamo.figures;

import static dev.minidynamo.figures.PeerProtocol.HOST;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Measures the time from the start of a write at one server until all clients that wait at another
 * server have received the new value.
 */
final class ChangeDelay {

    private final PeerProtocol protocol;
    private final String key = "waiting/" + UUID.randomUUID();
    private final Semaphore heard = new Semaphore(0);

    private ChangeDelay(PeerProtocol protocol) {
        this.protocol = protocol;
    }

    /** Returns the median delay in milliseconds. Only the second half of the writes counts. */
    static double measure(PeerLoad store, int clients, int writes) throws Exception {
        ChangeDelay delay = new ChangeDelay(store.protocol());
        List<Socket> sockets = new ArrayList<>();
        List<Long> nanos = new ArrayList<>();
        try (PeerProtocol.Connection writer = store.protocol().connect(store.ports().getFirst())) {
            writer.write(delay.key, "first\n");
            for (int i = 0; i < clients; i++) {
                Socket socket = new Socket(HOST, store.ports().getLast());
                sockets.add(socket);
                Thread.startVirtualThread(() -> delay.follow(socket));
            }
            delay.awaitAll(clients);
            for (int i = 0; i < writes; i++) {
                Thread.sleep(30 + clients); // lets the clients ask again
                long start = System.nanoTime();
                writer.write(delay.key, i + "\n");
                delay.awaitAll(clients);
                nanos.add(System.nanoTime() - start);
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
        return nanos.subList(writes / 2, writes).stream().sorted().toList().get(writes / 4) / 1e6;
    }

    private void awaitAll(int clients) throws InterruptedException {
        if (!heard.tryAcquire(clients, 20, TimeUnit.SECONDS)) {
            throw new AssertionError("a client of " + protocol + " has not heard of a write");
        }
    }

    /**
     * Runs one client. It releases a permit of {@link #heard} for its first answer, and for each
     * change.
     */
    private void follow(Socket socket) {
        try {
            socket.setTcpNoDelay(true);
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            if (protocol == PeerProtocol.ETCD) {
                watch(socket, lines);
            } else {
                readAndWait(socket, lines);
            }
        } catch (IOException closed) {
            // Either the measurement is over, or it will fail because this client hears no writes.
        }
    }

    private void watch(Socket socket, BufferedReader lines) throws IOException {
        String body =
                "{\"create_request\":{\"key\":\"%s\"}}"
                        .formatted(Base64.getEncoder().encodeToString(key.getBytes(US_ASCII)));
        send(socket, "POST /v3/watch", "Content-Length: " + body.length(), body);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("{")) {
                heard.release();
            }
        }
    }

    /** Follows the key by long polling. Each value is one line, so the body is read as a line. */
    private void readAndWait(Socket socket, BufferedReader lines) throws IOException {
        String etag = "\"\"";
        while (true) {
            send(socket, "GET /kv/" + key + "?wait=60", "If-None-Match: " + etag, "");
            String status = lines.readLine();
            if (status == null || !status.startsWith("HTTP/1.1 200")) {
                return;
            }
            for (String header = lines.readLine(); !header.isEmpty(); header = lines.readLine()) {
                etag = header.startsWith("ETag: ") ? header.substring("ETag: ".length()) : etag;
            }
            lines.readLine();
            heard.release();
        }
    }

    private static void send(Socket socket, String line, String header, String body)
            throws IOException {
        String request = line + " HTTP/1.1\r\nHost: " + HOST + "\r\n" + header + "\r\n\r\n" + body;
        socket.getOutputStream().write(request.getBytes(US_ASCII));
    }
}
