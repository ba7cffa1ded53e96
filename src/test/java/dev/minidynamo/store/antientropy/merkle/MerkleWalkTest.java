package dev.minidynamo.store.antientropy.merkle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.antientropy.merkle.MerkleWalk.Differences;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.index.MerkleLeafEntry;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

@DisplayName("The way down two hash trees (P4)")
class MerkleWalkTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Ring RING =
            new Ring(
                    new ClusterConfig(
                            "test",
                            IntStream.range(0, 5).mapToObj(SimClusterSpec::member).toList(),
                            16,
                            3,
                            1,
                            2));

    /** The entries of one node with its tree, without a store. */
    private static final class Side1 {
        final MerkleTree tree;
        final Map<Long, MerkleLeafEntry> entries = new TreeMap<>(Long::compareUnsigned);

        Side1(NodeId self) {
            tree = new MerkleTree(self, RING);
        }

        void put(MerkleLeafEntry entry) {
            MerkleLeafEntry before = entries.put(entry.token(), entry);
            tree.changed(
                    MerkleTree.leafOf(entry.token()),
                    before == null ? 0 : before.hash(),
                    entry.hash());
        }

        List<MerkleLeafEntry> leaf(int leaf) {
            return entries.values().stream()
                    .filter(e -> MerkleTree.leafOf(e.token()) == leaf)
                    .toList();
        }
    }

    private final Side1 own = new Side1(N1);
    private final Side1 peer = new Side1(N2);
    private final TreeSet<Integer> equal = new TreeSet<>();
    private int hashesAsked;

    /** Tokens that the peer has newer, and those that it lacks. */
    private record Found(TreeSet<Long> newer, TreeSet<Long> missing) {

        Found() {
            this(new TreeSet<>(), new TreeSet<>());
        }
    }

    private Found descend(BitSet wanted) {
        MerkleWalk walk = new MerkleWalk(own.tree, N2, own::leaf, wanted);
        Found found = new Found();
        for (Request request = walk.next(); request != null; request = walk.next()) {
            Reply reply = answer(request);
            Differences differences = walk.onReply(reply);
            if (reply instanceof Reply.Hashes) {
                differences.partitions.stream().forEach(equal::add);
            }
            differences.newer.forEach(entry -> found.newer.add(entry.token()));
            found.missing.addAll(differences.missing);
        }
        return found;
    }

    private Reply answer(Request request) {
        if (request instanceof Request.TreeHashes hashes) {
            hashesAsked += hashes.indexes().size();
            return new Reply.Hashes(
                    hashes.indexes().stream()
                            .map(i -> peer.tree.hash(hashes.level(), i, N1))
                            .toList());
        }
        List<Reply.LeafEntry> entries = new ArrayList<>();
        for (int leaf : ((Request.LeafList) request).leaves()) {
            peer.leaf(leaf)
                    .forEach(e ->
                            entries.add(new Reply.LeafEntry(e.token(), e.timestamp(), e.hash())));
        }
        return new Reply.LeafEntries(entries);
    }

    private BitSet all() {
        return own.tree.shared(N2);
    }

    private Found bruteForce(TreeSet<Integer> differing) {
        TreeSet<Long> tokens = new TreeSet<>(own.entries.keySet());
        tokens.addAll(peer.entries.keySet());
        Found found = new Found();
        for (long token : tokens) {
            int partition = Ring.partitionOf(token);
            MerkleLeafEntry a = own.entries.get(token);
            MerkleLeafEntry b = peer.entries.get(token);
            boolean shared = RING.preferenceList(partition).owners().containsAll(List.of(N1, N2));
            if (!shared || (a != null && a.equals(b))) {
                continue;
            }
            differing.add(partition);
            if (b == null) {
                found.missing.add(token);
            } else if (a == null || a.timestamp() <= b.timestamp()) {
                found.newer.add(token);
            }
        }
        return found;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void findsWhatBruteForceFindsAndNothingElse(long seed) {
        SimRandom random = new SimRandom(seed);
        int keys = 1 + random.nextInt(400);
        int change = 1 + random.nextInt(20);
        for (int i = 0; i < keys; i++) {
            MerkleLeafEntry entry =
                    new MerkleLeafEntry(
                            random.nextLong(), 1 + random.nextInt(9), random.nextLong() | 1, false);
            int fate = random.nextInt(change);
            if (fate != 1) {
                own.put(entry);
            }
            if (fate == 2) {
                peer.put(
                        new MerkleLeafEntry(
                                entry.token(),
                                1 + random.nextInt(9),
                                random.nextLong() | 1,
                                false));
            } else if (fate != 3) {
                peer.put(entry);
            }
        }
        TreeSet<Integer> differing = new TreeSet<>();
        assertThat(descend(all())).isEqualTo(bruteForce(differing));
        TreeSet<Integer> shared = new TreeSet<>();
        own.tree.shared(N2).stream().forEach(shared::add);
        shared.removeAll(differing);
        assertThat(equal).isEqualTo(shared);
    }

    @Test
    void twoEqualTreesCostOneHash() {
        peer.put(new MerkleLeafEntry(42, 1, 7, false));
        own.put(new MerkleLeafEntry(42, 1, 7, false));
        assertThat(descend(all())).isEqualTo(new Found());
        assertThat(hashesAsked).isEqualTo(1);
    }

    @Test
    void onlyTheWantedPartitionsAreLookedAt() {
        int partition = own.tree.shared(N2).nextSetBit(1_000);
        int other = own.tree.shared(N2).nextSetBit(partition + 1);
        long token = (long) partition << (Long.SIZE - Ring.PARTITION_BITS);
        own.put(new MerkleLeafEntry(token, 1, 7, false));
        own.put(
                new MerkleLeafEntry(
                        (long) other << (Long.SIZE - Ring.PARTITION_BITS), 1, 7, false));
        BitSet wanted = new BitSet();
        wanted.set(partition);
        assertThat(descend(wanted).missing).containsExactly(token);
    }

    @Test
    void anAnswerThatDoesNotFitEndsTheWalk() {
        own.put(new MerkleLeafEntry(42, 1, 7, false));
        MerkleWalk descent = new MerkleWalk(own.tree, N2, own::leaf, all());
        descent.next();
        assertThat(descent.onReply(new Reply.Hashes(List.of(1L, 2L)))).isNull();
        assertThat(descent.onReply(new Reply.Refused(Reply.Reason.OVERLOADED, "busy"))).isNull();
        assertThat(descent.onReply(new Reply.Done())).isNull();
    }

    @Test
    void keysThatShareATokenAreNotTakenForEachOther() {
        long token = sharedToken();
        own.put(new MerkleLeafEntry(token, 1, 100, false));
        peer.put(new MerkleLeafEntry(token, 9, 200, false));
        assertThat(descend(all()).newer).containsExactly(token);
    }

    @Test
    void aPeerThatDoesNotAnswerForAPartitionSaysSo() {
        MerkleWalk walk = new MerkleWalk(own.tree, N2, own::leaf, all());
        own.put(new MerkleLeafEntry(sharedToken(), 1, 7, false));
        Request request = walk.next();
        while (request instanceof Request.TreeHashes) {
            walk.onReply(answer(request));
            request = walk.next();
        }
        Differences found = walk.onReply(marked(answer(request)));
        assertThat(found.partitions.cardinality()).isOne();
        assertThat(found.answeredFor.isEmpty()).isTrue();
        assertThat(found.intact.isEmpty()).isTrue();
    }

    private long sharedToken() {
        return (long) own.tree.shared(N2).nextSetBit(0) << (Long.SIZE - Ring.PARTITION_BITS);
    }

    private Reply marked(Reply reply) {
        return reply instanceof Reply.LeafEntries
                ? new Reply.LeafEntries(
                        List.of(MerkleWalk.mark(MerkleTree.leafOf(sharedToken()), false)))
                : reply;
    }
}
