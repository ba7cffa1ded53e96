package dev.minidynamo.teaching.recording;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The requests of all clients, and the contradictions between their answers. */
public record ClientObservations(List<Request> requests, List<Contradiction> contradictions) {

    /**
     * The name of a client that has none. Clients have names only in lessons with several clients.
     */
    public static final String UNNAMED = "";

    /**
     * A client's request.
     *
     * @param question the index of the request among the recorded messages
     * @param answer the index of the answer among the same messages, or {@link Recording#NEVER}
     * @param client the name of the client, such as "Ann", or {@link #UNNAMED}
     * @param timestamp of a successful write; null unless the lesson is about timestamps
     * @param why what has decided the answer, in the words of the coordinator; empty if unknown
     * @param rounds the replies behind the answer; empty if no replica was involved, or it is
     *     unknown
     */
    public record Request(
            int question,
            int answer,
            String client,
            Recording.@Nullable Timestamp timestamp,
            String why,
            List<Round> rounds) {

        public Request(int question, int answer) {
            this(question, answer, UNNAMED, null, "", List.of());
        }
    }

    /**
     * What the nodes had replied in one round of a request when the client got its answer.
     *
     * @param title empty if the request had only this round
     */
    public record Round(String title, List<Reply> replies) {}

    /**
     * The reply of one node.
     *
     * @param node the name of the node, such as "n4", or "n4 for n2" if n4 stands in for n2
     * @param answer the name of the answer in the API, such as "ack"
     */
    public record Reply(String node, String answer, String meaning, boolean counted) {}

    /**
     * An answer that contradicts an earlier request: a single copy of the key could not have given
     * it.
     *
     * @param before the index of the earlier request
     * @param answered the index of the request with the contradicting answer
     * @param broken whether the answer breaks a promise of the store (P5)
     */
    public record Contradiction(int before, int answered, boolean broken, String text) {}
}
