package dev.minidynamo.app.inuse;

import dev.minidynamo.api.ServerHeader;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.HostPort;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** The kind of program that has a port of this machine. */
enum PortUser {
    NODE("a node of Mini Dynamo"),
    DASHBOARD("a dashboard of Mini Dynamo"),
    /** Any other program, but also an agent, or a Mini Dynamo that is suspended or uses TLS. */
    UNKNOWN("a program that has not identified itself");

    /**
     * How long to wait for the program to identify itself. The error about the port is delayed by
     * this time only if the program does not answer.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final String words;

    PortUser(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }

    /** Asks the program at an address of this machine. The request carries no secret. */
    static PortUser at(HostPort address) {
        String host = address.host().equals("0.0.0.0") ? "127.0.0.1" : address.host();
        try {
            String kind =
                    new NodeClient(/* secret= */ null, /* apiToken= */ null, /* tls= */ null)
                            .send(
                                    "HEAD",
                                    host + ":" + address.port(),
                                    "/health",
                                    null,
                                    Map.of(),
                                    TIMEOUT)
                            .header(ServerHeader.NAME);
            if (ServerHeader.NODE.equals(kind)) {
                return NODE;
            }
            return ServerHeader.DASHBOARD.equals(kind) ? DASHBOARD : UNKNOWN;
        } catch (IOException | IllegalArgumentException noAnswer) {
            return UNKNOWN;
        }
    }
}
