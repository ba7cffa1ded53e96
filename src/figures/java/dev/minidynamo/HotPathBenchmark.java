package dev.minidynamo;

import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.BatchCodec;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.CellMerge;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Measures the steps of a request that need only the processor. Some have a baseline, which does
 * the same work in the plain way.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class HotPathBenchmark {

    private final Ring ring = new Ring(HotPathInput.config());
    private final TreeMap<Long, NodeId> tokens = new TreeMap<>(Long::compareUnsigned);
    private final MerkleTree tree = new MerkleTree(HotPathInput.N1, ring);
    private final RequestBatch batch = HotPathInput.batch();
    private final byte[] encoded = BatchCodec.encode(batch);
    private final Cell older = HotPathInput.cell(1);
    private final Cell newer = HotPathInput.cell(2);
    private int next;

    public HotPathBenchmark() {
        ring.vnodes().forEach(vnode -> tokens.put(vnode.token(), vnode.node()));
    }

    /** The replicas of a key, from its bytes. */
    @Benchmark
    public PreferenceList ringLookup() {
        return ring.preferenceList(older.version().timestamp() == 1 ? KEY : OTHER);
    }

    private static final Key KEY = HotPathInput.key(1);
    private static final Key OTHER = HotPathInput.key(2);

    /** Baseline of {@link #ringLookup}: three nodes by a walk over a sorted map of tokens. */
    @Benchmark
    public List<NodeId> ringLookupBySortedMap() {
        List<NodeId> found = new ArrayList<>(3);
        for (NodeId node : tokens.tailMap(KEY.token(), true).values()) {
            if (!found.contains(node)) {
                found.add(node);
            }
            if (found.size() == 3) {
                break;
            }
        }
        return found;
    }

    /** Encodes 32 writes of 100 bytes as one message. */
    @Benchmark
    public byte[] encodeBatch() {
        return BatchCodec.encode(batch);
    }

    /** Decodes the message of {@link #encodeBatch}. */
    @Benchmark
    public RequestBatch decodeBatch() throws MalformedMessageException {
        return BatchCodec.decodeRequests(encoded);
    }

    /** Baseline of the codec: copying the message's bytes. */
    @Benchmark
    public byte[] copyBatch() {
        return encoded.clone();
    }

    /** Updates the Merkle tree after one entry of a leaf has changed. */
    @Benchmark
    public MerkleTree updateMerkleTree() {
        next++;
        tree.changed(next & (MerkleTree.LEAVES - 1), next, next + 1L);
        return tree;
    }

    /** Merges two cells, of which the newer one wins. */
    @Benchmark
    public Cell merge() {
        return CellMerge.join(older, newer);
    }
}
