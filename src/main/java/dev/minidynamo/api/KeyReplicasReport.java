package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * {@code /debug/explain}: the nodes responsible for a key, and what each node stores of it.
 *
 * @param replicas the versions, for programs
 * @param copies the same nodes with their values, as people see them; empty in the answer of a node
 *     of an older release
 */
public record KeyReplicasReport(
        @JsonUnwrapped KeyPlacement place, List<Replica> replicas, List<KeyCopy> copies) {

    @SuppressWarnings("NullAway") // Jackson passes null for a missing list
    public KeyReplicasReport {
        // Throws if the JSON is of another kind.
        replicas = List.copyOf(replicas);
        copies = copies == null ? List.of() : copies;
    }

    /** Returns this report for a client that may not read values. */
    public KeyReplicasReport withoutValues() {
        return new KeyReplicasReport(
                place,
                replicas.stream().map(Replica::withoutValues).toList(),
                copies.stream().map(KeyCopy::withoutValues).toList());
    }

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

        private Replica withoutValues() {
            return new Replica(
                    node,
                    answer,
                    version,
                    writer,
                    writtenAtMillis,
                    valueBytes,
                    tombstone,
                    deadSinceMillis,
                    hints,
                    /* siblings= */ null,
                    detail);
        }
    }

    /** A hint: a write that is kept for the node that missed it. */
    public record Hint(String target, String version, boolean tombstone, long ageMillis) {}
}
