package dev.minidynamo.api;

/**
 * The header in which a server says what it is. Responses for keys, and to the batches between
 * nodes, go without it: they are frequent, and no client needs it there.
 */
public final class ServerHeader {

    public static final String NAME = "Dynamo-Server";
    public static final String NODE = "node";
    public static final String DASHBOARD = "dashboard";

    private ServerHeader() {}
}
