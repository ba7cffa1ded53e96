package dev.minidynamo.cli.commands;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.api.MembersReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeResult.Answered;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.time.Duration;
import java.util.List;

/** {@code nodes add}: adds a running node to the ring, or has the dashboard start a new one. */
@Command(
        name = "add",
        description =
                "Asks the dashboard to start one more node, which joins the ring and receives its"
                        + " share of the keys. With --addr, adds a node that is already running.")
final class AddNodeCommand extends AbstractRingCommand {

    /** The timeout for a new node; the dashboard answers after the node has started and joined. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ID",
            description = "The name of the new node (default: the next free name).")
    private String id = "";

    @Option(
            names = "--addr",
            paramLabel = "HOST:PORT",
            description = "The address at which the other nodes reach the running node.")
    private @Nullable String address;

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "The zone of the node; only with --addr (default: none).")
    private String zone = "";

    @Option(
            names = "--dashboard",
            paramLabel = "URL",
            defaultValue = ClientOptions.DASHBOARD,
            description =
                    "The dashboard that starts the node (default: ${DEFAULT-VALUE}). Required if"
                            + " --url is given.")
    private String dashboard = "";

    @Option(names = "--dry-run", description = "Show what would move, without changing anything.")
    private boolean dryRun;

    @Override
    int run() {
        if (address == null) {
            requireSameCluster();
        }
        CommandClient client = client();
        if (dryRun && address == null) { // the plan does not depend on the address
            String name =
                    id.isEmpty()
                            ? "n" + (client.askNode(NodeApi::members).value().nodes().size() + 1)
                            : id;
            return printPlan(add(client, name, name + ":1"));
        } else if (dryRun && address != null) {
            return printPlan(add(client, name(client, address), address));
        }
        ServerAnswer response =
                address == null
                        ? startOnDashboard()
                        : add(client, name(client, address), address).answer();
        String joined = "The node has joined the ring and is receiving its share of the keys.";
        printLine(response.json().path("detail").asString(joined));
        awaitMoved(address == null && !isGiven("--url") ? nodesOf(response) : client);
        json(response.json());
        return OK;
    }

    /**
     * Fails if the user has named one server, but the command would contact the default address of
     * another, which may belong to a different cluster. There are two cases: starting a node asks
     * the dashboard, but only {@code --url} is given; or a dry run asks a node, but only {@code
     * --dashboard} is given.
     */
    private void requireSameCluster() {
        if (!dryRun && isGiven("--url") && !isGiven("--dashboard")) {
            throw new CommandException(
                    "--url is given without --dashboard; add --dashboard=URL, the dashboard of the"
                            + " same cluster, which starts the node.");
        }
        if (dryRun && isGiven("--dashboard") && !isGiven("--url")) {
            throw new CommandException(
                    "--dry-run asks a node, not the dashboard; add --url=URL, a node of the same"
                            + " cluster.");
        }
    }

    /** Returns a client for the nodes that the dashboard lists in its answer. */
    private CommandClient nodesOf(ServerAnswer response) {
        List<String> urls =
                response.json()
                        .path("addresses")
                        .valueStream()
                        .map(node ->
                                CommandClient.withSchemeOf(
                                        response.server().name(), node.asString()))
                        .toList();
        return urls.isEmpty() ? client() : new CommandClient(urls, nodes.timeout, secret.token());
    }

    private Answered<MembersReport.Change> add(
            CommandClient client, String name, String nodeAddress) {
        return client.askNode(node -> node.addMember(name, nodeAddress, zone, dryRun));
    }

    /** Returns the given name, or else asks the node at {@code nodeAddress} for its name. */
    private String name(CommandClient client, String nodeAddress) {
        if (!id.isEmpty()) {
            return id;
        }
        String url = CommandClient.withSchemeOf(client.urls().getFirst(), nodeAddress);
        RingReport ring = client.at(url, client.timeout()).ring().orNull();
        if (ring != null && ring.self() != null) {
            return ring.self().value();
        }
        throw new CommandException(
                "the node at %1$s did not report its name; give the name too, such as: nodes add n4 --addr=%1$s."
                        .formatted(nodeAddress));
    }

    private ServerAnswer startOnDashboard() {
        var request = new ControlRequests.NewNodes(id.isEmpty() ? null : id, null);
        try {
            return new CommandClient(List.of(dashboard), START_TIMEOUT, secret.token())
                    .askDashboard(control -> control.addNodes(request))
                    .answer();
        } catch (CommandException unreachable) {
            String sentence = unreachable.sentence();
            throw new CommandException(
                    unreachable.exitStatus(),
                    sentence.substring(0, sentence.length() - 1)
                            + "; without a dashboard, start the node with --id=n4 --join=HOST:PORT,"
                            + " the address of a member.");
        }
    }
}
