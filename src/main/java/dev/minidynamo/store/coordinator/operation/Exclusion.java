package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.replica.LargeReadLimit;

import org.jspecify.annotations.Nullable;

/**
 * The reason why a node does not count toward a quorum.
 *
 * @param detail what the node or the transport has reported, for {@link Reason#REFUSED}, {@link
 *     Reason#FULL} and {@link Reason#NOT_SENT}; otherwise empty
 * @param hintHolder the node that keeps a hint for this node which does not count either, or null
 */
public record Exclusion(Reason reason, String detail, @Nullable NodeId hintHolder) {

    /** The usual reason in a request that succeeds. */
    public static final Exclusion PENDING = new Exclusion(Reason.PENDING, "", null);

    public enum Reason {
        /** The node is known to be down, or no connection to it could be opened. */
        UNREACHABLE,
        /** The node was asked, and has not answered by the timeout. */
        SILENT,
        /** The node was asked, and the request was decided before its answer. */
        PENDING,
        /** The request was decided before the node was asked. */
        UNASKED,
        /** The coordinator could not send the request, for example behind earlier requests. */
        NOT_SENT,
        /** The connection failed after the request was sent. */
        BROKEN,
        /** The node has yet to copy data from other nodes, and may not answer until then. */
        CATCHING_UP,
        /** The node has no room on its disk, or in its memory for keys. */
        FULL,
        /** Other reads fill the memory that the node has for reading large values. */
        TOO_MANY_LARGE_READS,
        /** The node has refused the request for another reason. */
        REFUSED,
        /** The node is a fallback, and the request is in strict mode. */
        FALLBACK,
        /** The node is a fallback without a hint, so it does not know whether the key exists. */
        NO_HINT,
        /** The node is a fallback with a hint, which may be old, and no owner has answered. */
        BEFORE_OWNERS,
        /** The node is a fallback that was asked only because an owner is full. */
        WITNESS,
        /** The node has stored the write, but fills the same place as a node that counts. */
        SAME_PLACE,
        /** The node has not reported its earlier copy, which a strict request needs (P5). */
        NO_EARLIER_COPY,
        /** The node has restarted during a strict request, and may have lost data. */
        RESTARTED;

        /** Whether a node with this reason can have carried out the request. */
        public boolean followsAnswer() {
            return switch (this) {
                case NO_HINT, BEFORE_OWNERS, WITNESS, SAME_PLACE, NO_EARLIER_COPY, RESTARTED ->
                        true;
                default -> false;
            };
        }
    }

    public static Exclusion of(Reason reason) {
        return new Exclusion(reason, "", null);
    }

    /** Returns the exclusion of a node that has refused a request, or has not answered it. */
    public static Exclusion ofFailure(Reply reply) {
        return switch (reply) {
            case Reply.Refused refused when refused.equals(Reply.Refused.CATCHING_UP) ->
                    of(Reason.CATCHING_UP);
            case Reply.Refused refused when refused.equals(LargeReadLimit.NO_MEMORY) ->
                    of(Reason.TOO_MANY_LARGE_READS);
            case Reply.Refused(Reply.Reason reason, String detail) ->
                    switch (reason) {
                        case DEADLINE_PASSED -> of(Reason.SILENT);
                        case DISK_FULL -> new Exclusion(Reason.FULL, detail, null);
                        default -> new Exclusion(Reason.REFUSED, detail, null);
                    };
            case Reply.Failed(Reply.Failure failure, String detail) ->
                    switch (failure) {
                        case UNREACHABLE -> of(Reason.UNREACHABLE);
                        case TIMEOUT -> of(Reason.SILENT);
                        case NOT_SENT -> new Exclusion(Reason.NOT_SENT, detail, null);
                        case BROKEN -> of(Reason.BROKEN);
                    };
            default -> of(Reason.BROKEN);
        };
    }

    public Exclusion withoutHint() {
        return new Exclusion(reason, detail, null);
    }

    public Exclusion withHintAt(NodeId holder) {
        return new Exclusion(reason, detail, holder);
    }
}
