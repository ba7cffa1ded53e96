package dev.minidynamo.store.coordinator.waiting;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A client that waits for a read or a list to change.
 *
 * @param waitMillis the time after which it gets the answer, even if it has that already
 * @param has tests whether the client has the answer with a {@link ReadState#tag}
 * @param done is called once
 */
public record WaitingClient<T>(
        long waitMillis, Predicate<@Nullable String> has, Consumer<T> done) {}
