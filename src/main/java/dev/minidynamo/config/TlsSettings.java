package dev.minidynamo.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.io.ResourceLoader;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import javax.net.ssl.SSLContext;

/**
 * The TLS configuration. Without a Spring SSL bundle, servers use plain HTTP. A node uses the
 * certificate of its bundle both as a server and as a client. The bundle is read before any server
 * starts, so that errors are reported in one sentence.
 */
public record TlsSettings(
        @Nullable String bundle, boolean requiresClientCertificate, @Nullable SSLContext context) {

    public static TlsSettings read(Settings settings, GenericApplicationContext application) {
        String name = settings.tls();
        String auth = settings.tlsClientAuth();
        boolean requiresClientCertificate = auth.equals("need");
        if (!requiresClientCertificate && !auth.equals("none")) {
            throw CommandException.invalidValue("tls-client-auth", auth, "none or need");
        }
        if (name == null && requiresClientCertificate) {
            throw new CommandException("tls-client-auth is \"need\", but tls is not set.");
        }
        if (name == null) {
            return new TlsSettings(null, false, null);
        }
        try {
            return new TlsSettings(
                    name, requiresClientCertificate, bundle(name, application).createSslContext());
        } catch (IllegalStateException | IllegalArgumentException e) {
            String why = NestedExceptionUtils.getMostSpecificCause(e).getMessage();
            throw new CommandException(
                    "the SSL bundle \"" + name + "\" cannot be used: " + why + ".");
        }
    }

    private static SslBundle bundle(String name, GenericApplicationContext application) {
        SslProperties.Bundles bundles =
                Binder.get(application.getEnvironment())
                        .bindOrCreate("spring.ssl", SslProperties.class)
                        .getBundle();
        PemSslBundleProperties pem = bundles.getPem().get(name);
        JksSslBundleProperties jks = bundles.getJks().get(name);
        // As in Spring Boot's SslAutoConfiguration, a location without a prefix is a file.
        ResourceLoader files =
                ApplicationResourceLoader.get(application, /* preferFileResolution= */ true);
        if (pem != null) {
            return PropertiesSslBundle.get(pem, files);
        }
        if (jks != null) {
            return PropertiesSslBundle.get(jks, files);
        }
        Set<String> names = new TreeSet<>(bundles.getPem().keySet());
        names.addAll(bundles.getJks().keySet());
        throw CommandException.invalidValue(
                "tls", name, "a bundle in spring.ssl.bundle.pem or .jks, which contain " + names);
    }

    /** Returns the Spring properties that enable TLS for the server. */
    public Map<String, Object> serverProperties() {
        Map<String, Object> properties = new TreeMap<>();
        if (bundle != null) {
            properties.put("server.ssl.bundle", bundle);
            properties.put("server.ssl.client-auth", requiresClientCertificate ? "need" : "none");
        }
        return properties;
    }

    /**
     * Returns this configuration for a server that browsers use: it requires no client
     * certificates, because browsers usually have none.
     */
    public TlsSettings forBrowsers() {
        return new TlsSettings(bundle, false, context);
    }
}
