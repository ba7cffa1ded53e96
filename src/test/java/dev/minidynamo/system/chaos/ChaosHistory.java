package dev.minidynamo.system.chaos;

import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.teaching.simulator.LinearizabilityChecker;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Records the responses that the clients got, and checks them against these invariants.
 *
 * <ul>
 *   <li>I2: every value read was written to that key, and every tombstone was asked for: it belongs
 *       to an acknowledged delete of the key, or its coordinator got a delete of the key whose
 *       version no client has learned.
 *   <li>I6: {@link LinearizabilityChecker}.
 *   <li>I8: the same version of a key always has the same value.
 *   <li>I9: the value of a rejected write is never read.
 *   <li>I1, I3: in the end every node returns a version that is at least as new as every
 *       acknowledged write.
 * </ul>
 *
 * Safe for use by many threads.
 */
public final class ChaosHistory {

    private final Map<String, Register> registers = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private final LinearizabilityChecker oneCopy = new LinearizabilityChecker();
    private long moment;
    private int nextValue;
    private int acknowledged;
    private int unknown;
    private int rejected;
    private int values;
    private int nothings;

    /** A version, parsed from an ETag. */
    private record Stamp(BigInteger timestamp, String rest) implements Comparable<Stamp> {

        static Stamp of(String etag) {
            String text = etag.replace("\"", "").replace("W/", "");
            int dash = text.indexOf('-');
            return dash < 1
                    ? null
                    : new Stamp(new BigInteger(text.substring(0, dash)), text.substring(dash));
        }

        boolean isBy(String node) {
            return rest.startsWith("-" + node + "-");
        }

        boolean hasWriterOf(Stamp other) {
            return rest.substring(0, rest.lastIndexOf('-'))
                    .equals(other.rest.substring(0, other.rest.lastIndexOf('-')));
        }

        static Stamp higher(Stamp a, Stamp b) {
            return a == null || (b != null && b.compareTo(a) > 0) ? b : a;
        }

        @Override
        public int compareTo(Stamp other) {
            int order = timestamp.compareTo(other.timestamp);
            return order == 0 ? rest.compareTo(other.rest) : order;
        }
    }

    /** What is known of a key. */
    private static final class Register {

        private final Map<String, Write> writes = new HashMap<>();
        private final Map<Stamp, String> contents = new HashMap<>();
        private Stamp acknowledged;
        private final List<Write> deletes = new ArrayList<>();

        /** The versions of the tombstones that were read but match no acknowledged delete. */
        private final Set<Stamp> unexplained = new TreeSet<>();
    }

    /** A put, a delete, or a read. */
    static class Request implements LinearizabilityChecker.Timed {

        final String key;
        final boolean strict;
        private final long began;
        long ended;

        private Request(String key, boolean strict, long began) {
            this.key = key;
            this.strict = strict;
            this.began = began;
        }

        @Override
        public long began() {
            return began;
        }

        @Override
        public long ended() {
            return ended;
        }

        @Override
        public String toString() {
            return "read of " + key + ", " + began + " to " + ended;
        }
    }

    /** A put, or a delete if {@code value} is null. */
    static final class Write extends Request {

        private final String value;
        private final String node;
        private boolean rejected;
        private Stamp stamp;

        private Write(String key, String value, String node, boolean strict, long began) {
            super(key, strict, began);
            this.value = value;
            this.node = node;
        }

        /** Whether this write may be stored under a version that no client has learned. */
        private boolean mayBeStored() {
            return !rejected && stamp == null;
        }

        @Override
        public String toString() {
            return "write of " + value + " at " + stamp + ", " + began() + " to " + ended();
        }

        String value() {
            return value;
        }
    }

    synchronized Write put(String key, String node, boolean strict) {
        Write write = new Write(key, key + "/" + nextValue++, node, strict, ++moment);
        register(key).writes.put(write.value, write);
        return write;
    }

    synchronized Write delete(String key, String node, boolean strict) {
        Write write = new Write(key, null, node, strict, ++moment);
        register(key).deletes.add(write);
        return write;
    }

    private Register register(String key) {
        return registers.computeIfAbsent(key, k -> new Register());
    }

    synchronized void written(Write write, String etag) {
        acknowledged++;
        Register register = register(write.key);
        Stamp stamp = Stamp.of(etag);
        if (stamp == null) {
            violations.add("an acknowledged write of " + write.key + " has no version: " + etag);
            return;
        }
        write.stamp = stamp;
        register.unexplained.remove(stamp);
        sameContents(write.key, stamp, write.value);
        register.acknowledged = Stamp.higher(register.acknowledged, stamp);
        write.ended = ++moment;
        if (write.strict) {
            oneCopy.ended(write.key, write, write.value == null ? stamp : write, write);
        }
    }

