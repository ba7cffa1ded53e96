package dev.minidynamo.core.antientropy;

import dev.minidynamo.core.hints.HintPorts;
import dev.minidynamo.core.membership.FailureDetector;
import dev.minidynamo.core.ring.Ring;
import dev.minidynamo.model.Cell;
import dev.minidynamo.model.Key;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.SiblingLimits;
import dev.minidynamo.model.Version;
import dev.minidynamo.model.ports.NodePorts;
import dev.minidynamo.model.ports.Worker;
import dev.minidynamo.model.protocol.DataMark;
import dev.minidynamo.model.protocol.Reply;
import dev.minidynamo.model.protocol.Reply.KeyCell;
import dev.minidynamo.model.protocol.Request;
import dev.minidynamo.model.protocol.Transport;
import dev.minidynamo.model.protocol.Transport.Priority;
import dev.minidynamo.storage.store.CellLog;
import dev.minidynamo.storage.store.EntryPage;
import dev.minidynamo.storage.store.StoredMeta;
import dev.minidynamo.storage.store.WalStore;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Gives background work access to the store of this node and to the other nodes. */
public record OwnNode(
        NodeId self,
        Ring ring,
        WalStore store,
        NodePorts ports,
        Transport transport,
        FailureDetector failureDetector,
        AntiEntropyOptions options,
        SiblingLimits siblingLimits)
        implements HintPorts {

    @Override
    public CellLog.Ports logPorts() {
        return store.portsFor(ports.hintWorker());
    }

    @Override
    public boolean isMember(NodeId node) {
        return ring.nodes().contains(node);
    }

    @Override
    public boolean isOwner(Key key) {
        return ring.preferenceList(key).isPrimary(self);
    }

    @Override
    public boolean holds(Key key) {
        return store.version(key) != null;
    }

    @Override
    public boolean mayAnswer() {
        return failureDetector.mayAnswer(self);
    }

    @Override
    public boolean mayBeReaped(Version version) {
        return !mayAnswer() && version.wallMillis() < reapedBeforeMillis();
    }

    /** Returns the time before which a tombstone may have been removed. */
    long reapedBeforeMillis() {
        return failureDetector.clusterMillis() - options.graceMillis();
    }

    @Override
    public void take(Key key, Cell cell, Consumer<Boolean> taken) {
        store.apply(key, cell, reply -> store.whenSynced(() -> taken.accept(reply.isStored())));
    }

    /** Returns the identity of the data directory, and how many records were ever synced. */
    DataMark dataMark() {
        return new DataMark(store.incarnation(), store.durableRecords());
    }

    public long monotonicMillis() {
        return clock().monotonicNanos() / 1_000_000;
    }

    List<NodeId> owners(int partition) {
        return ring.preferenceList(partition).primaries();
    }

    List<NodeId> owners(Key key) {
        return ring.preferenceList(key).primaries();
    }

    /** Returns all nodes of the ring except this one. */
    public List<NodeId> peers() {
        return ring.nodes().stream().filter(node -> !node.equals(self)).toList();
    }

    void send(NodeId to, Request request, Consumer<Reply> onReply) {
        transport.send(to, request, Priority.ANTI_ENTROPY, options.requestTimeoutMillis(), onReply);
    }

    /** Sends a request to several nodes; {@code done} gets all replies, sorted by node. */
    void askAll(
            Collection<NodeId> nodes,
            Function<NodeId, Request> request,
            Consumer<Map<NodeId, Reply>> done) {
        transport.sendAll(
                nodes, request, Priority.ANTI_ENTROPY, options.requestTimeoutMillis(), done);
    }

    /** Goes through the pages of an index one after the other, each in a task of its own. */
    void eachPage(
            int leaf,
            IntFunction<EntryPage> pages,
            BiConsumer<List<StoredMeta>, Runnable> each,
            Runnable done) {
        if (leaf == EntryPage.END) {
            done.run();
        } else {
            EntryPage page = pages.apply(leaf);
            Runnable next = () -> eachPage(page.nextLeaf(), pages, each, done);
            each.accept(page.entries(), () -> scheduler().execute(next));
        }
    }

    /** Writes one of the node's small files, for which a full disk gives up its reserve (P9). */
    public <T> void writeFile(
            Worker.Job<T> job, Consumer<T> written, Consumer<IOException> failed) {
        // The other workers may be busy with a snapshot.
        logPorts().space().writeUrgently(ports.logWorker(), job, written, failed);
    }

    /** Returns a request that writes a copy to an owner. */
    static Request write(KeyCell copy) {
        return new Request.Write(copy.key(), copy.cell(), Request.Cause.ANTI_ENTROPY, null);
    }
}
