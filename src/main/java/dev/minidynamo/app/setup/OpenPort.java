package dev.minidynamo.app.setup;

import dev.minidynamo.config.HostPort;

import org.eclipse.jetty.server.NetworkConnector;
import org.eclipse.jetty.server.SslConnectionFactory;

import java.util.Objects;

/**
 * A port as the web server really serves it, after all properties have been applied.
 *
 * @param needsCertificate whether it rejects clients without a certificate
 */
public record OpenPort(HostPort address, boolean tls, boolean needsCertificate) {

    static OpenPort of(NetworkConnector connector) {
        SslConnectionFactory ssl = connector.getConnectionFactory(SslConnectionFactory.class);
        return new OpenPort(
                new HostPort(
                        Objects.requireNonNullElse(connector.getHost(), "0.0.0.0"),
                        connector.getPort()),
                ssl != null,
                ssl != null && ssl.getSslContextFactory().getNeedClientAuth());
    }

    /** Returns the URL of this port for a name or an address of this machine. */
    public String url(String host) {
        return (tls ? "https://" : "http://") + host + ":" + address.port();
    }

    /** Whether the other port uses TLS, or needs a certificate, and this port does not. */
    boolean isWeakerThan(OpenPort other) {
        return (other.tls && !tls) || (other.needsCertificate && !needsCertificate);
    }
}
