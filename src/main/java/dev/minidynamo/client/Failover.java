package dev.minidynamo.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Sends a request to one server after the other, until one of them answers. */
public final class Failover {

    private Failover() {}

    /** Sends a request to one server. */
    public interface Attempt<T> {

        /**
         * Returns the server's answer.
         *
         * @throws IOException if the server does not answer, or is not of the right kind; the
         *     message says which
         */
        T send(Server server) throws IOException;
    }

    /**
     * Returns the first answer, whatever its status.
     *
     * @param summary begins the message of the {@link ClientException} if there is no answer
     */
    public static <T> T firstAnswer(List<Server> servers, Attempt<T> attempt, String summary) {
        List<String> reasons = new ArrayList<>();
        for (Server server : servers) {
            try {
                return attempt.send(server);
            } catch (IOException e) {
                String why = Objects.requireNonNullElse(e.getMessage(), "no connection");
                reasons.add(server.name() + " (" + why + ")");
            }
        }
        throw new ClientException(
                ClientException.Kind.UNREACHABLE,
                summary + (reasons.isEmpty() ? "" : ": " + String.join(", ", reasons)));
    }
}
