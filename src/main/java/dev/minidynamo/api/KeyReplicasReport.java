package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** {@code /debug/explain}: the nodes responsible for a key, and what each node stores of it. */
public record KeyReplicasReport(@JsonUnwrapped KeyPlacement place, List<Replica> replicas) {

    /**
     * What one node stores of the key. {@code answer} is newest, stale, missing, refused or
     * unreachable; fields that the node does not report are null.
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Replica(
            String node,
            String answer,
            @Nullable String version,
            @Nullable String writer,
            @Nullable Long writtenAtMillis,
            @Nullable Integer valueBytes,
            @Nullable Boolean tombstone,
            @Nullable Long deadSinceMillis,
            @Nullable List<Hint> hints,
            @Nullable List<SiblingValue> siblings,
            @Nullable String detail) {

        /** Creates the entry of a node that did not report what it stores. */
        public Replica(String node, String answer, String detail) {
            this(node, answer, null, null, null, null, null, null, null, null, detail);
        }
    }

    /** A hint: a write that is kept for the node that missed it. */
    public record Hint(String target, String version, boolean tombstone, long ageMillis) {}
}
