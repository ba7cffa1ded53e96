package dev.minidynamo.web.gate;

import dev.minidynamo.web.HttpBodyMemoryBudget;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Reads the body of a request as it arrives, without blocking a thread. */
public final class RequestBodyReader implements Invocable.Task {

    private static final byte[] EMPTY = {};

    private final Request request;
    private final RawRequest head;
    private final BodyLimits limits;
    private final Consumer<BufferedRequest> onComplete;
    private final Consumer<ProblemException> onRefused;
    private final HttpBodyMemoryBudget.Reservation reservation;
    private byte[] bytes = EMPTY;
    private int length;
    private Scheduler.@Nullable Task deadline;

    /**
     * Creates a reader, which {@link #run} starts.
     *
     * @param onComplete receives the request with its body, and must release it
     * @param onRefused receives 413 if the body is too large, 503 if other bodies use the memory,
     *     400 if it is incomplete, and 408 if it does not arrive in time
     */
    public RequestBodyReader(
            Request request,
            RawRequest head,
            BodyLimits limits,
            Consumer<BufferedRequest> onComplete,
            Consumer<ProblemException> onRefused) {
        this.request = request;
        this.head = head;
        this.limits = limits;
        this.onComplete = onComplete;
        this.onRefused = onRefused;
        this.reservation = limits.budget().newReservation();
    }

    @Override
    public void run() {
        boolean ended;
        try {
            // If the announced length is too large, this refuses the request before its body is
            // sent.
            ensureCapacity(request.getLength());
            ended = readAvailable();
        } catch (ProblemException problem) {
            cancelDeadline();
            reservation.release();
            onRefused.accept(problem);
            return;
        }
        if (ended) {
            cancelDeadline();
            byte[] body = length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
            onComplete.accept(new BufferedRequest(request, head, body, reservation));
        } else {
            awaitMore();
        }
    }

    /** Reads what has arrived, and returns whether the body has ended. */
    private boolean readAvailable() {
        for (Content.Chunk chunk = request.read(); chunk != null; chunk = request.read()) {
            if (Content.Chunk.isFailure(chunk)) {
                throw incomplete(chunk.getFailure());
            }
            try {
                ensureCapacity((long) length + chunk.remaining());
                length += chunk.get(bytes, length, chunk.remaining());
            } finally {
                chunk.release();
            }
            if (chunk.isLast()) {
                return true;
            }
        }
        return false;
    }

    private void ensureCapacity(long size) {
        if (size <= bytes.length) {
            return;
        }
        if (size > limits.maxBytes()) {
            throw ProblemException.tooLarge(limits.maxBytes());
        }
        int capacity = Math.clamp(2L * bytes.length, (int) size, limits.maxBytes());
        if (!reservation.growTo(capacity)) {
            throw ProblemException.retryLater(
                    "the bodies of other requests use all memory; the request was not executed");
        }
        bytes = Arrays.copyOf(bytes, capacity);
    }

    private void awaitMore() {
        if (deadline == null) {
            deadline =
                    request.getComponents()
                            .getScheduler()
                            .schedule(
                                    () -> request.fail(new TimeoutException()),
                                    limits.timeoutMillis(),
                                    TimeUnit.MILLISECONDS);
        }
        request.demand(this);
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel();
        }
    }

    private ProblemException incomplete(Throwable failure) {
        if (failure instanceof TimeoutException) {
            return new ProblemException(
                    408,
                    "the body did not arrive within %d ms; nothing was stored"
                            .formatted(limits.timeoutMillis()));
        }
        String announced = request.getLength() < 0 ? "" : " of " + request.getLength();
        return ProblemException.badRequest(
                "the body ended after " + length + announced + " bytes; nothing was stored");
    }

    /** Never blocks, so the thread that waits for sockets can run it. */
    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }
}
