package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/** One event of a plan, at a moment of virtual time. */
public sealed interface PlanStep {

    long atMillis();

    /** What a client does. The product has only {@link Request}s, and the tests add other steps. */
    non-sealed interface OfClient extends PlanStep {
        int node();
    }

    enum Verb {
        PUT,
        GET,
        DELETE
    }

    /**
     * A client's request.
     *
     * @param id unique within the plan; part of the value, so that each value is unique
     * @param quorum the r of a get, or the w of a put or delete; 0 for the default of the cluster
     * @param after the id of the client's previous request, which must end before this one is sent;
     *     0 for none
     */
    record Request(
            long atMillis,
            int id,
            Verb verb,
            int node,
            int key,
            boolean strict,
            int quorum,
            int valueBytes,
            long ttlMillis,
            int after)
            implements OfClient {

        /**
         * The lowest id of the requests that must succeed, because the nodes that they need are
         * healthy (promise P3).
         */
        public static final int SERVED = 1_000_000;

        private static final int MIN_BYTES = Integer.BYTES + Long.BYTES;

        /**
         * Returns the value that a put writes: the request's id, followed by bytes that differ for
         * each id.
         */
        public byte[] value() {
            ByteBuffer bytes = ByteBuffer.allocate(Math.max(MIN_BYTES, valueBytes));
            bytes.putInt(id);
            bytes.putLong(0x9e3779b97f4a7c15L * (id + 1));
            while (bytes.hasRemaining()) {
                bytes.put((byte) (id + bytes.position()));
            }
            return bytes.array();
        }

        /** Whether the client writes a key that keeps siblings without reading it first. */
        public boolean isBlind() {
            return verb == Verb.PUT && id % 3 == 0;
        }

        /** Returns the number of replicas that must answer, which is at most N. */
        public int quorum(ClusterConfig cluster) {
            int usual = verb == Verb.GET ? cluster.r() : cluster.w();
            return quorum > 0 ? Math.min(quorum, cluster.n()) : usual;
        }
    }

    record Fault(long atMillis, FaultKind kind, int node, int other, long millis, long amount)
            implements PlanStep {}

    /** The replication settings of a {@code nodes.json}. */
    record Copies(int vnodes, int n, int r, int w) {}

    /**
     * Every node restarts with a new {@code nodes.json}. Nodes that are no longer in it are stopped
     * permanently, at once.
     *
     * @param members the nodes in the file, as a bit mask
     * @param copies the new replication settings, or null if they do not change
     * @param millis the time from the first restart to the last; 0 if all restart together
     */
    record NewRing(long atMillis, long members, @Nullable Copies copies, long millis)
            implements PlanStep {

        public NewRing(long atMillis, long members, long millis) {
            this(atMillis, members, null, millis);
        }
    }

    /**
     * A change of the ring while the nodes run: nodes join and leave, one after the other.
     *
     * @param members the intended members, as a bit mask
     */
    record Members(long atMillis, long members) implements PlanStep {}
}
