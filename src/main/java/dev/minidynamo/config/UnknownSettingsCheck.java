package dev.minidynamo.config;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds properties that begin with {@code dynamo.}, and environment variables that begin with
 * {@code DYNAMO_}, that no setting would read. Without this check, they would be ignored silently.
 */
public final class UnknownSettingsCheck {

    private static final List<Class<? extends Record>> SETTINGS =
            List.of(Settings.class, NodesFile.Fields.class);
    private static final Pattern SETTING =
            Pattern.compile("(?i)dynamo[._](?<name>[^.\\[]+?)(?<part>[.\\[].*|_\\d+(_.*)?)?");

    /**
     * From this length on, a name with two wrong letters counts as a typing error. A shorter name
     * is probably another word: "role" differs from "mode" in two letters.
     */
    private static final int LONG_NAME = 8;

    /**
     * The names of environment variables that are not settings of this program. Kubernetes and
     * Docker set some of them for a service with the name dynamo; start scripts often use the
     * others.
     */
    private static final Pattern FOREIGN_VARIABLE =
            Pattern.compile(
                    "DYNAMO_(.+_)?(SERVICE_HOST|SERVICE_PORT.*|PORT|PORT_\\d.*|NAME|ENV_.*|HOME|VERSION|OPTS)");

    private UnknownSettingsCheck() {}

    /**
     * Fails if any source of settings contains an unknown setting. An environment variable may be
     * meant for another program, so it fails only if its name is close to that of a setting.
     *
     * @return a warning for each other unknown variable
     */
    public static List<String> check(ConfigurableEnvironment environment) {
        Map<String, RecordComponent> known = new TreeMap<>();
        for (Class<?> type : SETTINGS) {
            for (RecordComponent setting : type.getRecordComponents()) {
                known.put(normalise(setting.getName()), setting);
            }
        }
        List<String> warnings = new ArrayList<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                boolean variables = source instanceof SystemEnvironmentPropertySource;
                for (String given : enumerable.getPropertyNames()) {
                    if (!isAccepted(given, known, variables)) {
                        warnings.add(given + " is no setting of Mini Dynamo; it is ignored.");
                    }
                }
            }
        }
        return warnings;
    }

    /**
     * Returns true if the name is accepted, and false if it deserves a warning. Throws if it is
     * certainly a mistake.
     */
    private static boolean isAccepted(
            String given, Map<String, RecordComponent> known, boolean variable) {
        Matcher parts = SETTING.matcher(given);
        if (!parts.matches() || FOREIGN_VARIABLE.matcher(given).matches()) {
            return true;
        }
        String name = normalise(parts.group("name"));
        RecordComponent setting = known.get(name);
        if (setting != null && parts.group("part") != null && setting.getType() != List.class) {
            throw new CommandException(
                    "%s must be a single value, but %s is given."
                            .formatted(dashed(setting), given));
        }
        if (setting != null || ServerFlag.OBSOLETE_NAMES.contains(name)) {
            return true;
        }
        Optional<String> nearest = SpellingSuggester.nearest(name, known.keySet());
        boolean close =
                nearest.filter(near ->
                                name.length() >= LONG_NAME
                                        || SpellingSuggester.isTypoOf(name, near))
                        .isPresent();
        if (variable && !close) {
            return false;
        }
        throw new CommandException(
                "unknown setting "
                        + given
                        + nearest.map(known::get)
                                .map(near -> "; did you mean " + dashed(near) + "?")
                                .orElse("; see --help."));
    }

    private static String dashed(RecordComponent setting) {
        return DataObjectPropertyName.toDashedForm(setting.getName());
    }

    /** Returns a name without the differences between its spellings. */
    private static String normalise(String name) {
        return name.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
    }
}
