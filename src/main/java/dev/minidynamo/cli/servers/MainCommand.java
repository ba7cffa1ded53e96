package dev.minidynamo.cli.servers;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.app.cluster.ClusterProgram;
import dev.minidynamo.app.node.NodeProgram;
import dev.minidynamo.cli.commands.BenchCommand;
import dev.minidynamo.cli.commands.DeleteCommand;
import dev.minidynamo.cli.commands.ExplainCommand;
import dev.minidynamo.cli.commands.ExportCommand;
import dev.minidynamo.cli.commands.FaultCommand;
import dev.minidynamo.cli.commands.GetCommand;
import dev.minidynamo.cli.commands.ImportCommand;
import dev.minidynamo.cli.commands.ListCommand;
import dev.minidynamo.cli.commands.LogCommand;
import dev.minidynamo.cli.commands.NodesCommand;
import dev.minidynamo.cli.commands.PutCommand;
import dev.minidynamo.cli.commands.ScenarioCommand;
import dev.minidynamo.cli.commands.StatusCommand;
import dev.minidynamo.cli.commands.VerifyCommand;
import dev.minidynamo.cli.launch.ArgumentCharsetDecoder;
import dev.minidynamo.cli.launch.OptimisingCompilerSwitch;
import dev.minidynamo.cli.launch.ProcessKind;
import dev.minidynamo.client.TimeLimitedHttpClient;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.DurationParser;
import dev.minidynamo.config.FlagOptions;
import dev.minidynamo.config.ServerFlag;
import dev.minidynamo.process.NonBlockingStdout;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The command line. Without a command, runs one node if {@code --id} is given, or else a whole
 * cluster.
 */
@Command(
        name = "mini-dynamo",
        description = {
            "A replicated key-value store, modelled on Amazon's Dynamo.",
            "",
            "Without a command, runs a whole cluster on this machine: the nodes in nodes.json, or"
                    + " three nodes if there is no such file. The dashboard is on"
                    + " http://localhost:8080. With --id, runs a single node."
        },
        footer = {
            "",
            "Every option except --id can also be set in the environment (DYNAMO_DATA_DIR) or in"
                + " application.yaml (dynamo.data-dir). Flags take precedence over the environment,"
                + " and the environment over the file."
        })
public final class MainCommand extends AbstractServerCommand {

    /** The commands, in the order of the help. */
    private static final List<Class<?>> COMMANDS =
            List.of(
                    AgentCommand.class,
                    DashboardCommand.class,
                    InitCommand.class,
                    PutCommand.class,
                    GetCommand.class,
                    DeleteCommand.class,
                    ExplainCommand.class,
                    ListCommand.class,
                    ExportCommand.class,
                    ImportCommand.class,
                    StatusCommand.class,
                    VerifyCommand.class,
                    LogCommand.class,
                    NodesCommand.class,
                    FaultCommand.class,
                    ScenarioCommand.class,
                    LessonsCommand.class,
                    BenchCommand.class,
                    StartCacheCommand.class,
                    AutoComplete.GenerateCompletion.class,
                    CommandLine.HelpCommand.class);

    private MainCommand() {}

    /** Runs a command, and then ends the process unless the command has started a server. */
    public static void run(String... args) {
        // The texts are English, so numbers must be formatted in English too.
        Locale.setDefault(Locale.ENGLISH);
        Thread.setDefaultUncaughtExceptionHandler(CommandErrorPrinter::printUncaught);
        ProcessKind kind = ProcessKind.of(args);
        if (kind.isServer()) {
            prepareServer();
        }
        if (kind == ProcessKind.SUPERVISOR) {
            // The switch starts Java's management server, for which the nodes should not wait.
            Thread.ofPlatform()
                    .name("compiler-switch")
                    .daemon()
                    .start(OptimisingCompilerSwitch::disable);
        }
        int status = execute(args);
        if (status != RUNNING) {
            if (!kind.isServer()) {
                TimeLimitedHttpClient.shutdownAll();
            }
            System.exit(status);
        }
        ThreadLimit.nameNextRefusal();
    }

