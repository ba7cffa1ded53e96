package dev.minidynamo.app.environment;

import dev.minidynamo.config.HomePath;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies {@link HomePath} to Spring Boot's own properties for files. The exception is {@code
 * spring.config.import} within a file, which Spring follows while it reads that file. There, {@code
 * ${user.home}} names the home folder.
 */
public final class HomePathProperties
        implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    /** The properties for log files, files of settings, and certificates. */
    private static final Pattern NAME =
            Pattern.compile("(logging|spring\\.config|(spring|server)\\.ssl)\\.(?!.*password).*");

    /** A path, which may follow the prefixes of a Spring resource. */
    private static final Pattern VALUE = Pattern.compile("((?:optional:)?(?:file:)?)(~.*)");

    private final int order;

    private HomePathProperties(int order) {
        this.order = order;
    }

    /**
     * Expands the paths twice: before Spring looks for the files of settings, and after it has read
     * them, but before it creates a log file.
     */
    public static void addTo(SpringApplication application) {
        application.addListeners(
                new HomePathProperties(Ordered.HIGHEST_PRECEDENCE),
                new HomePathProperties(LoggingApplicationListener.DEFAULT_ORDER - 1));
    }

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        expand(event.getEnvironment(), "homePaths" + order);
    }

    static void expand(ConfigurableEnvironment environment, String sourceName) {
        Map<String, Object> expanded = new HashMap<>();
        withTilde(environment)
                .forEach((name, value) ->
                        expanded.put(name, value.group(1) + HomePath.expand(value.group(2))));
        if (!expanded.isEmpty()) {
            environment.getPropertySources().addFirst(new MapPropertySource(sourceName, expanded));
        }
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
