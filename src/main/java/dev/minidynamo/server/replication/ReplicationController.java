package dev.minidynamo.server.replication;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;
import dev.minidynamo.store.protocol.BatchAnswer;
import dev.minidynamo.store.protocol.BatchCodec;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.BatchHeaderExchange;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * {@code /internal/batch}: receives batches of requests from other nodes, on the event loop. A
 * batch is answered when all of its requests are answered, or at the latest when the longest of
 * their timeouts has passed.
 */
@RestController
public final class ReplicationController {

    /** The maximum size of the answer to a batch. */
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    /**
     * The longest time for which a batch waits for its replies. It equals the longest timeout that
     * a client may choose.
     */
    private static final int MAX_WAIT_MILLIS = 60_000;

    /**
     * The additional delay of the answer to a batch that an injected fault loses. The answer is
     * sent this long after the last request of the batch has timed out. An earlier answer would
     * show the sender that this node is up.
     */
    private static final int LOST_BATCH_DELAY_MILLIS = 1_000;

    private static final BatchAnswer LOST =
            new BatchAnswer.Refusal(Reason.OVERLOADED, "dropped by an injected fault");
    private static final Reply BUG =
            new Reply.Refused(
                    Reason.DEADLINE_PASSED, "failed because of a bug; see the node's log");
    private static final Reply OVERDUE =
            new Reply.Refused(Reason.DEADLINE_PASSED, "not finished before the request's timeout");

    private final Scheduler loop;
    private final Clock clock;
    private final BatchHeaderExchange headerExchange;
    private final RequestHandler requestHandler;
    private final LinkFaults linkFaults;
    private final BatchAdmissionCheck admissionCheck;

    ReplicationController(
            Scheduler loop,
            Clock clock,
            BatchHeaderExchange headerExchange,
            RequestHandler requestHandler,
            LinkFaults linkFaults,
            BatchAdmissionCheck admissionCheck) {
        this.loop = loop;
        this.clock = clock;
        this.headerExchange = headerExchange;
        this.requestHandler = requestHandler;
        this.linkFaults = linkFaults;
        this.admissionCheck = admissionCheck;
    }

    @PostMapping("/internal/batch")
    CompletableFuture<BufferedResponse> batch(RawRequest request) {

        CompletableFuture<BufferedResponse> answer = new CompletableFuture<>();
        loop.execute(() -> attempt(request, answer::complete));
        return answer;
    }

    private void attempt(RawRequest request, Consumer<BufferedResponse> respond) {
        if (!loop.attempt(() -> receive(request, respond))) {
            respond.accept(ProblemException.bug().toResponse());
        }
    }

    /**
     * Answers 200 with the encoded replies, even if requests fail, or 400 if the body is not a
     * valid batch.
     */
    private void receive(RawRequest request, Consumer<BufferedResponse> respond) {
        String process =
                Objects.requireNonNullElse(request.headers().get(HttpTransport.PROCESS_HEADER), "");
        ReplyCollector collector;
        try {
            RequestBatch batch = BatchCodec.decodeRequests(request.body());
            collector =
                    new ReplyCollector(
                            new RequestBatch(
                                    BatchHttpHeaders.read(batch.header(), request.headers()),
                                    batch.items()),
                            process,
                            respond);
        } catch (MalformedMessageException e) {
            respond.accept(
                    ProblemException.badRequest(String.valueOf(e.getMessage())).toResponse());
            return;
        }
        LinkFaults.Rule rule = linkFaults.rule(collector.batch.header().sender());
        if (rule == null) {
            collector.handle();
        } else if (rule.loses(ThreadLocalRandom.current().nextInt(100))) {
            schedule(
                    collector.longestTimeoutMillis() + LOST_BATCH_DELAY_MILLIS,
                    () -> collector.finish(LOST));
        } else {
            schedule(rule.delayMillis(), collector::handle);
        }
    }

    private Scheduler.Timer schedule(int millis, Runnable task) {
        return loop.after(Math.min(millis, MAX_WAIT_MILLIS), task);
    }

    /** Collects the replies to one batch. */
    private final class ReplyCollector {

        private final RequestBatch batch;
        private final String process;
        private final Consumer<BufferedResponse> respond;
        private final long arrivedNanos = clock.monotonicNanos();
        private final List<Reply> replies;

        /**
         * The number of missing replies. Until {@link #handle()} ends, it is higher by one, so that
         * the batch is not answered before all its requests have been handled.
         */
        private int missing;

        private Scheduler.Timer timeout = () -> {};

        ReplyCollector(RequestBatch batch, String process, Consumer<BufferedResponse> respond) {
            this.batch = batch;
            this.process = process;
            this.respond = respond;
            this.missing = batch.items().size() + 1;
            this.replies = new ArrayList<>(Collections.nCopies(missing - 1, OVERDUE));
        }

        int longestTimeoutMillis() {
            int longest = 0;
            for (RequestBatch.Item item : batch.items()) {
                longest = Math.max(longest, item.timeoutMillis());
            }
            return longest;
        }

        void handle() {
            BatchAnswer.Refusal refusal = admissionCheck.refusal(batch);
            if (refusal != null) {
                finish(refusal);
                return;
            }
            RequestHandler handler = headerExchange.admit(batch, process, requestHandler);
            long waitedMillis =
                    TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - arrivedNanos);
            for (int i = 0; i < replies.size(); i++) {
                RequestBatch.Item item = batch.items().get(i);
                if (waitedMillis > item.timeoutMillis()) {
                    countDown();
                } else {
                    handle(handler, i, item.request());
                }
            }
            if (missing > 1) {
                timeout = schedule(longestTimeoutMillis(), this::complete);
            }
            countDown();
        }

        private void handle(RequestHandler handler, int index, Request request) {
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
            timeout.cancel();
            finish(new BatchAnswer.Replies(headerExchange.header(), replies));
        }

        void finish(BatchAnswer answer) {
            byte[] body = BatchCodec.encode(answer, MAX_RESPONSE_BYTES);
            BufferedResponse response =
                    new BufferedResponse(200).body("application/octet-stream", body);
            if (answer instanceof BatchAnswer.Replies(BatchHeader header, var _)) {
                BatchHttpHeaders.write(header, response::header);
            }
            respond.accept(response);
        }
    }
}
