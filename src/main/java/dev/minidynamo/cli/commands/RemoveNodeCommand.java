package dev.minidynamo.cli.commands;

import dev.minidynamo.api.MembersReport;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.store.model.ClusterConfig.Member;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.Console;
import java.util.List;
import java.util.Locale;

/** {@code nodes remove}: removes members from the ring. */
@Command(
        name = "remove",
        description =
                "Removes a node from the ring. The node hands over its data, then ends. Use --dead"
                        + " for a node that will never come back.")
final class RemoveNodeCommand extends AbstractRingCommand {

    @Parameters(
            arity = "1..*",
            paramLabel = "ID",
            description = "The names of the nodes. Without --dead, they leave one after the other.")
    private List<String> ids = List.of();

    @Option(
            names = "--dead",
            description =
                    "Remove a node that is down for good. Data that only this node had is lost, and"
                            + " the node cannot rejoin with its old data.")
    private boolean dead;

    @Option(names = "--yes", description = "With --dead, do not ask for confirmation.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show what would move, without changing anything.")
    private boolean dryRun;

    @Override
    int run() {
        CommandClient client = client();
        if (dryRun) {
            return printPlan(
                    client.askNode(node -> node.removeMembers(ids, dead, /* dryRun= */ true)));
        }
        if (dead && !yes && !confirm(System.console())) {
            printError("nothing was changed.");
            return FAILED;
        }
        for (List<String> next : dead ? List.of(ids) : ids.stream().map(List::of).toList()) {
            remove(client, next);
        }
        return OK;
    }

    private void remove(CommandClient client, List<String> members) {
        List<MembersReport.Node> before = client.askNode(NodeApi::members).value().nodes();
        ServerAnswer response =
                client.askNode(node -> node.removeMembers(members, dead, /* dryRun= */ false))
                        .answer();
        // The client may know only the address of the leaving node, which ends soon. So it also
        // gets the addresses of the other members.
        before.stream()
                .filter(node -> !Member.isPlaceholder(node.addr()))
                .forEach(node ->
                        client.addServer(
                                CommandClient.withSchemeOf(client.urls().getFirst(), node.addr())));
        printLine(
                dead
                        ? names()
                                + " removed from the ring; the other nodes restore the missing"
                                + " copies."
                        : members.getFirst()
                                + " is leaving the ring: it hands over its data, then ends.");
        awaitMoved(client);
        json(response.json());
    }

    private String names() {
        return String.join(" and ", ids) + (ids.size() == 1 ? " is" : " are");
    }

    /** Asks the user to confirm the removal. Without a terminal, returns true without asking. */
    private boolean confirm(@Nullable Console console) {
        if (console == null || !console.isTerminal()) {
            return true;
        }
        String response =
                console.readLine(
                        """
                        %s removed without handing over data. Data that no other node has is
                        lost, and a removed node cannot rejoin with its old data. Do not remove a
                        node that is only down for a while.
                        """
                                + "Continue with the cluster at %s? [y/N] ",
                        names(), nodes.addresses());
        return response != null && response.strip().toLowerCase(Locale.ROOT).startsWith("y");
    }
}
