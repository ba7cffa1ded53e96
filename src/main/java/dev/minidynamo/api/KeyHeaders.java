package dev.minidynamo.api;

/** The names of the headers of {@code /kv} that both nodes and clients use. */
public final class KeyHeaders {

    /** The versions that a client has read, and that its write replaces. */
    public static final String CONTEXT = "Dynamo-Context";

    /** The time at which a value expires. */
    public static final String EXPIRES = "Dynamo-Expires";

    /** Whether a request was {@code strict} or {@code sloppy}. */
    public static final String CONSISTENCY = "Dynamo-Consistency";

    /** What each replica did. */
    public static final String REPLICAS = "Dynamo-Replicas";

    /** The latest time that the version of a write may have, in milliseconds since 1970. */
    public static final String DEADLINE = "Dynamo-Deadline";

    /** The time of the cluster, from which a client counts its deadlines. */
    public static final String TIME = "Dynamo-Time";

    private KeyHeaders() {}
}
