package dev.minidynamo.server.config;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Refuses properties that begin with {@code dynamo.}, and environment variables that begin with
 * {@code DYNAMO_}, if there is no setting with that name. Without this check, misspelt settings
 * would be ignored silently.
 */
public final class UnknownSettingsCheck {

    private static final List<Class<? extends Record>> SETTINGS =
            List.of(Settings.class, NodesFile.Fields.class);
    private static final Set<String> IGNORED_SETTINGS = Set.of("startcache", "kvsnap", "hintwal");
    private static final Pattern SETTING = Pattern.compile("(?i)dynamo[._]([^.\\[]+).*");

    /**
     * The names of environment variables that are not settings of this program. Kubernetes and
     * Docker set some of them for a service with the name dynamo; start scripts often use the
     * others.
     */
    private static final Pattern FOREIGN_VARIABLE =
            Pattern.compile(
                    "DYNAMO_(.+_)?(SERVICE_HOST|SERVICE_PORT.*|PORT|PORT_\\d.*|NAME|ENV_.*|HOME|VERSION|OPTS)");

    private UnknownSettingsCheck() {}

    /** Fails if any source of settings contains an unknown setting. */
    public static void check(ConfigurableEnvironment environment) {
        Map<String, String> known = new HashMap<>();
        for (Class<?> type : SETTINGS) {
            for (RecordComponent setting : type.getRecordComponents()) {
                String name = setting.getName();
                known.put(normalise(name), DataObjectPropertyName.toDashedForm(name));
            }
        }
        environment.getPropertySources().stream()
                .filter(EnumerablePropertySource.class::isInstance)
                .flatMap(source ->
                        Stream.of(((EnumerablePropertySource<?>) source).getPropertyNames()))
                .filter(name -> !FOREIGN_VARIABLE.matcher(name).matches())
                .forEach(name -> {
                    Matcher setting = SETTING.matcher(name);
                    if (setting.matches()) {
                        requireKnown(name, normalise(setting.group(1)), known);
                    }
                });
    }

    private static void requireKnown(String given, String normalised, Map<String, String> known) {
        if (!known.containsKey(normalised) && !IGNORED_SETTINGS.contains(normalised)) {
            throw new CommandException(
                    SpellingSuggester.nearest(normalised, known.keySet())
                            .map(near -> "; did you mean " + known.get(near) + "?")
                            .map(advice -> "unknown setting " + given + advice)
                            .orElse("unknown setting " + given + "; see --help."));
        }
    }

    /** Returns a name without the differences between its spellings. */
    private static String normalise(String name) {
        return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }
}
