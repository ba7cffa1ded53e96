package dev.minidynamo.config;

import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The cluster that runs on this machine unless the user has written or edited a {@code nodes.json}.
 * The dashboard has the first port, and the nodes have the ports after it. If {@code firstPort} is
 * null, the dashboard has port 8080, and the nodes begin at 9001.
 */
public record DefaultCluster(int size, @Nullable Integer firstPort) {

    public static final String NAME = "demo";

    /**
     * The default number of nodes: the smallest cluster that still has a majority if one node is
     * dead.
     */
    public static final int SIZE = 3;

    /**
     * The maximum number of nodes. With nine nodes, each name has one digit, and ten ports are
     * enough for the dashboard and the nodes.
     */
    static final int MAX_SIZE = 9;

    /** Spring Boot's usual port. */
    private static final int DASHBOARD_PORT = 8080;

    /** A node's port is this base plus the node's number, so n1 has 9001. */
    private static final int NODE_BASE_PORT = 9000;

    /** The usual N of the Dynamo paper (§6). */
    private static final int REPLICAS = 3;

    /** The dashboard and the largest cluster need this many ports in a row. */
    private static final int PORTS = MAX_SIZE + 1;

    public DefaultCluster {
        requireWithin("nodes", size, 1, MAX_SIZE);
        if (firstPort != null) {
            requireWithin("port", firstPort, 1, HostPort.MAX_PORT - MAX_SIZE);
        }
    }

    private static void requireWithin(String flag, int value, int min, int max) {
        if (value < min || value > max) {
            throw CommandException.invalidValue(
                    flag, String.valueOf(value), "a whole number from " + min + " to " + max);
        }
    }

    /** Whether these are the names of a default cluster: n1, n2 and so on, in any order. */
    public static boolean hasItsNames(List<NodeId> nodes) {
        return nodes.size() <= MAX_SIZE
                && IntStream.rangeClosed(1, nodes.size())
                        .allMatch(i -> nodes.contains(new NodeId("n" + i)));
    }

    static HostPort dashboard(@Nullable Integer firstPort) {
        int port = firstPort == null ? DASHBOARD_PORT : firstPort;
        requireWithin("port", port, 1, HostPort.MAX_PORT);
        return new HostPort("127.0.0.1", port);
    }

    /**
     * Returns the first of ten free ports in a row, which are enough for the dashboard and the
     * largest cluster. Returns null if there are none below port 9000.
     */
    public static @Nullable Integer freeFirstPort() {
        return IntStream.iterate(
                        DASHBOARD_PORT + PORTS, port -> port < NODE_BASE_PORT, port -> port + PORTS)
                .filter(first ->
                        IntStream.rangeClosed(first, first + MAX_SIZE)
                                .allMatch(port -> new HostPort("127.0.0.1", port).isFree()))
                .boxed()
                .findFirst()
                .orElse(null);
    }

    /** Returns this cluster as the text of a {@code nodes.json}. */
    public String json() {
        int basePort = firstPort == null ? NODE_BASE_PORT : firstPort;
        int n = Math.min(size, REPLICAS);
        int quorum = n / 2 + 1;
        return """
        {
          "cluster": "%s",
          "nodes": [
        %s
          ],
          "vnodes": 64,
          "n": %d,
          "r": %d,
          "w": %d,
          "siblings": ["cart/"]
        }
        """
                .formatted(
                        NAME,
                        IntStream.rangeClosed(1, size)
                                .mapToObj(i ->
                                        "    {\"id\": \"n%d\", \"addr\": \"127.0.0.1:%d\"}"
                                                .formatted(i, basePort + i))
                                .collect(Collectors.joining(",\n")),
                        n,
                        quorum,
                        quorum);
    }
}
