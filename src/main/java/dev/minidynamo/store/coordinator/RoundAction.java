package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.protocol.Request;

import org.jspecify.annotations.Nullable;

/** What a {@link RequestRound} wants to happen next. The {@link RoundRunner} carries it out. */
sealed interface RoundAction {

    /**
     * Sends a request. The reply goes to {@link RequestRound#onReply}.
     *
     * @param maxMillis the timeout, if it is to be shorter than that of the client's request
     */
    record Send(RoundParticipant to, Request request, @Nullable Long maxMillis)
            implements RoundAction {

        Send within(long millis) {
            return new Send(to, request, millis);
        }
    }

    /** Calls {@link RequestRound#onTimer} after a delay; for 0, in the next task. */
    record SetTimer(long delayMillis) implements RoundAction {}
}
