package dev.minidynamo.store.protocol;

import java.util.List;

/** The answer to a {@link RequestBatch}. */
public sealed interface BatchAnswer {

    /** One reply for each request, in the order of the requests. */
    record Replies(BatchHeader header, List<Reply> replies) implements BatchAnswer {}

    /**
     * The receiver has refused the whole batch. For the reason {@link Reply.Reason#RING_MISMATCH},
     * the detail describes the receiver's ring or, if the rings are the same, names the unexpected
     * sender.
     */
    record Refusal(Reply.Reason reason, String detail) implements BatchAnswer {}
}
