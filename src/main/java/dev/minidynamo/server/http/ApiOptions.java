package dev.minidynamo.server.http;

import dev.minidynamo.store.coordinator.QuorumMode;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The settings of a node's HTTP API. */
public record ApiOptions(Bounds bounds, Times times, QuorumMode defaultMode, Access access) {

    /**
     * The limits for concurrent client requests. Requests beyond them are refused.
     *
     * @param bodyBytes the total size of the values that are being written at one time; the same
     *     limit applies to the values that are being read
     */
    public record Bounds(int valueBytes, int operations, long bodyBytes, int connections) {

        /** The heap that a connection uses while a request is arriving. */
        private static final int CONNECTION_BYTES = 48 * 1024;

        /**
         * Returns the limits for client requests, if a value has at most {@code valueBytes}. Values
         * that are being written may use an eighth of the heap, values that are being read another
         * eighth, and connections a third.
         */
        public static Bounds ofValues(int valueBytes) {
            long heap = Runtime.getRuntime().maxMemory();
            int connections = Math.clamp(heap / 3 / CONNECTION_BYTES, 128, 8192);
            return new Bounds(valueBytes, 512, Math.max(heap / 8, valueBytes), connections);
        }
    }

    /**
     * The time limits.
     *
     * @param headMillis the time for the headers of a connection's first request to arrive
     * @param bodyMillis the time for the body of a request to arrive, for a client to read an
     *     answer, or for an operator's command to finish
     * @param drainMillis how long a node that stops still serves requests
     */
    public record Times(int operationMillis, int headMillis, int bodyMillis, long drainMillis) {

        public static final Times DEFAULT = new Times(2_000, 20_000, 60_000, 0);

        public Times withDrain(Duration drain) {
            return new Times(operationMillis, headMillis, bodyMillis, drain.toMillis());
        }
    }

    /**
     * The access control.
     *
     * @param secrets those that are accepted from operators and other nodes; none are needed if
     *     there are none
     * @param hosts additional host names of the node, besides those of the cluster
     */
    public record Access(List<String> secrets, @Nullable String apiToken, Set<String> hosts) {

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Access to " + hosts;
        }
    }
}
