package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The answer of one node in a round of a request.
 *
 * @param fallbackFor the owner that the node stands in for, or null if it is an owner itself
 * @param version the version that the node holds, or the version that superseded the write; null if
 *     there is none
 * @param siblings the versions of the values in the node's copy, if that copy keeps siblings;
 *     otherwise null
 * @param counted whether the answer counts toward the quorum of its round
 * @param exclusion why the answer does not count; null if it counts
 * @param refusal the reply if the node has refused the request; otherwise null
 */
public record ReplicaAnswer(
        NodeId node,
        @Nullable NodeId fallbackFor,
        Kind answer,
        @Nullable Version version,
        @Nullable List<Version> siblings,
        boolean counted,
        @Nullable Exclusion exclusion,
        long elapsedMicros,
        Reply.@Nullable Refused refusal,
        String detail) {

    public boolean isRefusal(Reply.Reason reason) {
        return refusal != null && refusal.reason() == reason;
    }

    public enum Kind {
        /** The node has stored the write durably. */
        ACK,
        /** The node holds a newer version than the write. */
        SUPERSEDED,
        /** The node has not stored the write, but another node keeps a durable hint for it. */
        HINTED,
        /** The node holds the newest version that was read. */
        NEWEST,
        /**
         * The node holds an older version, or nothing. An owner is then repaired, unless the newest
         * version is very young.
         */
        STALE,
        /** The node holds nothing, and is a fallback or no other node has a copy. */
        MISSING,
        /** The node received the request and refused it. */
        REFUSED,
        /** The node did not answer in time, or could not be reached. */
        FAILED,
        /** The node is known to be down and was not asked. */
        DOWN,
        /** The node was not asked, because the request was refused or answered before. */
        UNASKED,
        /** The node had not answered when the client got its answer. */
        PENDING;

        private final String word = name().toLowerCase(Locale.ROOT);

        /** Returns the answer with this name; one that only a newer node knows counts as failed. */
        public static Kind ofWord(String word) {
            return Stream.of(values())
                    .filter(kind -> kind.word.equals(word))
                    .findFirst()
                    .orElse(FAILED);
        }

        /** Whether the node has carried out the request. */
        public boolean isAnswer() {
            return switch (this) {
                case ACK, SUPERSEDED, NEWEST, STALE, MISSING -> true;
                case HINTED, REFUSED, FAILED, DOWN, UNASKED, PENDING -> false;
            };
        }

        /** Whether the node was not asked. */
        public boolean isSkipped() {
            return this == DOWN || this == UNASKED;
        }

        /** Returns the name of this answer in headers and JSON. */
        public String word() {
            return word;
        }
    }
}
