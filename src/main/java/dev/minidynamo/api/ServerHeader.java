package dev.minidynamo.api;

/**
 * The HTTP header in which a server says what kind of server it is. The responses for keys and for
 * the batches between nodes omit the header, because they are frequent and no client needs it
 * there.
 */
public final class ServerHeader {

    public static final String NAME = "Dynamo-Server";
    public static final String NODE = "node";
    public static final String DASHBOARD = "dashboard";

    private ServerHeader() {}
}
