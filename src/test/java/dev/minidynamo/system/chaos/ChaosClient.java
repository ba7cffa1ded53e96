package dev.minidynamo.system.chaos;

import dev.minidynamo.system.support.RealCluster;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** A client that puts, gets and deletes, in one mode, one request after the other. */
public final class ChaosClient implements Runnable {

    private static final int KEYS = 12;
    private static final int MAX_REST_MILLIS = 40;

    private final RealCluster cluster;
    private final List<String> nodes;
    private final ChaosHistory history;
    private final Random random;
    private final BooleanSupplier goesOn;
    private final boolean strict;

    /**
     * The result of a read.
     *
     * @param value null if there is none
     * @param version the version of the value or tombstone; null if there is neither, or if the
     *     response does not include it
     */
    record Answer(String value, String version) {}

    /**
     * Creates a client.
     *
     * @param goesOn returns whether the client should send more requests
     */
    public ChaosClient(
            RealCluster cluster,
            ChaosHistory history,
            long seed,
            BooleanSupplier goesOn,
            boolean strict) {
        this.cluster = cluster;
        this.nodes = cluster.ids();
        this.history = history;
        this.random = new Random(seed);
        this.goesOn = goesOn;
        this.strict = strict;
    }

    @Override
    public void run() {
        while (goesOn.getAsBoolean()) {
            String node = nodes.get(random.nextInt(nodes.size()));
            String key = "key-" + random.nextInt(KEYS);
            switch (random.nextInt(5)) {
                case 0, 1 -> write(node, history.put(key, node, strict), key);
                case 2 -> write(node, history.delete(key, node, strict), key);
                default -> get(cluster, history, node, key, strict);
            }
            ChaosIT.rest(random.nextInt(MAX_REST_MILLIS));
        }
    }

    private void write(String node, ChaosHistory.Write write, String key) {
        String verb = write.value() == null ? "DELETE" : "PUT";
        try {
            HttpResponse<String> answer =
                    cluster.send(verb, url(cluster, node, key, strict), write.value());
            if (answer.statusCode() == 204) {
                history.written(write, answer.headers().firstValue("ETag").orElse(""));
            } else if (answer.body().contains("\"outcome\":\"rejected\"")) {
                history.rejected(write);
            } else {
                history.unknown();
            }
        } catch (UncheckedIOException broken) {
            if (broken.getCause() instanceof ConnectException) {
                history.rejected(write);
            } else {
                history.unknown();
            }
        }
    }

    /** Reads a key and records the read. Returns null unless the node answers with 200 or 404. */
    static Answer get(
            RealCluster cluster, ChaosHistory history, String node, String key, boolean strict) {
        ChaosHistory.Request read = history.read(key, strict);
        try {
            String url = url(cluster, node, key, strict) + (strict ? "&explain=true" : "");
            HttpResponse<String> response = cluster.send("GET", url, null);
            if (response.statusCode() != 200 && response.statusCode() != 404) {
                return null;
            }
            Answer answer = strict ? explained(response) : plain(response);
            history.read(read, answer.value(), answer.version());
            return answer;
        } catch (UncheckedIOException broken) {
            return null;
        }
    }

    private static Answer plain(HttpResponse<String> response) {
        return new Answer(
                response.statusCode() == 200 ? response.body() : null,
                response.headers().firstValue("ETag").orElse(null));
    }

    /**
     * Parses a response to {@code explain=true}. Only this form includes the version of a
     * tombstone.
     */
    private static Answer explained(HttpResponse<String> response) {
        JsonNode json = JsonMapper.shared().readTree(response.body());
        String value =
                json.has("valueBase64")
                        ? new String(
                                Base64.getDecoder().decode(json.get("valueBase64").asString()),
                                StandardCharsets.UTF_8)
                        : null;
        return new Answer(value, json.has("version") ? json.get("version").asString() : null);
    }

    private static String url(RealCluster cluster, String node, String key, boolean strict) {
        String mode = strict ? "strict" : "sloppy";
        return cluster.url(node) + "/kv/" + key + "?mode=" + mode + "&timeout=1500";
    }
}
