package dev.minidynamo.cli.commands;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.MembersReport;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.store.model.ClusterConfig.Member;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.Console;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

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
    int run() throws InterruptedException {
        CommandClient client = client();
        if (dryRun) {
            return printPlan(remove(client, ids, "&dry-run=true"));
        }
        if (dead && !yes && !confirm(System.console())) {
            printError("nothing was changed.");
            return FAILED;
        }
        int status = OK;
        for (List<String> next : dead ? List.of(ids) : ids.stream().map(List::of).toList()) {
            status = status == OK ? remove(client, next) : status;
        }
        return status;
    }

    private ServerAnswer remove(
            CommandClient client, List<String> members, String extraParameters) {
        String names = members.stream().map(EncodedKey::encode).collect(Collectors.joining(","));
        String path = RING + "/nodes/" + names + "?dead=" + dead + extraParameters;
        return client.send(CommandClient.Call.of("DELETE", path));
    }

    private int remove(CommandClient client, List<String> members) throws InterruptedException {
        List<MembersReport.Node> before = members(client);
        ServerAnswer response = remove(client, members, "");
        if (!response.ok()) {
            return reportRefusal(response);
        }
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
        int status = awaitMoved(client);
        json(response.json());
        return status;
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
