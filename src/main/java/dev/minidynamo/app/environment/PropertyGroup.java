package dev.minidynamo.app.environment;

import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A set of properties, chosen by name. It finds them in all sources, in any spelling. */
public final class PropertyGroup {

    private final Predicate<String> contains;

    private PropertyGroup(Predicate<String> contains) {
        this.contains = contains;
    }

    public static PropertyGroup startingWith(String... beginnings) {
        List<String> normalised = Stream.of(beginnings).map(PropertyGroup::normalise).toList();
        return new PropertyGroup(name -> normalised.stream().anyMatch(normalise(name)::startsWith));
    }

    /** Returns the properties whose {@linkplain #normalise normalised} names match a pattern. */
    static PropertyGroup matching(Pattern pattern) {
        return new PropertyGroup(name -> pattern.matcher(normalise(name)).matches());
    }

    /** Returns "serverport" for both {@code server.port} and {@code SERVER_PORT}. */
    private static String normalise(String name) {
        return name.replaceAll("[-_.\\[]", "").toLowerCase(Locale.ROOT);
    }

    /** Returns this group without one property. Longer names that begin with its name stay. */
    public PropertyGroup except(String property) {
        String excluded = normalise(property);
        return new PropertyGroup(contains.and(name -> !normalise(name).equals(excluded)));
    }

    /** Returns the properties that the user has set, as the user has spelled them. */
    public List<String> givenIn(ConfigurableEnvironment environment) {
        return namesIn(
                environment.getPropertySources().stream()
                        .filter(source -> !ProductDefaults.isSource(source)));
    }

    /** Returns the properties of this group that the sources have, as they are spelled there. */
    List<String> namesIn(Stream<PropertySource<?>> sources) {
        return sources.flatMap(PropertyGroup::names).filter(contains).distinct().sorted().toList();
    }

    /** Removes the properties from all sources. */
    void removeFrom(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        for (PropertySource<?> source : sources) {
            if (names(source).anyMatch(contains)) {
                sources.replace(source.getName(), withoutGroup(source));
            }
        }
    }

    /**
     * Returns a copy of a source without this group. Overriding the properties would not do,
     * because Spring has no value that stands for "not set".
     */
    private PropertySource<?> withoutGroup(PropertySource<?> source) {
        Map<String, Object> kept = new LinkedHashMap<>();
        if (source instanceof MapPropertySource map) {
            kept.putAll(map.getSource()); // these values remember their file and line
        } else {
            names(source).forEach(name -> kept.computeIfAbsent(name, source::getProperty));
        }
        kept.keySet().removeIf(contains);
        return source instanceof SystemEnvironmentPropertySource
                ? new SystemEnvironmentPropertySource(source.getName(), kept)
                : new OriginTrackedMapPropertySource(source.getName(), kept);
    }

    private static Stream<String> names(PropertySource<?> source) {
        return source instanceof EnumerablePropertySource<?> listed
                ? Stream.of(listed.getPropertyNames())
                : Stream.of();
    }
}
