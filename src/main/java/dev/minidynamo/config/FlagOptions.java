package dev.minidynamo.config;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.Map;
import java.util.Stack;

/**
 * Turns each {@link ServerFlag} into an option of Picocli. Picocli reads all values as text,
 * because they are checked later, together with the settings from the other sources.
 */
public final class FlagOptions {

    private FlagOptions() {}

    /** Adds the flags of a command to Picocli's model of that command. */
    public static void addTo(CommandSpec spec, ServerFlag.Command command) {
        ServerFlag.ALL.stream()
                .filter(flag -> flag.commands().contains(command))
                .forEach(flag -> spec.addOption(optionOf(flag)));
    }

    private static OptionSpec optionOf(ServerFlag flag) {
        OptionSpec.Builder option =
                OptionSpec.builder(
                                flag.names().stream()
                                        .map(name -> "--" + name)
                                        .toArray(String[]::new))
                        .type(String.class)
                        .paramLabel(flag.label())
                        .description(flag.help())
                        .hidden(flag.help().isEmpty())
                        .required(flag.kind() == ServerFlag.Kind.REQUIRED);
        if (flag.kind() == ServerFlag.Kind.SWITCH || flag.kind() == ServerFlag.Kind.OBSOLETE) {
            option.arity("0..1").fallbackValue("true").preprocessor(FlagOptions::skipNextFlag);
        }
        return option.build();
    }

    /** Keeps Picocli from taking the next command or Spring property as the value of a switch. */
    @SuppressWarnings("JdkObsolete") // Picocli passes a Stack
    private static boolean skipNextFlag(
            Stack<String> rest, CommandSpec command, ArgSpec flag, Map<String, Object> parser) {
        if (!rest.isEmpty()
                && (rest.peek().startsWith("--")
                        || command.subcommands().containsKey(rest.peek()))) {
            rest.push("true");
        }
        return false;
    }
}
