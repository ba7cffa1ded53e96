package dev.minidynamo.store.extensions.waiting;

import org.jspecify.annotations.Nullable;

import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * A client that waits for a read or a list to change.
 *
 * @param waitMillis the time after which it gets the answer, even if it has that already
 * @param has tests whether the client has an answer, given its {@link ReadState#tag} and its
 *     outcome
 * @param done is called once
 */
public record WaitingClient<T>(
        long waitMillis, BiPredicate<@Nullable String, T> has, Consumer<T> done) {}
