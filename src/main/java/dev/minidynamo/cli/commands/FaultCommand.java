package dev.minidynamo.cli.commands;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;

/** {@code fault ACTION [ID]}: has the dashboard cause a fault, or end all faults. */
@Command(
        name = "fault",
        description = {
            "Causes a fault in the cluster of a dashboard, and waits until the nodes have noticed"
                    + " it.",
            "",
            "  kill ID      ends the process of a node with SIGKILL",
            "  restart ID   starts a new process for a node",
            "  pause ID     stops the process of a node with SIGSTOP",
            "  resume ID    lets a paused node continue",
            "  split        separates the first half of the nodes from the others",
            "  heal         ends all faults, and waits until the cluster is settled"
        })
public final class FaultCommand extends AbstractClientCommand {

    /** Longer than an action and the dashboard's own wait, which says what is still missing. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The actions, for help and completion. */
    public static final class Actions implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("kill", "restart", "pause", "resume", "split", "heal").iterator();
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            completionCandidates = Actions.class,
            description = "One of: ${COMPLETION-CANDIDATES}.")
    private String action = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "The node.")
    private @Nullable String id;

    @Mixin private final ClientOptions.Dashboard dashboard = new ClientOptions.Dashboard();

    @Mixin private final ClientOptions.Secret secret = new ClientOptions.Secret();

    @Override
    int run() {
        String route =
                switch (action) {
                    case "kill", "restart", "pause", "resume" -> "nodes/" + node() + "/" + action;
                    case "split", "heal" -> {
                        if (id != null) {
                            throw new CommandException(
                                    "fault "
                                            + action
                                            + " applies to the whole cluster; leave out \""
                                            + id
                                            + "\".");
                        }
                        yield action;
                    }
                    default ->
                            throw CommandException.invalidValue(
                                    "the action",
                                    action,
                                    "one of " + String.join(", ", new Actions()));
                };
        JsonNode result =
                new CommandClient(List.of(dashboard.url()), TIMEOUT, secret.token())
                        .askDashboard("POST", route + "?wait=true")
                        .value();
        json(result);
        printEscaped(result.path("detail").asString(""));
        return OK;
    }

    private NodeId node() {
        if (id == null) {
            throw new CommandException(
                    "fault %1$s needs a node, as in: fault %1$s n2.".formatted(action));
        }
        try {
            return new NodeId(id);
        } catch (IllegalArgumentException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }
}
