package dev.minidynamo.app.environment;

import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Keeps the jar's {@code application.properties} below all other sources. Spring Boot would skip
 * that file if {@code spring.config.location} or {@code spring.config.name} is set, and servers
 * would lose their metrics and their limits for headers and forms.
 */
final class ProductDefaults {

    private static final Resource FILE =
            new ClassPathResource("application.properties", ProductDefaults.class.getClassLoader());

    private ProductDefaults() {}

    static void addIfMissing(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        if (sources.stream().anyMatch(ProductDefaults::isSource)) {
            return;
        }
        try {
            new PropertiesPropertySourceLoader()
                    .load(FILE.getDescription(), FILE)
                    .forEach(sources::addLast);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a source is the jar's file, loaded by Spring Boot or by this class. */
    static boolean isSource(PropertySource<?> source) {
        return source.getName().contains(FILE.getDescription());
    }
}
