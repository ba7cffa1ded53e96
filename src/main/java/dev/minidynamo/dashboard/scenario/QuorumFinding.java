package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumTable.Row;
import dev.minidynamo.api.RequestCounts;
import dev.minidynamo.dashboard.cluster.DisplayFormat;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Says what one setting gains and what it costs, from its rows in the four states of the cluster.
 */
record QuorumFinding(Row healthy, Row slow, Row split, Row dead) {

    private static final long DELAY_MICROS = CompareQuorumsScenario.DELAY_MILLIS * 1_000L;

    String sentence() {
        return "With %s, %s. %s%s"
                .formatted(healthy.setting().label(), failures(), oldReads(), waiting());
    }

    /** Returns the counts by the words that name their state. */
    private Map<String, RequestCounts> states() {
        Map<String, RequestCounts> states = new LinkedHashMap<>();
        states.put("without a fault", healthy.counts());
        states.put("with a slow node", slow.counts());
        states.put("in the split", split.counts());
        states.put("with a dead node", dead.counts());
        return states;
    }

    private String failures() {
        if (states().values().stream()
                .allMatch(counts -> counts.failedReads() == counts.failedWrites())) {
            String requests =
                    amounts(RequestCounts::failed, RequestCounts::requests, "requests failed");
            return requests.isEmpty() ? "no request failed" : requests;
        }
        String reads = amounts(RequestCounts::failedReads, RequestCounts::reads, "reads failed");
        String writes =
                amounts(RequestCounts::failedWrites, RequestCounts::writes, "writes failed");
        if (reads.isEmpty()) {
            return "no read failed, but " + writes;
        }
        return writes.isEmpty() ? "no write failed, but " + reads : reads + "; " + writes;
    }

    private String oldReads() {
        String old = amounts(RequestCounts::oldReads, RequestCounts::testedReads, "reads were old");
        if (!old.isEmpty()) {
            return old.replaceFirst("^all", "All") + ".";
        }
        List<String> tested =
                states().entrySet().stream()
                        .filter(state -> state.getValue().testedReads() > 0)
                        .map(Map.Entry::getKey)
                        .toList();
        return "No read was old"
                + (tested.size() == states().size() ? "" : " " + String.join(" or ", tested))
                + (healthy.setting().isStrict()
                        ? ", as strict requests guarantee."
                        : ", but only strict requests guarantee that.");
    }

    /**
     * Returns a text such as "3 of 60 reads failed in the split, and all with a dead node". It
     * leaves out the states in which the part is zero.
     */
    private String amounts(
            ToIntFunction<RequestCounts> part, ToIntFunction<RequestCounts> total, String what) {
        Map<String, List<String>> statesByAmount = new LinkedHashMap<>();
        states().forEach((state, counts) -> {
            int some = part.applyAsInt(counts);
            int all = total.applyAsInt(counts);
            if (some > 0) {
                statesByAmount
                        .computeIfAbsent(
                                some == all ? "all" : some + " of " + all, _ -> new ArrayList<>())
                        .add(state);
            }
        });
        List<String> clauses = new ArrayList<>();
        statesByAmount.forEach((amount, states) ->
                clauses.add(
                        amount
                                + (clauses.isEmpty() ? " " + what + " " : " ")
                                + DisplayFormat.list(states)));
        return clauses.isEmpty() ? "" : DisplayFormat.list(clauses);
    }

    private String waiting() {
        boolean reads = hasWaited(healthy.medianReadMicros(), slow.medianReadMicros());
        boolean writes = hasWaited(healthy.medianWriteMicros(), slow.medianWriteMicros());
        if (reads == writes) {
            return reads ? " Reads and writes waited for the slow node." : "";
        }
        return (reads ? " Reads" : " Writes") + " waited for the slow node.";
    }

    /** The healthy cluster is measured first, so Java's warm-up cannot make this true. */
    private static boolean hasWaited(@Nullable Long healthyMicros, @Nullable Long slowMicros) {
        return healthyMicros != null
                && slowMicros != null
                && slowMicros >= DELAY_MICROS
                && slowMicros - healthyMicros >= DELAY_MICROS / 2;
    }
}
