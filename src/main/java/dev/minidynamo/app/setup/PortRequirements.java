package dev.minidynamo.app.setup;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.TlsSettings;

/**
 * What the settings promise about the ports of a server.
 *
 * @param tls whether the setting {@code tls} is set
 * @param needsCertificate whether clients must present a certificate
 * @param calledByCluster whether nodes, agents or dashboards call the port. These use TLS only if
 *     {@code tls} is set. Any other port may get TLS from {@code server.ssl} instead.
 */
public record PortRequirements(boolean tls, boolean needsCertificate, boolean calledByCluster) {

    public static PortRequirements of(TlsSettings tls, boolean calledByCluster) {
        return new PortRequirements(
                tls.bundle() != null, tls.requiresClientCertificate(), calledByCluster);
    }

    /** Throws a {@link CommandException} that names the conflict, if the port has one. */
    void check(OpenPort port) {
        int number = port.address().port();
        if (tls && !port.tls()) {
            throw new CommandException(
                    "tls is set, but port %d would serve plain HTTP; remove server.ssl.enabled (SERVER_SSL_ENABLED), or remove tls."
                            .formatted(number));
        }
        if (tls && port.needsCertificate() != needsCertificate) {
            throw new CommandException(
                    "port %d would %s clients without a certificate, which contradicts tls-client-auth; remove server.ssl.client-auth."
                            .formatted(number, needsCertificate ? "accept" : "reject"));
        }
        if (!tls && port.tls() && calledByCluster) {
            throw new CommandException(
                    "server.ssl makes port %d serve HTTPS, but the cluster would call it with plain HTTP; replace server.ssl by the setting tls, as deploy/README.md shows."
                            .formatted(number));
        }
    }
}
