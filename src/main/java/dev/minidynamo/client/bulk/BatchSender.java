package dev.minidynamo.client.bulk;

import dev.minidynamo.api.BatchResponse;
import dev.minidynamo.api.JsonLineWriter;
import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.client.AnswerReader;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Carries out many requests by {@code POST /kv}. It splits them into batches, and repeats the lines
 * that have failed while the cluster is unavailable. For an older release, and for a value that is
 * too large for a batch, it sends single requests. One thread at a time may send.
 */
final class BatchSender {

    /** Takes a node a tenth of a second, so that little is repeated after a failure. */
    static final int LINES_PER_BATCH = 2_000;

    /** With this size, lines stay within the limit of a batch however they are escaped. */
    static final int BYTES_PER_BATCH = KeyLimits.MAX_BATCH_BYTES / 8;

    /** A line that is larger than a batch is sent alone, as a single request. */
    private static final int MAX_LINE_BYTES = BYTES_PER_BATCH;

    private final KeyClient client;
    private final KeyQuery query;

    /** The prefixes of carts; null if the cluster has not said which they are. */
    private @Nullable List<byte[]> cartPrefixes;

    private volatile Support support = Support.UNKNOWN;

    private enum Support {
        UNKNOWN,
        BATCHES,
        SINGLE_REQUESTS
    }

    BatchSender(KeyClient client, KeyQuery query) {
        this.client = client;
        this.query = query;
    }

    /** Whether a write has to read the key first, to replace the values of a cart. */
    boolean mayBeCart(byte[] key) {
        askForSupport();
        return cartPrefixes == null || cartPrefixes.stream().anyMatch(Key.of(key)::startsWith);
    }

    private void askForSupport() {
        if (support == Support.UNKNOWN) {
            List<String> prefixes = client.cartPrefixes();
            cartPrefixes =
                    prefixes == null
                            ? null
                            : prefixes.stream()
                                    .map(prefix -> prefix.getBytes(StandardCharsets.UTF_8))
                                    .toList();
            support = prefixes == null ? Support.SINGLE_REQUESTS : Support.BATCHES;
        }
    }

    /**
     * Sends requests, of which those for one key take effect in their order, and returns their
     * results without values. If a request fails for good, the first result that is no success has
     * the reason. Of the later requests, some may have been carried out.
     */
    List<LineResult> send(List<KeyLine> requests) {
        askForSupport();
        Sending sending = new Sending(requests);
        int from = 0;
        while (from < requests.size() && sending.succeeds(from, endOfBatch(requests, from))) {
            from = endOfBatch(requests, from);
        }
        return List.of(sending.results);
    }

    private static int endOfBatch(List<KeyLine> requests, int from) {
        int end = from + 1;
        long bytes = requests.get(from).bytes();
        while (end < requests.size() && end - from < LINES_PER_BATCH) {
            bytes += requests.get(end).bytes();
            if (bytes > BYTES_PER_BATCH) {
                break;
            }
            end++;
        }
        return end;
    }

    /** The requests of one call, and their results so far. */
    private final class Sending {

        private final List<KeyLine> requests;
        private final LineResult[] results;

        /** The first request that must not be repeated; the number of requests if there is none. */
        private int firstFinalFailure;

        Sending(List<KeyLine> requests) {
            this.requests = requests;
            this.results = new LineResult[requests.size()];
            this.firstFinalFailure = requests.size();
            Arrays.fill(results, LineResult.NOT_ATTEMPTED);
        }

        /** Sends one batch, and repeats its lines for as long as that is worthwhile. */
        boolean succeeds(int from, int to) {
            int failedAttempts = 0;
            List<Integer> open = open(from, to);
            while (!open.isEmpty()) {
                int finalFailure = firstFinalFailure;
                if (support == Support.SINGLE_REQUESTS
                        || requests.get(from).bytes() > MAX_LINE_BYTES) {
                    sendSingly(open);
                } else {
                    post(open);
                }
                List<Integer> left = open(from, to);
                boolean advanced = left.size() < open.size() || firstFinalFailure < finalFailure;
                failedAttempts = advanced ? 0 : failedAttempts + 1;
                if (!advanced
                        && support == Support.BATCHES
                        && !client.awaitNextAttempt(failedAttempts)) {
                    return false;
                }
                open = left;
            }
            return firstFinalFailure >= to;
        }

        private List<Integer> open(int from, int to) {
            return IntStream.range(from, Math.min(to, firstFinalFailure))
                    .filter(index -> !results[index].succeeded())
                    .boxed()
                    .toList();
        }