    /**
     * Records a write that was refused before it was sent to any replica, or that never reached its
     * node.
     */
    synchronized void rejected(Write write) {
        rejected++;
        write.rejected = true;
    }

    /** Records a write of which the client does not know whether it was stored. */
    synchronized void unknown() {
        unknown++;
    }

    synchronized Request read(String key, boolean strict) {
        return new Request(key, strict, ++moment);
    }

    /**
     * Records the result of a read. {@code value} is null if it found a tombstone or nothing, and
     * {@code version} is null if it found nothing.
     */
    synchronized void read(Request read, String value, String version) {
        read.ended = ++moment;
        Register register = register(read.key);
        Stamp stamp = version == null ? null : Stamp.of(version);
        values += value == null ? 0 : 1;
        nothings += value == null ? 1 : 0;
        if (value != null && stamp == null) {
            violations.add("a value of " + read.key + " was read without a version");
        } else if (stamp != null) {
            sameContents(read.key, stamp, value);
        }
        if (value != null) {
            wasWritten(register, read.key, value);
        } else if (stamp != null) {
            wasDeleted(register, read.key, stamp);
        }
        if (read.strict) {
            Write write = value == null ? deleteOf(register, stamp) : register.writes.get(value);
            if (stamp == null) {
                oneCopy.readNothing(read.key, read);
            } else if (write != null) {
                oneCopy.ended(read.key, read, value == null ? stamp : write, write);
            }
        }
    }

    /**
     * Returns the delete that has left this tombstone. If several may have, returns the one that
     * began first.
     */
    private static Write deleteOf(Register register, Stamp stamp) {
        Stream<Write> known =
                register.deletes.stream().filter(w -> w.stamp != null && w.stamp.equals(stamp));
        Stream<Write> possible =
                register.deletes.stream()
                        .filter(w -> w.mayBeStored() && stamp != null && stamp.isBy(w.node));
        return Stream.concat(known, possible).findFirst().orElse(null);
    }

    private void wasWritten(Register register, String key, String value) {
        Write source = register.writes.get(value);
        if (source == null) {
            violations.add("I2: " + value + " was never written to " + key);
        } else if (source.rejected) {
            violations.add("I9: " + value + " was rejected, and is read");
        }
    }

    private void wasDeleted(Register register, String key, Stamp stamp) {
        if (register.deletes.stream().noneMatch(delete -> stamp.equals(delete.stamp))) {
            register.unexplained.add(stamp);
        }
        for (Stamp one : register.unexplained) {
            long alike = register.unexplained.stream().filter(one::hasWriterOf).count();
            long possible =
                    register.deletes.stream()
                            .filter(delete -> one.isBy(delete.node) && delete.mayBeStored())
                            .count();
            if (alike > possible) {
                violations.add("I2: nobody deleted " + key + " at " + one);
            }
        }
    }

    private void sameContents(String key, Stamp stamp, String value) {
        String now = value == null ? "" : value;
        String first = register(key).contents.putIfAbsent(stamp, now);
        if (first != null && !first.equals(now)) {
            violations.add("I8: " + stamp + " of " + key + " is " + first + " and " + now);
        }
    }

    /**
     * Waits until every node returns the acknowledged writes of every key. Call it after all faults
     * have ended.
     */
    public void finish(RealCluster cluster) {
        for (String key : keys()) {
            for (String node : cluster.ids()) {
                cluster.await(
                        node + " reads all that was acknowledged of " + key,
                        () -> readsAll(cluster, node, key));
            }
        }
    }

    private boolean readsAll(RealCluster cluster, String node, String key) {
        ChaosClient.Answer answer = ChaosClient.get(cluster, this, node, key, true);
        return answer != null && isAll(key, answer);
    }

    private synchronized boolean isAll(String key, ChaosClient.Answer answer) {
        Stamp stamp = answer.version() == null ? null : Stamp.of(answer.version());
        Stamp least = register(key).acknowledged;
        return least == null || Stamp.higher(least, stamp).equals(stamp);
    }

    private synchronized List<String> keys() {
        return List.copyOf(registers.keySet());
    }

    public synchronized List<String> violations() {
        List<String> all = new ArrayList<>(violations);
        oneCopy.contradictions().forEach(contradiction -> all.add("I6: " + contradiction));
        return all;
    }

    synchronized int acknowledged() {
        return acknowledged;
    }

    public synchronized String summary() {
        return "%d writes acknowledged, %d unknown, %d rejected; %d values and %d times nothing read; %d violations"
                .formatted(acknowledged, unknown, rejected, values, nothings, violations().size());
    }
}
