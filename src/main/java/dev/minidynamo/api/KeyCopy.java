package dev.minidynamo.api;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What one node has of one key, as the pages and the commands {@code explain} and {@code verify}
 * show it.
 *
 * @param place the node's place in the key's preference list, from 1; 0 if it is no owner
 * @param values empty if the node has no copy, or has not reported it
 * @param bytes the size of the values that a reader gets; null if there is no such value
 * @param version the newest write that the copy includes; null without a readable copy
 * @param siblings each value of a cart with its own version; empty for other keys
 * @param hints the writes of the key that the node keeps for other nodes
 */
public record KeyCopy(
        String node,
        int place,
        CopyState state,
        List<ValueLabel> values,
        @Nullable Long bytes,
        @Nullable Written version,
        List<Sibling> siblings,
        List<Hint> hints) {

    /** A version, and when and by which node it was written. */
    public record Written(String text, long wallMillis, String writer) {

        public static Written of(Version version) {
            return new Written(version.toString(), version.wallMillis(), version.writer().value());
        }
    }

    public record Sibling(ValueLabel value, Written version) {}

    /** A hint; {@code old} says whether a later write has replaced its values. */
    public record Hint(String target, List<ValueLabel> values, Written version, boolean old) {

        public Hint withTarget(String other) {
            return new Hint(other, values, version, old);
        }

        public Hint withValues(List<ValueLabel> others) {
            return new Hint(target, others, version, old);
        }
    }

    /**
     * Describes a copy.
     *
     * @param owners the key's owners, in the order of the preference list
     * @param cell null if the node has no copy, or has not reported it
     * @param cart whether the key keeps concurrent values
     */
    public static KeyCopy of(
            NodeId node,
            List<NodeId> owners,
            CopyState state,
            @Nullable CellPreview cell,
            boolean cart,
            List<Hint> hints) {
        boolean readable = cell != null && !cell.unreadable();
        List<CellPreview.Value> alive = cell != null && readable ? cell.alive() : List.of();
        return new KeyCopy(
                node.value(),
                owners.indexOf(node) + 1,
                state,
                cell == null ? List.of() : ValueLabel.of(cell),
                alive.isEmpty()
                        ? null
                        : (Long) alive.stream().mapToLong(CellPreview.Value::bytes).sum(),
                cell != null && readable ? Written.of(cell.version()) : null,
                cart ? alive.stream().map(KeyCopy::sibling).toList() : List.of(),
                hints);
    }

    private static Sibling sibling(CellPreview.Value value) {
        return new Sibling(ValueLabel.of(value), Written.of(value.version()));
    }

    /** Describes a node that has not reported what it has. */
    public static KeyCopy unreported(NodeId node, List<NodeId> owners, CopyState state) {
        return of(node, owners, state, /* cell= */ null, /* cart= */ false, List.of());
    }

    public boolean owner() {
        return place > 0;
    }

    /** Returns the rank of this copy in a list that begins with the owners, in their order. */
    public int rank() {
        return owner() ? place : Integer.MAX_VALUE;
    }

    /** Returns the size of the values, or "deleted" or "expired"; empty without a version. */
    public String size() {
        if (version == null) {
            return "";
        }
        return bytes == null ? values.getFirst().text() : ByteSize.format(bytes);
    }

    /** Returns this copy with other labels for its values, and with other hints. */
    public KeyCopy with(List<ValueLabel> otherValues, List<Hint> otherHints) {
        return new KeyCopy(node, place, state, otherValues, bytes, version, siblings, otherHints);
    }

    /** Returns this copy for a client that may not read values. */
    public KeyCopy withoutValues() {
        return new KeyCopy(
                node,
                place,
                state,
                withheld(values),
                bytes,
                version,
                List.of(),
                hints.stream().map(hint -> hint.withValues(withheld(hint.values))).toList());
    }

    private static List<ValueLabel> withheld(List<ValueLabel> labels) {
        return labels.stream().map(label -> label.literal() ? ValueLabel.WITHHELD : label).toList();
    }
}
