package dev.minidynamo.app.environment;

import dev.minidynamo.config.Settings;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

import java.util.ArrayList;
import java.util.List;

/** The properties of Spring Boot that a server cannot obey. */
final class IgnoredProperties {

    private static final String HTTP2_LIBRARY =
            "org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory";

    private static final PropertyGroup HTTP2 = PropertyGroup.startingWith("server.http2");

    /** The properties that could change the fields of JSON responses. Indentation cannot. */
    private static final PropertyGroup JSON =
            PropertyGroup.startingWith("spring.jackson")
                    .except("spring.jackson.serialization.indent-output");

    /**
     * {@code server.ssl.enabled} is not ignored: {@code PortCheck} refuses it if it disables TLS.
     */
    private static final PropertyGroup SSL =
            PropertyGroup.startingWith("server.ssl").except("server.ssl.enabled");

    private static final PropertyGroup LAZY_BEANS =
            PropertyGroup.startingWith("spring.main.lazy-initialization");

    private final ConfigurableEnvironment environment;
    private final List<String> warnings = new ArrayList<>();

    private IgnoredProperties(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    /** Removes the properties that would do harm. Returns warnings about all ignored properties. */
    static List<String> remove(Settings settings, ConfigurableEnvironment environment) {
        IgnoredProperties ignored = new IgnoredProperties(environment);
        if (!ClassUtils.isPresent(HTTP2_LIBRARY, null)) {
            ignored.remove(HTTP2, "servers speak only HTTP/1.1");
        }
        if (settings.tls() != null) {
            ignored.warn(SSL.givenIn(environment), "tls and tls-client-auth take precedence");
        }
        ignored.warn(LAZY_BEANS.givenIn(environment), "servers need their beans from the start");
        if (settings.id().isEmpty()) {
            ignored.remove(JSON, "clients rely on the fields of the JSON responses");
        } else {
            ignored.warn(
                    ApiProperties.ignoredIn(environment),
                    "the API and the web server of a node are fixed; see deploy/README.md");
        }
        return ignored.warnings;
    }

    private void remove(PropertyGroup group, String reason) {
        warn(group.givenIn(environment), reason);
        group.removeFrom(environment);
    }

    private void warn(List<String> names, String reason) {
        if (!names.isEmpty()) {
            warnings.add(
                    "%s %s ignored, because %s."
                            .formatted(
                                    String.join(", ", names),
                                    names.size() == 1 ? "is" : "are",
                                    reason));
        }
    }
}
