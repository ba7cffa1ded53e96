package dev.minidynamo.cli.servers;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.cli.commands.TerminalText;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.MavenAdvice;
import dev.minidynamo.config.OperatingSystem;
import dev.minidynamo.config.SpellingSuggester;
import dev.minidynamo.store.storage.state.ForeignDirectoryException;

import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ThreadPoolBudget;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.boot.context.config.ConfigDataNotFoundException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.json.JsonParseException;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.boot.web.server.WebServerException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.PlaceholderResolutionException;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;

import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

import java.io.FileNotFoundException;
import java.io.PrintWriter;
import java.net.SocketException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports why a command failed. Prints an expected reason, such as an error on the command line, as
 * one sentence. Prints a bug with its stack trace.
 */
public final class CommandErrorPrinter
        implements IExecutionExceptionHandler,
                IParameterExceptionHandler,
                SpringBootExceptionReporter {

    /**
     * The message about a port in use names this variable if it has set the port, because the
     * variable is often meant for another program.
     */
    private static final String MANAGEMENT_PORT = "MANAGEMENT_SERVER_PORT";

    /**
     * Matches the credential in an argument such as {@code --token=x} or {@code http://me:x@host}.
     */
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?is)((?:secret|token|password)[= ]).+|(?<=://).*(?=@)");

    /** Returns our command for a word that other stores use, or null. */
    private static @Nullable String meantBy(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "set" -> "put";
            case "del", "rm" -> "delete";
            case "ls", "keys", "scan" -> "list";
            case "watch" -> "get KEY --watch";
            case "version" -> "--version";
            case "member", "members" -> "nodes";
            case "hints" ->
                    "status, which counts the hints, or explain KEY, which shows those of a key";
            case "ring" -> "nodes, which lists the members, or a node's route /debug/ring";
            case "ping", "info", "health", "endpoint" -> "status";
            case "kill", "restart", "pause", "resume", "split", "heal" -> "fault " + word;
            default -> null;
        };
    }

    /** Suppresses Spring's own report of a failure that has an expected reason. */
    @Override
    public boolean reportException(Throwable failure) {
        return ThreadLimit.noticeIn(failure) || expected(failure) != null;
    }

    @Override
    public int handleExecutionException(
            Exception failure, CommandLine command, ParseResult parsed) {
        return print(failure, command.getErr());
    }

    /** Reports a failure, and returns the exit status. */
    static int print(Exception failure, PrintWriter err) {
        CommandException expected = expected(failure);
        if (expected != null) {
            printSentence(expected.sentence(), err);
        } else if (!ThreadLimit.noticeIn(failure)) {
            failure.printStackTrace(err);
            err.flush();
        }
        return expected == null ? CommandException.UNAVAILABLE : expected.exitStatus();
    }

    /**
     * Reports an uncaught exception in the same way as Java, unless the system has refused to start
     * a thread, which {@link ThreadLimit} reports.
     */
    static void printUncaught(Thread thread, Throwable failure) {
        if (!ThreadLimit.noticeIn(failure)) {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(System.err);
        }
    }

    private static void printSentence(String sentence, PrintWriter err) {
        err.println("mini-dynamo: " + TerminalText.escape(MavenAdvice.addTo(sentence)));
    }

    @Override
    public int handleParseException(ParameterException error, String[] arguments) {
        // A later word may be one of our commands, as in "member list", and cause another error.
        String meant = arguments.length == 0 ? null : meantBy(arguments[0]);
        String sentence = meant == null ? sentence(error) : didYouMean(arguments[0], meant);
        for (String argument : arguments) {
            sentence = sentence.replace(argument, withoutCredential(argument));
        }
        printSentence(sentence, error.getCommandLine().getErr());
        return CommandException.USAGE;
    }

    private static String didYouMean(String typed, String meant) {
        return "unknown command \"%s\"; did you mean %s?".formatted(typed, meant);
    }

    private static String withoutCredential(String argument) {
        return CREDENTIAL.matcher(argument).replaceFirst("$1***");
    }

    private static String sentence(ParameterException error) {
        CommandLine command = error.getCommandLine();
        if (error instanceof UnmatchedArgumentException unmatched) {
            return unknown(command, withoutCredential(unmatched.getUnmatched().getFirst()));
        }
        if (error.getCause() instanceof IllegalArgumentException e) {
            String flag = ((OptionSpec) error.getArgSpec()).longestName().substring(2);
            String accepted = String.valueOf(e.getMessage());
            return CommandException.invalidValue(flag, error.getValue(), accepted).sentence();
        }
        String message = String.valueOf(error.getMessage()).strip().replaceFirst("\\.$", "");
        return message + "; see " + command.getCommandSpec().qualifiedName() + " --help.";
    }

    private static String unknown(CommandLine command, String argument) {
        String name = command.getCommandSpec().qualifiedName();
        if (!argument.startsWith("-")) {
            List<String> commands =
                    command.getSubcommands().values().stream()
                            .map(CommandLine::getCommandSpec)
                            .filter(spec -> !spec.usageMessage().hidden())
                            .map(CommandLine.Model.CommandSpec::name)
                            .toList();
            return commands.isEmpty()
                    ? "unexpected argument \"" + argument + "\"; see " + name + " --help."
                    : SpellingSuggester.nearest(argument.toLowerCase(Locale.ROOT), commands)
                            .map(near -> didYouMean(argument, near))
                            .orElse(
                                    "unknown command \"%s\"; the commands are %s."
                                            .formatted(argument, String.join(", ", commands)));
        }
        String flag = argument.split("=", 2)[0];
        List<String> flags =
                command.getCommandSpec().options().stream()
                        .filter(option -> !option.hidden())
                        .flatMap(option -> Stream.of(option.names()))
                        .filter(known -> known.startsWith("--"))
                        .map(known -> known.substring(2))
                        .toList();
        return "unknown flag "
                + flag
                + SpellingSuggester.nearest(flag.replaceFirst("^-+", ""), flags)
                        .map(near -> "; did you mean --" + near + "?")
                        .orElse("; see " + name + " --help.");
    }

    /**
     * Searches the causes of a failure for an expected reason, and returns it with a sentence for
     * users. Returns null if there is none; the failure is then a bug.
     */
    public static @Nullable CommandException expected(Throwable failure) {
        CommandException expected = null;
        for (Throwable e = failure; e != null && expected == null; e = e.getCause()) {
            expected = e instanceof CommandException itself ? itself : toCommandException(e);
        }
        return expected;
    }

    private static @Nullable CommandException toCommandException(Throwable reason) {
        if (reason instanceof PortInUseException taken) {
            String port = String.valueOf(taken.getPort());
            boolean management = port.equals(System.getenv(MANAGEMENT_PORT));
            return new CommandException(
                    CommandException.UNAVAILABLE,
                    "port %s%s is %s"
                            .formatted(
                                    port,
                                    management ? " (" + MANAGEMENT_PORT + ")" : "",
                                    InUseCheck.aboutPort(
                                            new HostPort("127.0.0.1", taken.getPort()), "")));
        }
        if (reason instanceof WebServerException
                && NestedExceptionUtils.getMostSpecificCause(reason) instanceof SocketException e) {
            // This must be the management port, because the address of the main port was tested
            // before the web server was created.
            return new CommandException(
                    CommandException.UNAVAILABLE,
                    "a port cannot be opened (%s); check management.server.address and management.server.port."
                            .formatted(e.getMessage()));
        }
        if (isRefusedThreadPool(reason)) {
            return new CommandException(
                    "the web server cannot start (%s); correct server.jetty.threads.max or .min."
                            .formatted(reason.getMessage()));
        }
        String sentence =
                switch (reason) {
                    case ForeignDirectoryException e -> e.getMessage();
                    case PlaceholderResolutionException e ->
                            "application.yaml uses " + e.getPlaceholder() + ", which is not set.";
                    // The messages of the parsers quote the text, which may be a credential.
                    case MarkedYAMLException e ->
                            "application.yaml is not valid YAML"
                                    + describePosition(e)
                                    + "; check the indentation, give each name once, and put the"
                                    + " value in single quotes.";
                    case JsonParseException _ ->
                            "SPRING_APPLICATION_JSON is not a valid JSON object.";
                    case BindException e when isRefusedValue(e) ->
                            "%s is not valid: %s."
                                    .formatted(
                                            e.getName(),
                                            NestedExceptionUtils.getMostSpecificCause(e)
                                                    .getMessage());
                    case ConfigDataNotFoundException e ->
                            "%s does not exist; correct spring.config.location, .additional-location or .import."
                                    .formatted(e.getReferenceDescription());
                    case InvalidConfigurationPropertyValueException e ->
                            "%s is not valid: %s".formatted(e.getName(), e.getReason());
                    case MutuallyExclusiveConfigurationPropertiesException e ->
                            String.join(" and ", e.getConfiguredNames())
                                    + " exclude each other; remove one of them.";
                    case CharacterCodingException _ -> "application.yaml is not UTF-8.";
                    case InvalidPathException e -> invalidPath(e, OperatingSystem.CURRENT);
                    case FileNotFoundException e ->
                            "a file cannot be read: " + e.getMessage() + ".";
                    case FileSystemException e -> "a file operation failed: " + e + ".";
                    default -> null;
                };
        return sentence == null ? null : new CommandException(sentence);
    }

    /** Whether Jetty has refused the size of its thread pool. It has no exception type for this. */
    private static boolean isRefusedThreadPool(Throwable reason) {
        StackTraceElement[] calls = reason.getStackTrace();
        return calls.length > 0
                && Stream.of(QueuedThreadPool.class, ThreadPoolBudget.class)
                        .anyMatch(type -> type.getName().equals(calls[0].getClassName()));
    }

    static String invalidPath(InvalidPathException e, OperatingSystem system) {
        String advice =
                system.encodesPathsByLocale()
                        ? "; if the locale does not support its characters, set LC_ALL=C.UTF-8"
                        : "";
        return "the path \"%s\" is not valid (%s)%s."
                .formatted(e.getInput(), e.getReason(), advice);
    }

    /** Whether Spring has refused the value of a property, and no cause has a better sentence. */
    private static boolean isRefusedValue(BindException e) {
        Throwable cause = e.getCause();
        return cause != null && expected(cause) == null;
    }

    private static String describePosition(MarkedYAMLException e) {
        Mark mark = e.getProblemMark();
        return mark == null
                ? ""
                : " at line " + (mark.getLine() + 1) + ", column " + (mark.getColumn() + 1);
    }
}
