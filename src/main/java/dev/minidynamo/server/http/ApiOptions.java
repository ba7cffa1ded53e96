package dev.minidynamo.server.http;

import dev.minidynamo.store.coordinator.QuorumMode;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The settings of a node's HTTP API. */
public record ApiOptions(Limits limits, Timeouts timeouts, QuorumMode defaultMode, Access access) {

    /**
     * The limits for concurrent client requests. Requests beyond them are refused.
     *
     * @param maxBufferedBytes the total size of the values that are being written at one time; the
     *     same limit applies to the values that are being read
     */
    public record Limits(
            int maxValueBytes, int maxOperations, long maxBufferedBytes, int maxConnections) {

        /** The heap that a connection uses while a request is arriving. */
        private static final int CONNECTION_BYTES = 48 * 1024;

        /**
         * Returns the limits for client requests, if a value has at most {@code maxValueBytes}.
         * Values that are being written may use an eighth of the heap, values that are being read
         * another eighth, and connections a third.
         */
        public static Limits forValueSize(int valueBytes) {
            long heap = Runtime.getRuntime().maxMemory();
            int connections = Math.clamp(heap / 3 / CONNECTION_BYTES, 128, 8192);
            return new Limits(valueBytes, 512, Math.max(heap / 8, valueBytes), connections);
        }
    }

    /**
     * The time limits.
     *
     * @param headerMillis the time for the headers of a connection's first request to arrive
     * @param bodyMillis the time for the body of a request to arrive, for a client to read an
     *     answer, or for an operator's command to finish
     * @param drainMillis how long a node that stops still serves requests
     */
    public record Timeouts(
            int operationMillis, int headerMillis, int bodyMillis, long drainMillis) {

        public static final Timeouts DEFAULT = new Timeouts(2_000, 20_000, 60_000, 0);

        public Timeouts withDrain(Duration drain) {
            return new Timeouts(operationMillis, headerMillis, bodyMillis, drain.toMillis());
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
