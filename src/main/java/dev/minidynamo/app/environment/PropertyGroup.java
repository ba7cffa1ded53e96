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
import java.util.stream.Stream;

/** Properties that are chosen by the beginnings of their names, in any spelling and any source. */
public final class PropertyGroup {

    private final Predicate<String> contains;

    private PropertyGroup(Predicate<String> contains) {
        this.contains = contains;
    }

    public static PropertyGroup startingWith(String... beginnings) {
        List<String> normalised = Stream.of(beginnings).map(PropertyGroup::normalise).toList();
        return new PropertyGroup(name -> normalised.stream().anyMatch(normalise(name)::startsWith));
    }

    /** Returns a name without the differences between a property and its variable. */
    public static String normalise(String name) {
        return name.replaceAll("[-_.\\[]", "").toLowerCase(Locale.ROOT);
    }

    /** Returns this group without one property. Longer names that begin with its name stay. */
    public PropertyGroup except(String property) {
        String excluded = normalise(property);
        return new PropertyGroup(contains.and(name -> !normalise(name).equals(excluded)));
    }

    /** Returns the properties that the user has set, as the user has spelled them. */
    public List<String> givenIn(ConfigurableEnvironment environment) {
        return environment.getPropertySources().stream()
                .filter(source -> !ProductDefaults.isSource(source))
                .flatMap(PropertyGroup::names)
                .filter(contains)
                .distinct()
                .sorted()
                .toList();
    }

    /** Removes the properties from all sources. Must run before autoconfiguration. */
    public void removeFrom(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        for (PropertySource<?> source : sources) {
            if (names(source).anyMatch(contains)) {
                sources.replace(source.getName(), withoutGroup(source));
            }
        }
    }

    /** Returns a copy, because no value of a property means that it is not set. */
    private PropertySource<?> withoutGroup(PropertySource<?> source) {
        Map<String, Object> kept = new LinkedHashMap<>();
        if (source instanceof MapPropertySource map) {
            kept.putAll(map.getSource()); // with the file and line of each value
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
