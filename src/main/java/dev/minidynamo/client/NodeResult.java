package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.util.function.Function;

/** The result of one call of {@link NodeApi}. */
public sealed interface NodeResult<T> {

    /** The server has carried out the request. */
    record Answered<T>(T value, ServerAnswer answer) implements NodeResult<T> {}

    /** The server has answered with an error, or with a body that does not fit the route. */
    record Refused<T>(ServerAnswer answer) implements NodeResult<T> {}

    /** No answer has arrived. The request may have taken effect all the same. */
    record Silent<T>(Server server, IOException cause) implements NodeResult<T> {}

    default @Nullable T orNull() {
        return this instanceof Answered<T> answered ? answered.value() : null;
    }

    /** Returns the value, or throws the exception that {@code failure} makes of the problem. */
    default <X extends Exception> T orThrow(Function<String, X> failure) throws X {
        if (this instanceof Answered<T> answered) {
            return answered.value();
        }
        throw failure.apply(String.valueOf(problem()));
    }

    default boolean isRefusedWith(int status) {
        return this instanceof Refused<T>(ServerAnswer answer) && answer.status() == status;
    }

    /** Returns a sentence for users about the failure, or null if the call has succeeded. */
    default @Nullable String problem() {
        return switch (this) {
            case Answered<T> _ -> null;
            case Refused<T>(ServerAnswer answer) -> answer.http().refusal(answer.server().name());
            case Silent<T>(Server server, IOException cause) ->
                    cause instanceof HttpTimeoutException
                            ? server.name() + " did not answer in time."
                            : "%s did not answer (%s)."
                                    .formatted(server.name(), ClientException.reasonOf(cause));
        };
    }
}
