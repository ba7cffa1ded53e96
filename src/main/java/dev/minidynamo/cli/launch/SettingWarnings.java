package dev.minidynamo.cli.launch;

import dev.minidynamo.server.config.SettingsBinder;

import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings that are valid, but probably not what the user wants. */
final class SettingWarnings {

    private static final Pattern SECRET =
            Pattern.compile("(?i)(--|-D)dynamo\\.(secret|other[-_]?secret|api[-_]?token)(?==|$)");

    private SettingWarnings() {}

    /** Returns the warnings. {@code visible} are the arguments of Java that other users can see. */
    static List<String> of(ConfigurableEnvironment environment, List<String> visible) {
        List<String> warnings = new ArrayList<>();
        Set<String> plain = SettingsBinder.plainTexts(environment).keySet();
        if (!plain.isEmpty()) {
            warnings.add(
                    String.join(", ", plain)
                            + " contains ${...}, which is plain text there. Only application.yaml"
                            + " replaces it by the value of a variable.");
        }
        Stream.concat(flags(environment), visible.stream().filter(word -> word.startsWith("-D")))
                .map(SECRET::matcher)
                .filter(Matcher::lookingAt)
                .forEach(secret ->
                        warnings.add(
                                secret.group()
                                        + " is on the command line, where other users of this"
                                        + " machine can see it. Set it in the environment or in"
                                        + " application.yaml."));
        return warnings;
    }

    private static Stream<String> flags(ConfigurableEnvironment environment) {
        return environment
                                .getPropertySources()
                                .get(CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME)
                        instanceof CommandLinePropertySource<?> flags
                ? Stream.of(flags.getPropertyNames()).map(name -> "--" + name)
                : Stream.of();
    }
}
