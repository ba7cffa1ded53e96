package dev.minidynamo.cli.commands;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.api.ControlResult;
import dev.minidynamo.api.FaultList;
import dev.minidynamo.client.ControlApi;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DurationParser;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** {@code fault}: has the dashboard cause a fault, list the faults, or end all of them. */
@Command(
        name = "fault",
        description = {
            "Causes a fault in the cluster of a dashboard, and waits until the nodes have noticed"
                    + " it. Without an action, lists the faults in force.",
            "",
            "  kill ID            ends the process of a node with SIGKILL",
            "  restart ID         starts a new process for a node",
            "  pause ID           stops the process of a node with SIGSTOP",
            "  resume ID          lets a paused node continue",
            "  slow ID DELAY      delays all links of a node, as in: fault slow n3 300ms",
            "  slow ID ID DELAY   delays the link between two nodes",
            "  cut ID ID          cuts the link between two nodes",
            "  split ID...        separates these nodes from the others",
            "  split              separates the first half of the nodes from the others",
            "  heal               ends all faults, and waits until the cluster is settled",
            "",
            "The faults of links last ten minutes, even if their nodes restart."
        })
public final class FaultCommand extends AbstractClientCommand {

    /** Longer than an action and the dashboard's own wait, which says what is still missing. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The longest duration that the dashboard allows, which is enough for a demonstration. */
    private static final int DEFAULT_SECONDS = 600;

    private static final ControlRequests.Wait UNTIL_NOTICED = new ControlRequests.Wait(true);

    /** The actions, for help and completion. */
    public static final class Actions implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return List.of("kill", "restart", "pause", "resume", "slow", "cut", "split", "heal")
                    .iterator();
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ACTION",
            completionCandidates = Actions.class,
            description = "One of: ${COMPLETION-CANDIDATES}.")
    private @Nullable String action;

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "The nodes, and for slow the delay of each message.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "How long slow, cut or split lasts, from 1 to 600 (default: 600).")
    private @Nullable Integer seconds;

    @Mixin private final ClientOptions.Dashboard dashboard = new ClientOptions.Dashboard();
    @Mixin private final ClientOptions.Secret secret = new ClientOptions.Secret();

    @Override
    int run() {
        if (action == null) {
            requireNoSeconds();
            FaultList faults =
                    client(ClientOptions.TIMEOUT).askDashboard(ControlApi::faults).value();
            json(faults);
            FaultListText.lines(faults).forEach(this::printEscaped);
        } else {
            ControlResult result = client(TIMEOUT).askDashboard(request(action)).value();
            json(result);
            printEscaped(result.detail());
        }
        return OK;
    }

    private CommandClient client(Duration timeout) {
        return new CommandClient(List.of(dashboard.url()), timeout, secret.token());
    }

    private Function<ControlApi, NodeResult<ControlResult>> request(String verb) {
        return switch (verb) {
            case "kill", "restart", "pause", "resume" -> {
                requireNoSeconds();
                requireArguments(1, 1, arguments.isEmpty() ? "a node" : "exactly one node", "n2");
                NodeId node = node(arguments.getFirst());
                yield control -> control.act(node, verb, UNTIL_NOTICED);
            }
            case "slow" -> {
                requireArguments(2, 3, "one or two nodes and a delay", "n3 300ms");
                yield link(verb, arguments.subList(0, arguments.size() - 1), delayMillis());
            }
            case "cut" -> {
                requireArguments(2, 2, "two nodes", "n1 n2");
                yield link(verb, arguments, null);
            }
            case "split" -> {
                List<String> side = arguments.isEmpty() ? null : arguments;
                yield control -> control.split(new ControlRequests.Split(side, seconds, true));
            }
            case "heal" -> {
                requireNoSeconds();
                if (!arguments.isEmpty()) {
                    throw new CommandException(
                            "fault heal applies to the whole cluster; leave out \"%s\"."
                                    .formatted(String.join(" ", arguments)));
                }
                yield control -> control.heal(UNTIL_NOTICED);
            }
            default ->
                    throw CommandException.invalidValue(
                            "the action", verb, "one of " + String.join(", ", new Actions()));
        };
    }

    private Function<ControlApi, NodeResult<ControlResult>> link(
            String kind, List<String> ends, @Nullable Integer delayMillis) {
        ControlRequests.Link request =
                new ControlRequests.Link(
                        node(ends.getFirst()).value(),
                        ends.size() == 1 ? null : node(ends.getLast()).value(),
                        kind,
                        delayMillis,
                        null,
                        Objects.requireNonNullElse(seconds, DEFAULT_SECONDS),
                        true);
        return control -> control.disturb(request);
    }

    private int delayMillis() {
        String text = arguments.getLast();
        try {
            Duration delay = DurationParser.parse(text);
            if (delay.compareTo(Duration.ofMinutes(1)) <= 0 && delay.toMillis() > 0) {
                return (int) delay.toMillis();
            }
        } catch (IllegalArgumentException e) {
            // The exception below reports the invalid text.
        }
        throw CommandException.invalidValue(
                "the delay", text, "a duration from 1ms to 60s, such as 300ms");
    }

    private void requireArguments(int min, int max, String needed, String example) {
        if (arguments.size() < min || arguments.size() > max) {
            throw new CommandException(
                    "fault %1$s needs %2$s, as in: fault %1$s %3$s."
                            .formatted(action, needed, example));
        }
    }

    private void requireNoSeconds() {
        if (seconds != null) {
            throw new CommandException("--seconds applies only to fault slow, cut and split.");
        }
    }

    private static NodeId node(String id) {
        try {
            return new NodeId(id);
        } catch (IllegalArgumentException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }
}
