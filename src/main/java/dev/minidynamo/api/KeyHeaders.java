package dev.minidynamo.api;

/** The names of the headers of {@code /kv} that both nodes and clients use. */
public final class KeyHeaders {

    /** The versions that a client has read, and that its write replaces. */
    public static final String CONTEXT = "Dynamo-Context";

    /** The time at which a value expires. */
    public static final String EXPIRES = "Dynamo-Expires";

    /** What each replica did. */
    public static final String REPLICAS = "Dynamo-Replicas";

    private KeyHeaders() {}
}
