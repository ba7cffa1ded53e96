package dev.minidynamo.figures;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.minidynamo.server.replication.HttpConnection;

import org.springframework.util.StringUtils;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.util.Base64;

/** How {@link PeerLoad} reads and writes in each store. A wrong answer is an exception. */
enum PeerProtocol {
    MINI_DYNAMO {
        @Override
        Connection connect(int port) throws IOException {
            return new Http(port) {
                @Override
                public void write(String key, String value) throws IOException {
                    exchange("PUT /kv/" + key, value);
                }

                @Override
                public void read(String key, int length) throws IOException {
                    require(exchange("GET /kv/" + key, "").length() == length, key);
                }

                @Override
                public void list(String start, String end, int keys) throws IOException {
                    requireValues(
                            keys,
                            fetch(port, "/kv?values=true&start=" + start + "&end=" + end, ""));
                }
            };
        }
    },

    /** etcd, accessed through its JSON gateway. Reads are linearizable, which is etcd's default. */
    ETCD {
        @Override
        Connection connect(int port) throws IOException {
            return new Http(port) {
                @Override
                public void write(String key, String value) throws IOException {
                    exchange(
                            "POST /v3/kv/put",
                            "{\"key\":\""
                                    + base64(key)
                                    + "\",\"value\":\""
                                    + base64(value)
                                    + "\"}");
                }

                @Override
                public void read(String key, int length) throws IOException {
                    String answer =
                            exchange("POST /v3/kv/range", "{\"key\":\"" + base64(key) + "\"}");
                    requireValues(1, answer);
                }

                @Override
                public void list(String start, String end, int keys) throws IOException {
                    String range =
                            "{\"key\":\"%s\",\"range_end\":\"%s\"}"
                                    .formatted(base64(start), base64(end));
                    requireValues(keys, fetch(port, "/v3/kv/range", range));
                }
            };
        }
    },

    /** Redis, where each write waits until one replica has acknowledged it. */
    REDIS {
        @Override
        Connection connect(int port) throws IOException {
            Socket socket = new Socket(HOST, port);
            socket.setTcpNoDelay(true);
            BufferedReader answers =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            return new Connection() {
                @Override
                public void write(String key, String value) throws IOException {
                    String both =
                            ask("SET " + key + " " + value + "\r\nWAIT 1 2000")
                                    + answers.readLine();
                    require(both.equals("+OK:1") || both.equals("+OK:2"), both);
                }

                @Override
                public void read(String key, int length) throws IOException {
                    require(
                            ask("GET " + key).equals("$" + length)
                                    && answers.readLine().length() == length,
                            key);
                }

                private String ask(String commands) throws IOException {
                    socket.getOutputStream().write((commands + "\r\n").getBytes(US_ASCII));
                    return answers.readLine();
                }

                @Override
                public void close() throws IOException {
                    socket.close();
                }
            };
        }
    };

    static final String HOST = "127.0.0.1";

    interface Connection extends Closeable {
        void write(String key, String value) throws IOException;

        void read(String key, int length) throws IOException;

        /** Lists a range with its values. */
        default void list(String start, String end, int keys) throws IOException {
            throw new UnsupportedOperationException("the keys of this store have no order");
        }
    }

    abstract Connection connect(int port) throws IOException;

    private abstract static class Http implements Connection {

        private final HttpConnection connection;

        Http(int port) throws IOException {
            connection = HttpConnection.connect(HOST, port, null);
        }

        String exchange(String line, String body) throws IOException {
            String request =
                    line
                            + " HTTP/1.1\r\nHost: "
                            + HOST
                            + "\r\nContent-Length: "
                            + body.length()
                            + "\r\n\r\n"
                            + body;
            HttpConnection.Response response = connection.exchange(request.getBytes(US_ASCII));
            String text = new String(response.body(), US_ASCII);
            require(response.status() < 300, text);
            return text;
        }

        @Override
        public void close() {
            connection.close();
        }
    }

    /** Uses the JDK's client, because etcd sends a long answer in chunks. */
    private static String fetch(int port, String target, String body) throws IOException {
        URLConnection http =
                URI.create("http://" + HOST + ":" + port + target).toURL().openConnection();
        if (!body.isEmpty()) {
            http.setDoOutput(true);
            http.getOutputStream().write(body.getBytes(US_ASCII));
        }
        try (InputStream answer = http.getInputStream()) {
            return new String(answer.readAllBytes(), US_ASCII);
        }
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(US_ASCII));
    }

    private static void requireValues(int count, String json) throws IOException {
        require(StringUtils.countOccurrencesOf(json, "\"value\":") == count, json);
    }

    static void require(boolean right, String detail) throws IOException {
        if (!right) {
            throw new IOException("a wrong answer: " + detail);
        }
    }
}
