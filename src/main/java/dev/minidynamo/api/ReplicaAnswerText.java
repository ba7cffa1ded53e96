package dev.minidynamo.api;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

/** The words in which the dashboard and the lessons explain the rounds of a request. */
public final class ReplicaAnswerText {

    private ReplicaAnswerText() {}

    /** The meaning of {@link Kind#ACK} for a fallback. */
    public static final String STORED_AS_HINT = "stored it on disk as a hint";

    /** The answer that is shown instead of {@link Kind#DOWN} for a node that is running. */
    public static final String UNREACHABLE = "unreachable";

    /** Returns the meaning of {@link #UNREACHABLE}. */
    public static String unreachableFrom(String coordinator) {
        return "from " + coordinator + ", so it was not asked";
    }

    /** Returns a phrase that follows the word of an answer, and so does not repeat it. */
    public static String meaning(Kind kind) {
        return switch (kind) {
            case ACK -> "stored it on disk";
            case SUPERSEDED -> "has a newer version";
            case HINTED -> "missed the write, and will get it later";
            case NEWEST -> "has the latest version";
            case STALE -> "had an older version";
            case MISSING -> "has no value";
            case REFUSED -> "did not carry out the request";
            case FAILED -> "did not answer";
            case DOWN -> "was not asked";
            case UNASKED -> "got no request";
            case PENDING -> "had not answered yet";
        };
    }

    /** Returns the title of one of the two rounds of a request without a condition. */
    public static String title(boolean sloppy, boolean reads, boolean first) {
        if (sloppy && !reads) {
            return first
                    ? "First round: one replica adds the change to the values that it has"
                    : "Second round: send the result to all replicas";
        }
        if (first) {
            return "First round: ask a quorum for the newest version";
        }
        return reads
                ? "Second round: make sure that a quorum has it"
                : "Second round: store a newer version on a quorum";
    }

    /**
     * Returns the purpose of a round of a conditional write.
     *
     * @param subject key, ballot or proposal
     */
    public static String stepOfAgreement(String subject, boolean stores) {
        return switch (subject) {
            case "key" ->
                    stores ? "store the key on a quorum" : "read the key, to check the condition";
            case "ballot" -> stores ? "store a higher ballot" : "read the highest ballot";
            case "proposal" -> stores ? "store the proposal" : "look for an unfinished proposal";
            default -> (stores ? "store the " : "ask for the ") + subject;
        };
    }
}
