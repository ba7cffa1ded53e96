package dev.minidynamo.config;

import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.ConverterNotFoundException;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Binds the properties that begin with {@code dynamo.} to a record. Reports an error in one
 * sentence: the setting, its value, and which values are valid.
 */
public final class SettingsBinder {

    static final String PREFIX = "dynamo";

    /**
     * Spring's names for the two sources that users type: flags and environment variables. In their
     * values, {@code ${NAME}} is plain text. In a file, the value of {@code NAME} replaces it.
     */
    private static final Set<String> PLAIN_TEXT_SOURCES =
            Set.of(
                    CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME,
                    StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);

    private static final Pattern DYNAMO_PREFIX = Pattern.compile("(?i)dynamo[._]");
    private static final Pattern INTERVAL = Pattern.compile("interval\\((.+)\\)");
    private static final GenericConversionService CONVERTERS = new GenericConversionService();

    static {
        addConverter(Boolean.class, SettingsBinder::parseBoolean);
        addConverter(Integer.class, SettingsBinder::parseInteger);
        addConverter(Duration.class, DurationParser::parse);
        addConverter(HostPort.class, HostPort::parse);
        addConverter(SyncMode.class, SettingsBinder::parseSyncMode);
        addConverter(QuorumMode.class, SettingsBinder::parseQuorumMode);
    }

    /** A value in which {@code ${NAME}} is not replaced. */
    private record PlainText(String text) {}

    private SettingsBinder() {}

    /** Binds the properties to a record. An empty value stands for the default. */
    public static <T> T bind(ConfigurableEnvironment environment, Class<T> type) {
        try {
            return new Binder(
                            ConfigurationPropertySources.from(withPlainTexts(environment)),
                            value -> resolve(value, environment),
                            CONVERTERS)
                    .bindOrCreate(PREFIX, type);
        } catch (BindException e) {
            throw explained(e);
        }
    }

    /** Returns the text of a value, or null if it is empty. */
    private static @Nullable Object resolve(
            @Nullable Object value, ConfigurableEnvironment environment) {
        // The binder passes a text again after it has split it into a list.
        if (value == null || value instanceof Collection<?>) {
            return value;
        }
        String text =
                value instanceof PlainText plain
                        ? plain.text()
                        : environment.resolveRequiredPlaceholders(value.toString());
        return text.isBlank() ? null : text;
    }

    /** Whether {@code ${NAME}} is plain text in the values of a source. */
    static boolean isPlainText(PropertySource<?> source) {
        return PLAIN_TEXT_SOURCES.contains(source.getName());
    }

    /** Returns the sources of properties, in which flags and variables are {@link PlainText}. */
    private static MutablePropertySources withPlainTexts(ConfigurableEnvironment environment) {
        MutablePropertySources sources =
                new MutablePropertySources(environment.getPropertySources());
        for (String name : PLAIN_TEXT_SOURCES) {
            if (sources.get(name) instanceof EnumerablePropertySource<?> enumerable) {
                boolean variables = enumerable instanceof SystemEnvironmentPropertySource;
                Map<String, Object> texts = new LinkedHashMap<>();
                for (String property : enumerable.getPropertyNames()) {
                    String text = String.valueOf(enumerable.getProperty(property));
                    texts.put(property, new PlainText(text));
                }
                sources.replace(
                        name,
                        variables
                                ? new SystemEnvironmentPropertySource(name, texts)
                                : new MapPropertySource(name, texts));
            }
        }
        return sources;
    }

    /**
     * Returns the names of the flags and environment variables whose value contains a {@code
     * ${NAME}}. Only in a file is such a placeholder replaced.
     */
    public static Set<String> withPlaceholders(ConfigurableEnvironment environment) {
        Set<String> names = new TreeSet<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (isPlainText(source) && source instanceof EnumerablePropertySource<?> enumerable) {
                for (String name : enumerable.getPropertyNames()) {
                    String text = String.valueOf(enumerable.getProperty(name));
                    if (DYNAMO_PREFIX.matcher(name).lookingAt() && text.contains("${")) {
                        names.add(name.replaceFirst("^dynamo\\.", "--"));
                    }
                }
            }
        }
        return names;
    }

    private static RuntimeException explained(BindException failure) {
        String property = failure.getName().toString().replaceFirst(PREFIX + "\\.?", "");
        String name =
                ServerFlag.ofProperty(property)
                        .map(flag -> flag.names().getFirst())
                        .orElse(property);
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConversionFailedException e && e.getCause() != null) {
                String accepted = String.valueOf(e.getCause().getMessage());
                return CommandException.invalidValue(name, String.valueOf(e.getValue()), accepted);
            }
        }
        return failure.getCause() instanceof ConverterNotFoundException
                ? new CommandException(name + " must not be a single value; see docs/cli.md.")
                : failure;
    }

    /**
     * Registers {@code parse} for all settings of this type. If a text is not valid, {@code parse}
     * throws an {@link IllegalArgumentException} whose message describes the valid values.
     */
    private static <T> void addConverter(Class<T> type, Function<String, T> parse) {
        CONVERTERS.addConverter(String.class, type, text -> parse.apply(text.strip()));
    }

    /** Parses a boolean, in the spellings of the first Mini Dynamo and of YAML. */
    private static Boolean parseBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1", "yes", "on" -> true;
            case "false", "f", "0", "no", "off" -> false;
            default -> throw new IllegalArgumentException("true or false");
        };
    }

    private static Integer parseInteger(String text) {
        try {
            return Integer.valueOf(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("a whole number", e);
        }
    }

    private static SyncMode parseSyncMode(String text) {
        Matcher interval = INTERVAL.matcher(text);
        long millis = interval.matches() ? DurationParser.parse(interval.group(1)).toMillis() : 0;
        return switch (text) {
            case "always" -> SyncMode.ALWAYS;
            case "os" -> new SyncMode.Os();
            case String _ when millis > 0 -> new SyncMode.Interval(millis);
            default -> throw new IllegalArgumentException("always, interval(100ms) or os");
        };
    }

    private static QuorumMode parseQuorumMode(String text) {
        return switch (text) {
            case "sloppy" -> QuorumMode.SLOPPY;
            case "strict" -> QuorumMode.STRICT;
            default -> throw new IllegalArgumentException("sloppy or strict");
        };
    }
}
