package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** What a conditional write expects of its key. */
public interface WriteCondition {

    /** Expects a key without a value, as {@code If-None-Match: *} does. */
    WriteCondition ABSENT = Objects::isNull;

    /** Expects any value, as {@code If-Match: *} does. */
    WriteCondition PRESENT = Objects::nonNull;

    /** Expects the value with this version, as {@code If-Match} with a tag does. */
    static WriteCondition matching(Version expected) {
        return current -> Objects.equals(expected, current);
    }

    /**
     * Whether the write may take effect.
     *
     * @param current the version of the key's value; null if there is no value, or it has expired
     */
    boolean holdsFor(@Nullable Version current);

    /**
     * Whether the key's proposal has to be settled before the write is refused. This is necessary
     * if the condition is false only because the value has expired.
     *
     * <p>Example: Ann's renewal of a lock is proposed, her node dies, and the lock expires. If her
     * retry were refused at once, she would read 404, and her lock would still appear later.
     *
     * @param stored the key's cell, for which the condition is false
     */
    default boolean needsSettling(@Nullable Cell stored) {
        return stored != null && stored.hasValue() && holdsFor(stored.version());
    }
}
