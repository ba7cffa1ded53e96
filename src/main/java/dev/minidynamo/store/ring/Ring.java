package dev.minidynamo.store.ring;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The consistent-hash ring that a node currently uses. It determines which nodes own which keys.
 *
 * <p>The key space is divided into fixed partitions of equal size. Every node has {@code vnodes}
 * hashed tokens. A partition belongs to the nodes whose tokens come first clockwise from its end
 * (Dynamo, SOSP 2007, §6.2, strategy 2). When a node joins or leaves, partitions change their
 * owners, but not their bounds. So Merkle trees and transfers can always use the same partitions.
 * This class is thread-safe.
 */
public final class Ring {

    /** The number of upper bits of a token that determine its partition. */
    public static final int PARTITION_BITS = 14;

    public static final int PARTITIONS = 1 << PARTITION_BITS;

    private static final BitSet NONE = new BitSet();

    private volatile Layout layout;

    public Ring(Membership members) {
        layout = new Layout(members);
    }

    public Ring(ClusterConfig config) {
        this(Membership.of(config));
    }

    /** Copies a ring. */
    public Ring(Ring other) {
        layout = other.layout;
    }

    /** Replaces the members and tokens by those of another ring. */
    public void replaceWith(Ring other) {
        layout = other.layout;
    }

    public Membership members() {
        return layout.members;
    }

    /** Returns all nodes, in the order of {@code nodes.json}. */
    public List<NodeId> nodes() {
        return layout.nodes;
    }

    public boolean contains(NodeId node) {
        return nodes().contains(node);
    }

    /** Returns all nodes except one. */
    public List<NodeId> peersOf(NodeId self) {
        return nodes().stream().filter(node -> !node.equals(self)).toList();
    }

    /** Returns all tokens, clockwise from zero. */
    public List<Vnode> vnodes() {
        return layout.vnodes;
    }

    /** Returns the partition of a token, from 0 to {@link #PARTITIONS} - 1. */
    public static int partitionOf(long token) {
        return (int) (token >>> (Long.SIZE - PARTITION_BITS));
    }

    public PreferenceList preferenceList(int partition) {
        return layout.preferenceLists[partition];
    }

    public PreferenceList preferenceList(Key key) {
        return preferenceList(partitionOf(key.token()));
    }

    /** Returns the N nodes that store the keys of a partition. */
    public List<NodeId> owners(int partition) {
        return preferenceList(partition).owners();
    }

    public List<NodeId> owners(Key key) {
        return preferenceList(key).owners();
    }

    public boolean isOwner(NodeId node, Key key) {
        return preferenceList(key).isOwner(node);
    }

    /** Returns all preference lists, without repetitions. */
    public List<PreferenceList> preferenceLists() {
        return layout.distinctLists;
    }

    /** Whether both of two concurrent writes of this key are kept. */
    public boolean keepsSiblings(Key key) {
        for (byte[] prefix : layout.siblings) {
            if (key.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the partitions that a node owns. The caller must not modify the set. */
    public BitSet ownedBy(NodeId node) {
        return layout.owned.getOrDefault(node, NONE);
    }

    /** Returns the share of all replicas that {@code node} owns. All shares together are 1. */
    public double ownership(NodeId node) {
        return ownedBy(node).cardinality() / ((double) PARTITIONS * members().config().n());
    }

    /** Returns a hash that two rings share only if they assign every key to the same nodes. */
    public long fingerprint() {
        return layout.fingerprint;
    }

    /** Returns the {@link #fingerprint} of the ring of these members. */
    public static long fingerprintOf(Membership members) {
        return tokenOf(describe(members));
    }

    private static long tokenOf(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Bytes.hash(bytes, 0, bytes.length);
    }

    /** Returns the members and settings as text, for the error about different rings. */
    public String describe() {
        return describe(layout.members);
    }

    private static String describe(Membership members) {
        ClusterConfig config = members.config();
        List<String> names =
                config.nodes().stream()
                        .map(m -> m.zone().isEmpty() ? m.id().value() : m.id() + "@" + m.zone())
                        .sorted()
                        .toList();
        return "cluster="
                + config.cluster()
                + " n="
                + config.n()
                + " vnodes="
                + config.vnodes()
                + " nodes="
                + names
                + (config.siblings().isEmpty() ? "" : " siblings=" + config.siblings())
                + (members.changes() == 0 ? "" : " change=" + members.epoch())
                + (members.leaving() == null ? "" : " leaving=" + members.leaving());
    }

    /**
     * The members of the ring, and everything that is computed from them. A change of the ring
     * replaces the whole object.
     */
    private static final class Layout {

        final Membership members;
        final List<NodeId> nodes;
        final List<Vnode> vnodes;
        final PreferenceList[] preferenceLists = new PreferenceList[PARTITIONS];
        final List<PreferenceList> distinctLists;
        final Map<NodeId, BitSet> owned = new HashMap<>();
        final long fingerprint;
        final byte[][] siblings;

        Layout(Membership members) {
            this.members = members;
            ClusterConfig config = members.config();
            nodes = config.ids();
            vnodes = tokens();
            Set<PreferenceList> distinct = new LinkedHashSet<>();
            int first = 0;
            for (int i = 0; i <= vnodes.size(); i++) { // the partitions that end before vnode i
                int end = i < vnodes.size() ? partitionOf(vnodes.get(i).token()) : PARTITIONS;
                if (first < end) {
                    PreferenceList list = PreferenceList.of(walkFrom(i), config);
                    distinct.add(list);
                    Arrays.fill(preferenceLists, first, end, list);
                    for (NodeId owner : list.owners()) {
                        owned.computeIfAbsent(owner, _ -> new BitSet()).set(first, end);
                    }
                }
                first = end;
            }
            distinctLists = List.copyOf(distinct);
            fingerprint = fingerprintOf(members);
            siblings =
                    config.siblings().stream()
                            .map(prefix -> prefix.getBytes(StandardCharsets.UTF_8))
                            .toArray(byte[][]::new);
        }

        private List<Vnode> tokens() {
            List<Vnode> all = new ArrayList<>();
            for (NodeId node : members.staying()) {
                for (int i = 0; i < members.config().vnodes(); i++) {
                    all.add(new Vnode(tokenOf(node + "/" + i), node));
                }
            }
            all.sort(null);
            return List.copyOf(all);
        }

        private List<NodeId> walkFrom(int start) {
            Set<NodeId> visited = new LinkedHashSet<>();
            for (int i = 0; i < vnodes.size() && visited.size() < nodes.size(); i++) {
                visited.add(vnodes.get((start + i) % vnodes.size()).node());
            }
            return List.copyOf(visited);
        }
    }
}
