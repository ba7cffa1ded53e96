package dev.minidynamo.dashboard.keys.editor;

import dev.minidynamo.api.EncodedKey;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of a read.
 *
 * @param node the node that answered; a write that follows goes to it
 * @param values none if the key has no value, and several if it has siblings; the newest is last
 * @param context the context that a write must send to replace the siblings; empty for an ordinary
 *     key
 * @param caveat how the read differed from the usual one; usually empty
 */
public record StoredKey(
        EncodedKey key, String node, List<StoredValue> values, String context, String caveat) {

    /** Returns a text that changes with every write of the key. */
    public String versions() {
        return values.stream().map(StoredValue::version).sorted().collect(Collectors.joining(" "));
    }

    public Optional<StoredValue> value(String version) {
        return values.stream().filter(value -> value.version().equals(version)).findFirst();
    }

    /** Returns the value with this version, or else the newest one; null if there is none. */
    public @Nullable StoredValue valueOrNewest(String version) {
        return values.isEmpty() ? null : value(version).orElse(values.getLast());
    }
}
