package dev.minidynamo.cli.commands;

import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyWatch;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.HomePath;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A command that sends requests to running servers. Subclasses pass each result both as text, to
 * {@link #printLine}, and as JSON, to {@link #json}; only the requested format is printed. Warnings
 * have to be reported before {@link #json} is called, because the JSON includes them.
 */
@Command(mixinStandardHelpOptions = true)
abstract class AbstractClientCommand implements Callable<Integer> {

    static final int OK = 0;

    /** The exit status if the key does not exist or the operation failed. */
    static final int FAILED = 1;

    /** The exit status if no server could be reached. */
    static final int UNREACHABLE = 3;

    /** The exit status if a write has changed nothing because its condition is false. */
    static final int CONDITION_FAILED = 4;

    @Option(names = "--json", description = "Print the result as JSON.")
    boolean json;

    /**
     * Whether the command prints a series of states. The JSON of each state then takes one line.
     */
    private boolean watching;

    @Spec private @Nullable CommandSpec spec;

    /** The warnings that the next JSON has to repeat. */
    private final Set<String> warnings = new LinkedHashSet<>();

    /** The members that did not answer a read or list with {@code complete=true}. */
    private List<String> unheard = List.of();

    /** Runs the command and returns its exit status. */
    abstract int run() throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try {
            int status = run();
            if (status == OK) {
                requireWritten(out());
            }
            return status;
        } catch (CommandClient.RefusalException refused) {
            return reportRefusal(refused.answer);
        } catch (CommandException refused) {
            throw reported(refused, false);
        } catch (ClientException failed) {
            throw reported(
                    toCommandException(failed),
                    failed.kind() == ClientException.Kind.INDETERMINATE);
        }
    }

    private CommandException reported(CommandException refused, boolean indeterminate) {
        Map<String, String> problem = new TreeMap<>(Map.of("detail", refused.sentence()));
        if (indeterminate) {
            problem.put("outcome", RequestOutcome.INDETERMINATE.word());
        }
        json(Map.of("problem", problem));
        return refused;
    }

    /** Gives a failure of the client its exit status, and adds what the user can do about it. */
    static CommandException toCommandException(ClientException failure) {
        int status =
                switch (failure.kind()) {
                    case INVALID -> CommandException.USAGE;
                    case FAILED -> FAILED;
                    case UNREACHABLE, INDETERMINATE -> UNREACHABLE;
                };
        String advice =
                status == UNREACHABLE
                        ? CommandClient.NODE_ADVICE
                        : failure.isUnauthorized() ? CommandClient.TOKEN_ADVICE : "";
        return new CommandException(status, failure.sentence() + advice);
    }

    /**
     * Fails if an earlier write to the standard output failed. Print streams do not throw such
     * errors, but only record them.
     */
    static void requireWritten(PrintWriter out) {
        if (out.checkError() || System.out.checkError()) {
            throw new CommandException(FAILED, "the standard output could not be written.");
        }
    }

    final PrintWriter out() {
        return Objects.requireNonNull(spec).commandLine().getOut();
    }

    /** Prints a line of text, unless JSON was requested. */
    final void printLine(String text) {
        if (!json) {
            out().println(text);
        }
    }

    /** Prints a line that contains text from a server, with its control characters escaped. */
    final void printEscaped(String text) {
        printLine(TerminalText.escape(text));
    }

    /** Prints an object as JSON, with the warnings so far, if JSON was requested. */
    final void json(Object value) {
        if (json) {
            ObjectWriter writer =
                    watching ? jsonWriter() : jsonWriter().with(SerializationFeature.INDENT_OUTPUT);
            out().println(TerminalText.escapeJson(writer.writeValueAsString(withWarnings(value))));
        }
    }

    private Object withWarnings(Object value) {
        if (warnings.isEmpty()
                || !(JsonMapper.shared().valueToTree(value) instanceof ObjectNode result)) {
            return value;
        }
        warnings.forEach(result.withArrayProperty("warnings")::add);
        warnings.clear();
        if (!unheard.isEmpty()) {
            unheard.forEach(result.putArray("unheard")::add);
        }
        return result;
    }

    /**
     * Returns a JSON writer for the standard output. If the output is not UTF-8, the writer escapes
     * everything outside ASCII, so that terminals and PowerShell handle it correctly.
     */
    static ObjectWriter jsonWriter() {
        boolean utf8 = System.out.charset().equals(StandardCharsets.UTF_8);
        ObjectWriter writer = JsonMapper.shared().writer();
        return utf8 ? writer : writer.with(JsonWriteFeature.ESCAPE_NON_ASCII);
    }

    static ObjectNode newJsonObject() {
        return JsonMapper.shared().createObjectNode();
    }

    /**
     * Returns a progress line on the standard error. With {@code --json}, the line prints nothing,
     * so that it cannot end up in the JSON: a terminal mixes the standard output and error, and
     * {@code docker exec -it} may send both to one file.
     */
    final ProgressLine progressLine() {
        return new ProgressLine(!json && ProgressLine.isErrorTerminal());
    }

    final void printError(String text) {
        Objects.requireNonNull(spec)
                .commandLine()
                .getErr()
                .println("mini-dynamo: " + TerminalText.escape(text));
    }

    /** Prints a warning on the standard error, and keeps it for the JSON. */
    final void warn(String text) {
        warnings.add(text);
        printError(text);
    }

    /** Warns once if the user has asked for strict requests, and an answer was sloppy. */
    final void warnIfSloppy(ClientOptions.Mode mode, KeyClient nodes) {
        String warning = ClientOptions.Mode.SLOPPY_WARNING;
        if (mode.isStrict() && nodes.failover().hasSloppyAnswer() && !warnings.contains(warning)) {
            warn(warning);
        }
    }

    /** Returns a path that the user has given, with the home folder for a leading tilde. */
    final String resolveHome(String path) {
        String expanded = HomePath.expand(path);
        HomePath.warning(Stream.of(expanded)).ifPresent(this::warn);
        return expanded;
    }

    /**
     * Prints a warning on the standard output, as part of the result. If JSON was requested, the
     * warning goes into the JSON instead.
     */
    final void warnInResult(String text) {
        warnings.add(text);
        printEscaped(text);
    }

    /**
     * Warns if a write that the client has given up may still overwrite a later write, or if a read
     * may have missed a write.
     */
    final void printWarningsOf(KeyClient nodes) {
        if (!nodes.warning().isEmpty()) {
            warn(nodes.warning());
        }
        if (!nodes.gaps().warning().isEmpty()) {
            warn(nodes.gaps().warning());
            unheard = nodes.gaps().members();
        }
    }

    /**
     * Prints each new state of a read or list, until the command is interrupted or the reader of
     * its output has ended.
     */
    final int watch(KeyClient nodes, String path, StatePrinter printer) throws IOException {
        watching = true;
        KeyWatch.Listener listener =
                new KeyWatch.Listener() {
                    @Override
                    public void onState(ServerAnswer answer) throws IOException {
                        printer.print(answer);
                        // checkError() also flushes each of the two streams.
                        if (out().checkError() || System.out.checkError()) {
                            throw new IOException("the standard output could not be written");
                        }
                    }

                    @Override
                    public void onProblem(String sentence) {
                        printError(
                                sentence.isEmpty()
                                        ? "the reads succeed again."
                                        : sentence + " The command goes on trying.");
                    }

                    @Override
                    public boolean isListening() {
                        return !OutputPipe.hasLostItsReader();
                    }
                };
        try {
            new KeyWatch(nodes, path, listener).run();
            // The reader of the output has ended. The exit status is the same as if writing to the
            // output had failed.
            return FAILED;
        } catch (IOException output) {
            return StandardOutput.statusAfterError();
        }
    }

    interface StatePrinter {
        void print(ServerAnswer answer) throws IOException;
    }

    /** Whether the user has given this option. Otherwise it has its default value. */
    final boolean isGiven(String option) {
        return Objects.requireNonNull(spec).commandLine().getParseResult().hasMatchedOption(option);
    }

    final List<OptionSpec> givenOptions() {
        return Objects.requireNonNull(spec).commandLine().getParseResult().matchedOptions();
    }

    /** Reports a server's error answer, and returns the exit status. */
    final int reportRefusal(ServerAnswer response) {
        return reportRefusal(response, toCommandException(response.refusal()));
    }

    /** Reports an error answer with a sentence and an exit status of the command's own. */
    final int reportRefusal(ServerAnswer response, CommandException refusal) {
        if (json) {
            ObjectNode failure =
                    newJsonObject()
                            .put("url", response.server().name())
                            .put("status", response.status());
            json(failure.set("problem", response.json()));
        } else {
            printError(refusal.sentence());
        }
        return refusal.exitStatus();
    }
}
