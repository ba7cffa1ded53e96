package dev.minidynamo.cli.commands;

import dev.minidynamo.api.MembersReport;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeResult.Answered;
import dev.minidynamo.client.Polling;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Stream;

/** A command that shows or changes the ring of a cluster. */
abstract class AbstractRingCommand extends AbstractClientCommand {

    /**
     * How often the progress is requested: often enough to keep the progress bar moving, with
     * little load on nodes that are copying keys.
     */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Mixin final ClientOptions nodes = new ClientOptions();
    @Mixin final ClientOptions.Secret secret = new ClientOptions.Secret();

    final CommandClient client() {
        return new CommandClient(nodes.urls, nodes.timeout, secret.token());
    }

    /**
     * The data that still has to move after a change of the ring.
     *
     * @param partitions the number of partitions that new owners still have to compare with other
     *     replicas
     * @param keys the number of keys that former owners still have to hand over
     */
    record RemainingMoves(long partitions, long keys) {

        static RemainingMoves of(List<MembersReport.Node> nodes) {
            return new RemainingMoves(
                    nodes.stream().mapToLong(node -> orZero(node.partitionsToCompare())).sum(),
                    nodes.stream().mapToLong(node -> orZero(node.keysToHandOver())).sum());
        }

        private static long orZero(@Nullable Number count) {
            return count == null ? 0 : count.longValue();
        }

        String describe() {
            String compare = partitions > 0 ? partitions + " partitions to compare" : "";
            String handOver = keys > 0 ? keys + " copies to hand over" : "";
            String both = compare + (partitions > 0 && keys > 0 ? ", " : "") + handOver;
            return both.isEmpty() ? "-" : both;
        }
    }

    /** Shows the progress of a change of the ring until all data has moved. */
    final void awaitMoved(CommandClient client) {
        ProgressLine progress = progressLine();
        LongAccumulator partitions = new LongAccumulator(Math::max, 1);
        LongAccumulator keys = new LongAccumulator(Math::max, 1);
        try {
            Polling.every(POLL_INTERVAL)
                    .until(() -> {
                        MembersReport ring = client.askNode(NodeApi::members).value();
                        if (ring.settled()) {
                            return true;
                        }
                        RemainingMoves remaining = RemainingMoves.of(ring.nodes());
                        partitions.accumulate(remaining.partitions);
                        keys.accumulate(remaining.keys);
                        double open =
                                remaining.partitions / partitions.doubleValue()
                                        + remaining.keys / keys.doubleValue();
                        progress.clear();
                        progress.bar(1 - open / 2, remaining.describe());
                        return false;
                    });
        } finally {
            progress.clear();
        }
        if (Thread.currentThread().isInterrupted()) {
            throw ClientException.interrupted();
        }
    }

    /** Prints how much data a planned change of the ring would move; returns the exit status. */
    final int printPlan(Answered<MembersReport.Change> response) {
        MembersReport.Change plan = response.value();
        json(response.answer().json());
        String row =
                columnOf(plan.moves().stream().map(MembersReport.Move::from), 6)
                        + "to "
                        + columnOf(plan.moves().stream().map(MembersReport.Move::to), 6)
                        + "%6d partitions, about %d keys";
        for (MembersReport.Move move : plan.moves()) {
            printLine(row.formatted(move.from(), move.to(), move.partitions(), move.keys()));
        }
        printLine("Nothing was changed.");
        return OK;
    }

    /** Returns the format of a left-aligned column that is wide enough for all its cells. */
    static String columnOf(Stream<?> cells, int minWidth) {
        int width = cells.mapToInt(cell -> cell.toString().length()).reduce(minWidth, Math::max);
        return "%-" + width + "s ";
    }
}
