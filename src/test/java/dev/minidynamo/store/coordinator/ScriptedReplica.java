package dev.minidynamo.store.coordinator;

import static dev.minidynamo.store.coordinator.CoordinatorFixture.FAILED;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.found;
import static dev.minidynamo.store.coordinator.CoordinatorFixture.version;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;

/**
 * A node whose replies a test chooses. A reply fails the test if the coordinator has not sent the
 * node such a request. The methods that reply to a write return the version of that write.
 */
final class ScriptedReplica {

    private final CoordinatorFixture cluster;
    private final NodeId id;

    ScriptedReplica(CoordinatorFixture cluster, NodeId id) {
        this.cluster = cluster;
        this.id = id;
    }

    void goesDown() {
        cluster.down(cluster.placeOf(id));
    }

    void findsNothing() {
        replyToRead(new Reply.Missing());
    }

    void findsValue(long writtenAtMillis) {
        replyToRead(found(writtenAtMillis));
    }

    void findsValue(long writtenAtMillis, int bytes) {
        replyToRead(found(writtenAtMillis, bytes));
    }

    void findsTombstone(long deletedAtMillis) {
        replyToRead(new Reply.Found(new Cell.Tombstone(version(deletedAtMillis))));
    }

    void refusesRead(Reply.Reason reason) {
        replyToRead(new Reply.Refused(reason, ""));
    }

    void timesOutOnRead() {
        replyToRead(FAILED);
    }

    Version acknowledgesWrite() {
        return replyToWrite(new Reply.Written());
    }

    Version keepsNewerVersion(long writtenAtMillis) {
        return replyToWrite(new Reply.Superseded(version(writtenAtMillis)));
    }

    Version refusesWrite(Reply.Reason reason) {
        return replyToWrite(new Reply.Refused(reason, ""));
    }

    Version timesOutOnWrite() {
        return replyToWrite(FAILED);
    }

    private void replyToRead(Reply reply) {
        cluster.tells(cluster.placeOf(id), reply);
    }

    private Version replyToWrite(Reply reply) {
        return cluster.stores(cluster.placeOf(id), reply).cell().version();
    }
}
