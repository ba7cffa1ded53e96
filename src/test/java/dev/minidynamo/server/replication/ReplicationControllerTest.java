package dev.minidynamo.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.BatchCodec;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.Transport.Priority;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Two nodes with real web servers: what one posts, the other answers. */
class ReplicationControllerTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private static TestNode first;
    private static TestNode second;

    @BeforeAll
    static void start() {
        ClusterConfig config = TestNode.cluster(2);
        first = new TestNode(config, N1, TestNode.OPTIONS);
        second = new TestNode(config, N2, TestNode.OPTIONS);
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
        assertThat(first.bugs).isEmpty();
        assertThat(second.bugs).isEmpty();
    }

    @AfterEach
    void heal() {
        second.replica.silent = false;
        second.replica.buggy = false;
        second.restrictedHandler = null;
        second.faults.heal();
    }

    private BatchAnswer post(BatchHeader header, int timeoutMillis, Request... requests)
            throws IOException, MalformedMessageException {
        List<RequestBatch.Item> items = new ArrayList<>();
        for (Request request : requests) {
            items.add(new RequestBatch.Item(timeoutMillis, Priority.CLIENT, request));
        }
        byte[] body = BatchCodec.encode(new RequestBatch(header, items));
        StringBuilder lines = new StringBuilder();
        BatchHttpHeaders.write(header, (name, value) -> lines.append(name + ": " + value + "\r\n"));
        RawHttp.Answer answer =
                RawHttp.send(second.port(), "POST", "/internal/batch", lines.toString(), body);
        assertThat(answer.status()).isEqualTo(200);
        return BatchCodec.decodeAnswer(answer.body());
    }

    private static BatchHeader header(NodeId sender, long fingerprint, long wallMillis) {
        return new BatchHeader(sender, fingerprint, 0, wallMillis, RecordCountWatermark.NONE);
    }

    private static BatchHeader good() {
        return header(N1, first.ring.fingerprint(), System.currentTimeMillis());
    }

    @Test
    void aWriteThroughOneNodeIsReadThroughTheOther() throws IOException {
        byte[] value = "world".getBytes(StandardCharsets.UTF_8);
        assertThat(RawHttp.send(first.port(), "PUT", "/kv/hello", "", value).status())
                .isEqualTo(204);

        RawHttp.Answer answer = RawHttp.send(second.port(), "GET", "/kv/hello", "", new byte[0]);

        assertThat(answer.text()).isEqualTo("world");
        assertThat(answer.header("Dynamo-Replicas")).isEqualTo("n1=newest n2=newest");
        await().until(() -> second.replica.cells.containsKey(Key.utf8("hello")));
    }

    @Test
    void aWriteOfAProcessThatTheNodeRestrictsIsNotStored() throws IOException {
        second.restrictedHandler =
                (_, _, onReply) ->
                        onReply.accept(new Reply.Refused(Reason.NOT_SYNCHRONISED, "replaced"));

        RawHttp.Answer answer = RawHttp.send(first.port(), "PUT", "/kv/old?w=2", "", new byte[1]);

        assertThat(answer.status()).isGreaterThanOrEqualTo(500);
        assertThat(second.replica.cells).doesNotContainKey(Key.utf8("old"));
    }

    @Test
    void repliesComeInTheOrderOfTheRequests() throws Exception {
        Request[] pings =
                IntStream.range(0, 100).mapToObj(i -> new Request.Ping(i)).toArray(Request[]::new);
        BatchAnswer answer = post(good(), 1_000, pings);
        assertThat(answer).isInstanceOf(BatchAnswer.Replies.class);
        assertThat(((BatchAnswer.Replies) answer).replies()).hasSize(100);
    }

    @Test
    void aMessageThatFailsByABugEndsNothing() throws Exception {
        second.replica.buggy = true;
        BatchAnswer failed = post(good(), 10_000, new Request.Ping(1), new Request.Ping(2));
        assertThat(((BatchAnswer.Replies) failed).replies())
                .hasSize(2)
                .allSatisfy(reply -> assertThat(reply).isInstanceOf(Reply.Refused.class));
        second.replica.buggy = false;
        BatchAnswer answer = post(good(), 10_000, new Request.Ping(3));
        assertThat(((BatchAnswer.Replies) answer).replies().getFirst())
                .isInstanceOf(Reply.Pong.class);
    }

    @Test
    void anEmptyBatchIsAnswered() throws Exception {
        assertThat(post(good(), 1_000)).isInstanceOf(BatchAnswer.Replies.class);
    }

    @Test
    void anotherRingIsRefusedWithItsDescription() throws Exception {
        BatchAnswer answer =
                post(header(N1, 1, System.currentTimeMillis()), 1_000, new Request.Ping(1));
        assertThat(answer)
                .isEqualTo(new BatchAnswer.Refusal(Reason.RING_MISMATCH, second.ring.describe()));
    }

    @Test
    void aStrangerIsRefused() throws Exception {
        BatchHeader stranger =
                header(new NodeId("n9"), first.ring.fingerprint(), System.currentTimeMillis());
        assertThat(post(stranger, 1_000, new Request.Ping(1)))
                .isInstanceOfSatisfying(
                        BatchAnswer.Refusal.class,
                        refusal -> assertThat(refusal.detail()).contains("n9"));
    }

    @Test
    @DisplayName("A message that was under way for more than a minute is refused (P7)")
    void anOldMessageIsRefused() throws Exception {
        BatchHeader old = header(N1, first.ring.fingerprint(), System.currentTimeMillis() - 61_000);
        assertThat(post(old, 1_000, new Request.Inspect(Key.utf8("cat"))))
                .isInstanceOfSatisfying(
                        BatchAnswer.Refusal.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(Reason.STALE_MESSAGE));
    }

    @Test
    void aRequestThatMissesItsDeadlineIsReportedAsOverdue() throws Exception {
        second.replica.silent = true;
        BatchAnswer answer = post(good(), 100, new Request.Ping(1), new Request.Ping(2));
        assertThat(((BatchAnswer.Replies) answer).replies())
                .hasSize(2)
                .allSatisfy(reply ->
                        assertThat(reply)
                                .isInstanceOfSatisfying(
                                        Reply.Refused.class,
                                        refused ->
                                                assertThat(refused.reason())
                                                        .isEqualTo(Reason.DEADLINE_PASSED)));
    }

    @Test
    @DisplayName("A cut link is cut in both directions (P12)")
    void aCutLinkLosesWhatArrives() {
        second.faults.put(N1, true, 0, 0, 60);
        byte[] value = "v".getBytes(StandardCharsets.UTF_8);
        // On a busy machine, even the node's own copy may miss the timeout.
        await().until(() -> {
            RawHttp.Answer answer =
                    RawHttp.send(first.port(), "PUT", "/kv/cut?timeout=200", "", value);
            assertThat(answer.status()).isEqualTo(503);
            return answer.text().contains("\"acknowledged\":1");
        });
    }

    @Test
    @DisplayName("A link that is cut at one end is silent at the other (P12)")
    @Tag("slow")
    void aLinkThatIsCutAtOneEndIsSilentAtTheOther() {
        second.faults.put(N1, true, 0, 0, 60);
        List<Reply> replies = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 5; i++) {
            first.loop.execute(() ->
                    first.transport.send(
                            N2, new Request.Ping(1), Priority.CLIENT, 100, replies::add));
            int sent = i + 1;
            await().until(() -> replies.size() == sent);
        }
        assertThat(replies).allMatch(reply -> reply instanceof Reply.Failed);
    }

    @ParameterizedTest
    @CsvSource({"HIGH, LOW", "LOW, HIGH"})
    void theUseOfSpaceTravelsInBothDirections(DeadEntryCost ofSender, DeadEntryCost ofReceiver) {
        first.deadEntryCost = ofSender;
        second.deadEntryCost = ofReceiver;
        first.full = ofSender == DeadEntryCost.HIGH;
        second.full = ofReceiver == DeadEntryCost.HIGH;
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        first.loop.execute(() ->
                first.transport.send(
                        N2, new Request.Ping(1), Priority.CLIENT, 20_000, reply::complete));
        reply.join();

        assertThat(second.peerDeadEntryCost).isEqualTo(ofSender);
        assertThat(first.peerDeadEntryCost).isEqualTo(ofReceiver);
        assertThat(second.peerFull).isEqualTo(first.full);
        assertThat(first.peerFull).isEqualTo(second.full);
    }

    @Test
    void aBatchThatNamesNoClusterIsNotCarriedOut() throws IOException {
        Key key = Key.utf8("no cluster");
        Request write =
                new Request.Write(
                        key, new Cell.Tombstone(new Version(1, N1, 1)), Request.Cause.CLIENT, null);
        byte[] body =
                BatchCodec.encode(
                        new RequestBatch(
                                good(),
                                List.of(new RequestBatch.Item(20_000, Priority.CLIENT, write))));

        RawHttp.Answer answer =
                RawHttp.send(
                        second.port(), "POST", "/internal/batch", "Dynamo-Horizon: 0/0\r\n", body);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(second.replica.cells).doesNotContainKey(key);
    }
}