        /** A repetition replaces what a failed write of a cart may have stored. */
        private KeyLine request(int index) {
            String context = results[index].context();
            return context.isEmpty() ? requests.get(index) : requests.get(index).replacing(context);
        }

        private void record(int index, LineResult result, boolean isFinal) {
            results[index] = result.after(results[index]);
            if (isFinal && !result.succeeded()) {
                firstFinalFailure = Math.min(firstFinalFailure, index);
            }
        }

        // ---- batches

        private void post(List<Integer> open) {
            ServerAnswer answer;
            try {
                answer = client.post(encode(open), query);
            } catch (ClientException noAnswer) {
                open.forEach(index -> record(index, unknown(noAnswer), false));
                return;
            }
            BatchResponse response = AnswerReader.batch(answer.http().bytes());
            List<BatchResponse.Result> lines = response == null ? null : response.results();
            Integer invalidLine = response == null ? null : response.line();
            if (answer.status() == 405) {
                support = Support.SINGLE_REQUESTS;
            } else if (lines != null && lines.size() == open.size()) {
                for (int i = 0; i < lines.size(); i++) {
                    BatchResponse.Result line = lines.get(i);
                    record(open.get(i), resultOf(answer.server(), line), line.status() != 503);
                }
            } else if (invalidLine != null && invalidLine >= 1 && invalidLine <= open.size()) {
                // The single request gets the same refusal, without the line of the batch.
                int invalid = open.get(invalidLine - 1);
                if (invalidLine == 1) {
                    sendSingly(List.of(invalid));
                } else {
                    post(open.subList(0, invalidLine - 1));
                }
            } else {
                LineResult all =
                        answer.http().ok() ? unknown(answer.notANode()) : failureOf(answer);
                open.forEach(
                        index -> record(index, all, !KeyClient.isUnavailable(answer.status())));
            }
        }

        private byte[] encode(List<Integer> open) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            JsonLineWriter writer = JsonLineWriter.ofBatch(body);
            try {
                for (int index : open) {
                    writer.write(request(index));
                }
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return body.toByteArray();
        }

        // ---- single requests

        private record Single(int index, LineResult result) {}

        /** The client repeats each request itself, so each failure is final. */
        private void sendSingly(List<Integer> open) {
            try (OrderedExecutor<Single> singles =
                    new OrderedExecutor<>(single -> record(single.index, single.result, true))) {
                for (int index : open) {
                    KeyLine request = request(index);
                    Key key = Key.of(request.key());
                    // The size of a value that is read is not known.
                    long bytes =
                            request.action() == KeyLine.Action.GET
                                    ? BYTES_PER_BATCH
                                    : request.bytes();
                    singles.makeRoom(key, bytes);
                    if (index < firstFinalFailure) {
                        singles.submit(key, bytes, () -> new Single(index, sendOne(request)));
                    }
                }
                singles.finish();
            }
        }
    }

    private LineResult sendOne(KeyLine request) {
        boolean puts = request.action() == KeyLine.Action.PUT;
        ServerAnswer answer;
        try {
            answer = client.send(request, query);
        } catch (ClientException noAnswer) {
            return unknown(noAnswer);
        }
        if (answer.succeeded()) {
            RequestOutcome read =
                    answer.status() == 404 ? RequestOutcome.NOT_FOUND : RequestOutcome.FOUND;
            boolean reads = request.action() == KeyLine.Action.GET;
            return new LineResult(reads ? read : RequestOutcome.WRITTEN, answer.context(), null);
        }
        boolean expiredMeanwhile =
                puts && request.aliveAt(System.currentTimeMillis()).values().isEmpty();
        return expiredMeanwhile
                ? new LineResult(RequestOutcome.EXPIRED, "", null)
                : failureOf(answer);
    }

    private static LineResult unknown(ClientException failure) {
        return new LineResult(RequestOutcome.INDETERMINATE, "", failure);
    }

    private static LineResult failureOf(ServerAnswer answer) {
        JsonNode problem = answer.http().as(JsonNode.class);
        boolean rejected =
                answer.status() < 500
                        || (problem != null
                                && problem.path("outcome")
                                        .asString("")
                                        .equals(RequestOutcome.REJECTED.word()));
        return new LineResult(
                rejected ? RequestOutcome.REJECTED : RequestOutcome.INDETERMINATE,
                answer.context(),
                answer.refusal());
    }

    private static LineResult resultOf(Server server, BatchResponse.Result line) {
        String detail = line.detail();
        return new LineResult(
                line.outcome(),
                Objects.requireNonNullElse(line.context(), ""),
                detail == null
                        ? null
                        : ClientException.ofRefusal(server.name(), line.status(), detail));
    }
}
