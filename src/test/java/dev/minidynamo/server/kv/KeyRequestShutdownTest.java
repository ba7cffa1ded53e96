package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ProblemException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/** Each request that a node has received gets a response, even if the node stops. */
@Tag("slow")
class KeyRequestShutdownTest {

    private static final Function<DecidingCause, ProblemException> REJECTION =
            cause -> ProblemException.retryLater(cause.toString());

    private static CompletableFuture<RawHttp.Answer> send(
            TestNode node, String method, String target, String body) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return RawHttp.send(
                                node.port(),
                                method,
                                target,
                                "",
                                body.getBytes(StandardCharsets.UTF_8));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread.ofPlatform()::start);
    }

    @Test
    void aRunningBatchGetsTheOutcomeOfEachLine() {
        try (TestNode node = TestNode.alone(TestNode.OPTIONS)) {
            AtomicInteger written = new AtomicInteger();
            node.replica.override =
                    _ -> {
                        written.incrementAndGet();
                        LockSupport.parkNanos(
                                5_000_000); // a slow disk, so that the batch takes seconds
                        return null;
                    };
            var batch =
                    send(node, "POST", "/kv", "{\"key\":\"a\",\"value\":\"x\"}\n".repeat(2_000));
            await().until(() -> written.get() > 1);

            node.endServing();

            assertThat(batch.join().status()).isEqualTo(503);
            JsonNode results = JsonMapper.shared().readTree(batch.join().body()).path("results");
            assertThat(results.valueStream().filter(line -> line.path("status").asInt() == 204))
                    .hasSize(written.get());
            assertThat(results.get(1_999).toString())
                    .contains("not attempted", "the node is stopping");
        }
    }

    @Test
    void aQueuedRequestIsRejectedAtOnce() {
        BulkRequestRunner runner = new BulkRequestRunner();
        CompletableFuture<BufferedResponse> slow = new CompletableFuture<>();
        List<CompletableFuture<BufferedResponse>> responses =
                Stream.generate(() -> runner.run(slow::join, REJECTION)).limit(20).toList();

        runner.stop();

        for (var response : List.of(responses.getLast(), runner.run(slow::join, REJECTION))) {
            assertThat(response.resultNow())
                    .usingRecursiveComparison()
                    .isEqualTo(REJECTION.apply(DecidingCause.Plain.STOPPING).toResponse());
        }
        slow.complete(new BufferedResponse(200));
    }

    @Test
    void aFullQueueIsNotMistakenForAStop() {
        BulkRequestRunner runner = new BulkRequestRunner();
        CompletableFuture<BufferedResponse> slow = new CompletableFuture<>();

        BufferedResponse refused =
                Stream.generate(() -> runner.run(slow::join, REJECTION))
                        .limit(300)
                        .toList()
                        .getLast()
                        .resultNow();

        assertThat(refused)
                .usingRecursiveComparison()
                .isEqualTo(
                        REJECTION
                                .apply(
                                        new DecidingCause.AtLimit(
                                                DecidingCause.AtLimit.Limit.QUEUE_LENGTH, 256))
                                .toResponse());
        slow.complete(new BufferedResponse(200));
        runner.stop();
    }

    /** Spring would log the exception with its stack trace. */
    @Test
    void aSlowEventLoopDoesNotFailTheShutdown() {
        SmartLifecycle step =
                new KeyRequestShutdown()
                        .unfinishedRequestsEnd(mock(KeyService.class), mock(Scheduler.class));

        assertThatCode(step::stop).doesNotThrowAnyException();
    }

    @Test
    void aRequestThatOutlastsTheShutdownGetsATrueOutcome() {
        try (TestNode node = TestNode.alone(TestNode.OPTIONS)) {
            node.replica.silent = true;
            var write = send(node, "PUT", "/kv/a?timeout=60000", "x");
            var batch = send(node, "POST", "/kv?timeout=60000", "{\"key\":\"b\",\"value\":\"x\"}");
            var read = send(node, "GET", "/kv/c?timeout=60000", "");
            await().until(() -> node.replica.unanswered.get() >= 3);

            node.endServing();

            assertThat(write.join().text())
                    .contains("has stopped", "\"outcome\":\"indeterminate\"");
            assertThat(batch.join().text())
                    .contains("has stopped", "\"outcome\":\"indeterminate\"");
            assertThat(read.join().text()).contains("has stopped", "\"outcome\":\"unavailable\"");
        }
    }
}
