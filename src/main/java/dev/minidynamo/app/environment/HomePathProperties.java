package dev.minidynamo.app.environment;

import dev.minidynamo.config.HomePath;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies {@link HomePath} to the properties of Spring Boot that name files.
 *
 * <p>This does not work for {@code spring.config.import} within a file, because Spring follows the
 * import while it reads the file. Users write {@code ${user.home}} there instead.
 */
final class HomePathProperties {

    /** The properties for log files, files of settings, and certificates. */
    private static final Pattern NAME =
            Pattern.compile("(logging|spring\\.config|(spring|server)\\.ssl)\\.(?!.*password).*");

    /** The optional prefixes of a Spring resource (group 1), and a path with a tilde (group 2). */
    private static final Pattern VALUE = Pattern.compile("((?:optional:)?(?:file:)?)(~.*)");

    private HomePathProperties() {}

    /** Returns the properties whose path begins with a tilde, with the tilde expanded. */
    static Map<String, Object> expanded(ConfigurableEnvironment environment) {
        Map<String, Object> expanded = new HashMap<>();
        withTilde(environment)
                .forEach((name, value) ->
                        expanded.put(name, value.group(1) + HomePath.expand(value.group(2))));
        return expanded;
    }

    /** Returns the paths that still begin with a tilde. */
    static Stream<String> unexpanded(ConfigurableEnvironment environment) {
        return withTilde(environment).values().stream().map(value -> value.group(2));
    }

    private static Map<String, Matcher> withTilde(ConfigurableEnvironment environment) {
        Map<String, Matcher> values = new HashMap<>();
        for (ConfigurationPropertySource source :
                ConfigurationPropertySources.from(environment.getPropertySources())) {
            if (source instanceof IterableConfigurationPropertySource names) {
                names.filter(name -> NAME.matcher(name.toString()).matches())
                        .forEach(name ->
                                values.computeIfAbsent(
                                        name.toString(), _ -> valueOf(source, name)));
            }
        }
        values.values().removeIf(value -> !value.matches());
        return values;
    }

    private static Matcher valueOf(
            ConfigurationPropertySource source, ConfigurationPropertyName name) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        return VALUE.matcher(property == null ? "" : property.getValue().toString());
    }
}
