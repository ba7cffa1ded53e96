package dev.minidynamo.config;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.UnmatchedArgumentException;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The flags that were given on the command line. They become Spring properties.
 *
 * @param values the values of our own flags, by their names without dashes
 * @param properties flags for Spring Boot, such as {@code --server.port=8090}
 */
public record CommandLineFlags(Map<String, String> values, List<String> properties) {

    private static final Pattern LONG_FLAG =
            Pattern.compile("--?([A-Za-z][A-Za-z0-9_-]+)(=.*)?", Pattern.DOTALL);

    private static final Pattern PROPERTY =
            Pattern.compile("--([\\w-]+\\.[\\w.\\[\\]-]+)(=.*)?", Pattern.DOTALL);

    /** The first words of the usual properties. */
    static final List<String> PREFIXES =
            List.of("dynamo", "server", "spring", "logging", "management");

    /**
     * The arguments that keep Spring Boot from reacting to the environment variable {@code
     * DEBUG=1}, which is often meant for other programs.
     */
    private static final List<String> NO_DEBUG_ARGUMENTS =
            List.of("--debug=false", "--trace=false");

    /**
     * Rewrites flags in the style of the first Mini Dynamo, which was written in Go: {@code
     * -data_dir} becomes {@code --data-dir}. Leaves everything after a {@code --} unchanged.
     */
    public static String[] normalise(String... arguments) {
        List<String> normalised = new ArrayList<>();
        boolean beforeDoubleDash = true;
        for (String argument : arguments) {
            beforeDoubleDash = beforeDoubleDash && !argument.equals("--");
            Matcher matcher = LONG_FLAG.matcher(argument);
            normalised.add(beforeDoubleDash && matcher.matches() ? rewritten(matcher) : argument);
        }
        return normalised.toArray(String[]::new);
    }

    private static String rewritten(Matcher matcher) {
        String value = matcher.group(2);
        return "--" + matcher.group(1).replace('_', '-') + (value == null ? "" : value);
    }

    /**
     * Returns the flags of a command. {@code others} are the arguments that are no options of it.
     * Fails if they contain anything but Spring properties.
     */
    public static CommandLineFlags of(CommandSpec spec, List<String> others) {
        checkCredentials(others.stream().filter(flag -> isProperty(flag, spec)).toList());
        List<String> unknown = others.stream().filter(flag -> !isProperty(flag, spec)).toList();
        if (!unknown.isEmpty()) {
            throw new UnmatchedArgumentException(spec.commandLine(), unknown);
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            Object value = option.getValue();
            if (value != null) {
                values.put(option.longestName().substring(2), value.toString());
            }
        }
        for (String name : values.keySet()) {
            // Spring would join the two values with a comma, which is right only for lists.
            if (!isList(name) && hasProperty(others, name)) {
                throw new CommandException(
                        "%s is given twice, as --%1$s and as --dynamo.%1$s.".formatted(name));
            }
        }
        return new CommandLineFlags(values, List.copyOf(others));
    }

    /**
     * Refuses a credential whose value is a separate argument, which an error would show, or that
     * is given twice, because Spring would join the values.
     */
    private static void checkCredentials(List<String> properties) {
        Set<String> seen = new HashSet<>();
        for (String property : properties) {
            String name = property.split("=", 2)[0];
            if (CredentialCheck.isCredential(name) && (name.equals(property) || !seen.add(name))) {
                throw new CommandException("give %s once, as %1$s=VALUE.".formatted(name));
            }
        }
    }

    private static boolean isList(String name) {
        return ServerFlag.ofProperty(name)
                .filter(flag -> flag.kind() == ServerFlag.Kind.LIST)
                .isPresent();
    }

    /**
     * Whether an argument is a Spring property. Any name with a dot counts as one, with two
     * exceptions: one of our flags with a dot in place of its dash, such as {@code --data.dir}, and
     * a misspelled common prefix, such as {@code --sever.port}.
     */
    private static boolean isProperty(String argument, CommandSpec spec) {
        Matcher property = PROPERTY.matcher(argument);
        if (!property.matches()) {
            return false;
        }
        String name = property.group(1).toLowerCase(Locale.ROOT);
        String prefix = name.substring(0, name.indexOf('.'));
        return spec.findOption("--" + name.replace('.', '-')) == null
                && PREFIXES.stream().noneMatch(known -> SpellingSuggester.isTypoOf(prefix, known));
    }

    /** Whether a setting is on the command line, as a flag or as a property. */
    public boolean has(String name) {
        return values.containsKey(name) || hasProperty(properties, name);
    }

    private static boolean hasProperty(List<String> properties, String name) {
        return properties.stream()
                .anyMatch(property -> property.startsWith("--dynamo." + name + "="));
    }

    /** Returns these flags and one more property, such as {@code --server.port=8090}. */
    public CommandLineFlags with(String property) {
        return new CommandLineFlags(
                values, Stream.concat(properties.stream(), Stream.of(property)).toList());
    }

    /** Returns the flags as Spring arguments, which take precedence over all other sources. */
    public String[] asSpringArguments() {
        values.forEach((name, value) -> {
            if (value.isBlank()) {
                throw CommandException.invalidValue(
                        name, value, "a value; without one, omit the flag");
            }
        });
        Stream<String> flagArguments =
                values.entrySet().stream()
                        .map(flag -> "--dynamo." + flag.getKey() + "=" + flag.getValue());
        return Stream.of(NO_DEBUG_ARGUMENTS.stream(), flagArguments, properties.stream())
                .flatMap(arguments -> arguments)
                .toArray(String[]::new);
    }

    /** Returns the flags that the nodes of this process inherit, as arguments of a command line. */
    public List<String> inherited() {
        Stream<String> flagArguments =
                values.entrySet().stream()
                        .filter(flag -> isInherited(flag.getKey()))
                        .map(flag -> "--" + flag.getKey() + "=" + flag.getValue());
        Stream<String> others =
                properties.stream()
                        .filter(property ->
                                isInherited(property.replaceFirst("=.*", "").substring(2)));
        return Stream.concat(flagArguments, others).toList();
    }

    /** The properties of this process's own web servers are never inherited. */
    private static boolean isInherited(String name) {
        return !name.startsWith("server.")
                && !name.startsWith("management.server.")
                && ServerFlag.ofProperty(name.replaceFirst("^dynamo\\.", ""))
                        .filter(flag -> flag.children() == ServerFlag.Children.OWN)
                        .isEmpty();
    }
}
