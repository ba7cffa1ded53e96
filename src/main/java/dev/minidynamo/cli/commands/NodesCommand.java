package dev.minidynamo.cli.commands;

import dev.minidynamo.api.MembersReport;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeResult.Answered;
import dev.minidynamo.store.model.ClusterConfig.Member;

import picocli.CommandLine.Command;

import java.util.List;

/** {@code nodes}: shows the members of the ring; its subcommands add and remove members. */
@Command(
        name = "nodes",
        description =
                "Shows the members of the cluster, the share of the keys that each has, and the"
                        + " data that still has to move after a change.",
        subcommands = {AddNodeCommand.class, RemoveNodeCommand.class})
public final class NodesCommand extends AbstractRingCommand {

    @Override
    int run() {
        Answered<MembersReport> response = client().askNode(NodeApi::members);
        MembersReport ring = response.value();
        json(response.answer().json());
        String row =
                columnOf(ring.nodes().stream().map(MembersReport.Node::id), 6)
                        + columnOf(ring.nodes().stream().map(MembersReport.Node::addr), 28)
                        + "%7s  %-10s %s";
        printEscaped(row.formatted("node", "address", "share", "state", "left to move"));
        for (MembersReport.Node node : ring.nodes()) {
            printEscaped(
                    row.formatted(
                            node.id(),
                            Member.shown(node.addr()),
                            Math.round(node.ownership() * 100) + " %",
                            !node.answers() ? "no answer" : node.leaving() ? "leaving" : "up",
                            RemainingMoves.of(List.of(node)).describe()));
        }
        return OK;
    }
}
