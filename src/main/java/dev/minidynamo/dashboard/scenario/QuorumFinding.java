package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.QuorumTable.Row;
import dev.minidynamo.dashboard.cluster.DisplayFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Says what one setting buys and what it costs, from its rows in the three states of the cluster.
 */
record QuorumFinding(Row healthy, Row dead, Row split) {

    String sentence() {
        List<String> gains = new ArrayList<>();
        List<String> costs = new ArrayList<>();
        String reads = statesWith(Row::failedReads);
        String writes = statesWith(Row::failedWrites);
        if (reads.equals(writes)) {
            describeFailures("request", reads, gains, costs);
        } else {
            describeFailures("read", reads, gains, costs);
            describeFailures("write", writes, gains, costs);
        }
        if (!costs.isEmpty() && dead.failedReads() + dead.failedWrites() == 0) {
            gains.add("nothing failed with a dead node");
        }
        int old = sum(Row::oldReads);
        if (old == 0) {
            gains.add("no read was old");
        } else {
            costs.add(
                    "%d of %d reads %s old"
                            .formatted(old, sum(Row::successfulReads), old == 1 ? "was" : "were"));
        }
        String balance = DisplayFormat.list(gains.isEmpty() ? costs : gains);
        if (!gains.isEmpty() && !costs.isEmpty()) {
            balance += ", but " + String.join(", and ", costs);
        }
        return "With %s, %s. Without a fault, a read took %s and a write %s."
                .formatted(
                        healthy.setting(),
                        balance,
                        QuorumTable.millis(healthy.medianReadMicros()),
                        QuorumTable.millis(healthy.medianWriteMicros()));
    }

    private static void describeFailures(
            String kind, String states, List<String> gains, List<String> costs) {
        if (states.isEmpty()) {
            gains.add("no " + kind + " failed");
        } else {
            costs.add(kind + "s failed " + states);
        }
    }

    /** Names the states in which a count is not zero; empty if there is none. */
    private String statesWith(ToIntFunction<Row> count) {
        List<String> states =
                Stream.of(
                                count.applyAsInt(healthy) > 0 ? "without a fault" : "",
                                count.applyAsInt(dead) > 0 ? "with a dead node" : "",
                                count.applyAsInt(split) > 0 ? "in the split" : "")
                        .filter(state -> !state.isEmpty())
                        .toList();
        return states.isEmpty() ? "" : DisplayFormat.list(states);
    }

    private int sum(ToIntFunction<Row> count) {
        return Stream.of(healthy, dead, split).mapToInt(count).sum();
    }
}