    private static void prepareServer() {
        ThreadLimit.endAtNextRefusal();
        NonBlockingStdout.install();
        // Spring Boot's devtools would call main again, with Spring's arguments instead of ours,
        // while the nodes of the first call still have their ports.
        System.setProperty("spring.devtools.restart.enabled", "false");
        // Without this, Java calls a restarted container at its old address for 30 seconds.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    /** Runs a command and returns its exit status, or {@link #RUNNING} if it is a server. */
    private static int execute(String... args) {
        try {
            String[] words = CommandLineFlags.normalise(ArgumentCharsetDecoder.typed(args));
            return commandLine(words).execute(words);
        } catch (CommandException e) {
            return CommandErrorPrinter.print(e, ArgumentCharsetDecoder.writer(System.err));
        }
    }

    @Override
    void start(CommandLineFlags flags) {
        if (flags.has("id")) {
            new NodeProgram(flags).run();
        } else {
            new ClusterProgram(flags).run();
        }
    }

    /** Returns the Picocli command line for these arguments, with our error messages. */
    public static CommandLine commandLine(String... args) {
        CommandLine line = new CommandLine(new MainCommand());
        commandsFor(args).forEach(line::addSubcommand);
        FlagOptions.addTo(line.getCommandSpec(), ServerFlag.Command.MAIN);
        line.getSubcommands().values().forEach(MainCommand::complete);
        CommandErrorPrinter errorPrinter = new CommandErrorPrinter();
        line.setParameterExceptionHandler(errorPrinter);
        line.setExecutionExceptionHandler(errorPrinter);
        line.setExecutionStrategy(parsed -> {
            refuseWordsBeforeCommands(parsed);
            return new CommandLine.RunLast().execute(parsed);
        });
        line.setOut(ArgumentCharsetDecoder.writer(System.out));
        line.setErr(ArgumentCharsetDecoder.writer(System.err));
        line.setUsageHelpAutoWidth(true);
        Map<String, IHelpSectionRenderer> help = line.getHelpSectionMap();
        help.put(
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                all -> all.description() + System.lineSeparator());
        line.setHelpSectionMap(help);
        line.registerConverter(Duration.class, DurationParser::parse);
        // The value of an option may be the name of a command, as in --data-dir=export.
        line.setAllowSubcommandsAsOptionParameters(true);
        line.setExpandAtFiles(false); // a key or a value may begin with an @
        return line;
    }

    /**
     * Returns only the commands that the arguments can name, because Picocli takes long to read the
     * options of all. The help, error messages and the completion script need all.
     */
    private static List<Class<?>> commandsFor(String... args) {
        if (Stream.of(args).allMatch(word -> word.startsWith("--") && !word.startsWith("--help"))) {
            return List.of();
        }
        for (Class<?> command : COMMANDS) {
            if (args[0].equals(command.getAnnotation(Command.class).name())
                    && command != AutoComplete.GenerateCompletion.class
                    && command != CommandLine.HelpCommand.class) {
                return List.of(command);
            }
        }
        return COMMANDS;
    }

    /** Adds to a command what its annotations do not say. */
    private static void complete(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        switch (spec.name()) {
            case "agent" -> FlagOptions.addTo(spec, ServerFlag.Command.AGENT);
            case "console" -> FlagOptions.addTo(spec, ServerFlag.Command.CONSOLE);
            case "simulate" -> FlagOptions.addTo(spec, ServerFlag.Command.SIMULATE);
            case "generate-completion" ->
                    spec.usageMessage().description("Print a completion script for bash and zsh.");
            case "help" ->
                    spec.usageMessage()
                            .header(new String[0])
                            .description("Shows the help of a command.");
            default -> {}
        }
        // Only the commands that start servers accept unknown arguments, which may be Spring's
        // flags. This is set for each command, because Picocli may pass the setting on to
        // subcommands.
        command.setUnmatchedArgumentsAllowed(command.getCommand() instanceof AbstractServerCommand);
    }

    /**
     * Refuses options and arguments before the name of a command. Only the last command of a line
     * runs, so they would be ignored silently.
     */
    private static void refuseWordsBeforeCommands(ParseResult parsed) {
        for (ParseResult before = parsed; before.hasSubcommand(); before = before.subcommand()) {
            CommandSpec command = before.subcommand().commandSpec();
            Optional<String> word =
                    Stream.concat(
                                    before.unmatched().stream(),
                                    before.matchedOptions().stream()
                                            .filter(option ->
                                                    !option.usageHelp() && !option.versionHelp())
                                            .map(option -> option.names()[0]))
                            .findFirst();
            if (word.isPresent()) {
                String name = word.get().split("=", 2)[0];
                throw new ParameterException(
                        command.commandLine(),
                        "%s stands before the command %s, but the command must come first"
                                .formatted(name, command.name()));
            }
        }
    }
}
