package dev.minidynamo.server.replication;

import dev.minidynamo.server.http.BufferedResponse;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.server.http.RawRequest;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.BatchCodec;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.BatchHeaderExchange;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.RequestHandler;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * {@code /internal/batch}: receives batches of requests from other nodes, on the event loop. A
 * batch is answered when all of its requests are answered, or at the latest when the longest of
 * their timeouts has passed.
 */
@RestController
public record ReplicationController(
        Scheduler loop,
        Clock clock,
        BatchHeaderExchange identity,
        RequestHandler handler,
        LinkFaults faults,
        BatchAdmissionCheck admission) {

    /** The maximum size of the answer to a batch. */
    private static final int MAX_BYTES = 64 << 20;

    private static final int MAX_WAIT_MILLIS = 60_000;

    /**
     * The additional delay of the answer to a batch that an injected fault loses. The answer is
     * sent this long after the last request of the batch has timed out. An earlier answer would
     * show the sender that this node is up.
     */
    private static final int UNHEARD_MILLIS = 1_000;

    private static final BatchAnswer LOST =
            new BatchAnswer.Refusal(Reason.OVERLOADED, "dropped by an injected fault");
    private static final Reply BUG =
            new Reply.Refused(
                    Reason.DEADLINE_PASSED, "failed because of a bug; see the node's log");
    private static final Reply OVERDUE =
            new Reply.Refused(Reason.DEADLINE_PASSED, "not finished before the request's timeout");

    @PostMapping("/internal/batch")
    CompletableFuture<BufferedResponse> batch(RawRequest request) {

        CompletableFuture<BufferedResponse> answer = new CompletableFuture<>();
        loop.execute(() -> attempt(request, answer::complete));
        return answer;
    }

    private void attempt(RawRequest request, Consumer<BufferedResponse> send) {
        if (!loop.attempt(() -> answer(request, send))) {
            send.accept(ProblemException.bug().answer());
        }
    }

    /**
     * Answers 200 with the encoded replies, even if requests fail, or 400 if the body is not a
     * valid batch.
     */
    private void answer(RawRequest request, Consumer<BufferedResponse> answer) {
        String process =
                Objects.requireNonNullElse(request.headers().get(HttpTransport.PROCESS), "");
        Horizon horizon = HorizonHeader.parse(request.headers().get(HorizonHeader.NAME));
        Collector collector;
        try {
            RequestBatch batch = BatchCodec.decodeRequests(request.body());
            collector =
                    new Collector(
                            new RequestBatch(batch.header().withHorizon(horizon), batch.items()),
                            process,
                            answer);
        } catch (MalformedMessageException e) {
            answer.accept(ProblemException.badRequest(String.valueOf(e.getMessage())).answer());
            return;
        }
        LinkFaults.Rule rule = faults.rule(collector.batch.header().sender());
        if (rule == null) {
            collector.handle();
        } else if (rule.loses(ThreadLocalRandom.current().nextInt(100))) {
            later(collector.longestMillis() + UNHEARD_MILLIS, () -> collector.finish(LOST));
        } else {
            later(rule.delayMillis(), collector::handle);
        }
    }

    private Scheduler.Timer later(int millis, Runnable task) {
        return loop.after(Math.min(millis, MAX_WAIT_MILLIS), task);
    }

    /** Collects the replies to one batch. */
    private final class Collector {

        private final RequestBatch batch;
        private final String process;
        private final Consumer<BufferedResponse> answer;
        private final long arrivedNanos = clock.monotonicNanos();
        private final List<Reply> replies;

        /**
         * The number of missing replies. Until {@link #handle()} ends, it is higher by one, so that
         * the batch is not answered before all its requests have been handled.
         */
        private int missing;

        private Scheduler.Timer guard = () -> {};

        Collector(RequestBatch batch, String process, Consumer<BufferedResponse> answer) {
            this.batch = batch;
            this.process = process;
            this.answer = answer;
            this.missing = batch.items().size() + 1;
            this.replies = new ArrayList<>(Collections.nCopies(missing - 1, OVERDUE));
        }

        int longestMillis() {
            int longest = 0;
            for (RequestBatch.Item item : batch.items()) {
                longest = Math.max(longest, item.timeoutMillis());
            }
            return longest;
        }

        void handle() {
            BatchAnswer.Refusal refusal = admission.refusal(batch);
            if (refusal != null) {
                finish(refusal);
                return;
            }
            identity.observe(batch.header(), process);
            long waitedMillis = (clock.monotonicNanos() - arrivedNanos) / 1_000_000;
            for (int i = 0; i < replies.size(); i++) {
                RequestBatch.Item item = batch.items().get(i);
                if (waitedMillis > item.timeoutMillis()) {
                    countDown();
                } else {
                    handle(i, item.request());
                }
            }
            if (missing > 1) {
                guard = later(longestMillis(), this::complete);
            }
            countDown();
        }

        private void handle(int index, Request request) {
            NodeId sender = batch.header().sender();
            if (!loop.attempt(
                    () -> handler.handle(sender, request, reply -> replied(index, reply)))) {
                replied(index, BUG);
            }
        }

        private void replied(int index, Reply reply) {
            if (missing > 0 && replies.get(index).equals(OVERDUE)) {
                replies.set(index, reply);
                countDown();
            }
        }

        private void countDown() {
            if (--missing == 0) {
                complete();
            }
        }

        private void complete() {
            missing = 0;
            guard.cancel();
            finish(new BatchAnswer.Replies(identity.header(), replies));
        }

        void finish(BatchAnswer whole) {
            byte[] body = BatchCodec.encode(whole, MAX_BYTES);
            BufferedResponse response =
                    new BufferedResponse(200).body("application/octet-stream", body);
            if (whole instanceof BatchAnswer.Replies(BatchHeader header, var _)
                    && header.horizon() != null) {
                response.header(HorizonHeader.NAME, HorizonHeader.format(header.horizon()));
            }
            answer.accept(response);
        }
    }
}
