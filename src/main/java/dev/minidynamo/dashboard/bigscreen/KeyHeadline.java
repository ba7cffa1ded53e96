package dev.minidynamo.dashboard.bigscreen;

import static dev.minidynamo.dashboard.cluster.DisplayFormat.list;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.LocalCopiesReport.Hint;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The sentence of the big screen about its key: whether the copies agree, and why not. */
record KeyHeadline(String label, KeyCopyComparison copies, @Nullable NetworkSplit split) {

    String text() {
        if (sidesDiffer()) {
            return "The sides have different values of " + label + ".";
        }
        List<String> behind = owners(Holding::lacksWrite);
        if (!behind.isEmpty()) {
            return lacking(behind);
        }
        if (!owners(holding -> holding.state() == CopyState.PENDING).isEmpty()) {
            return "A write of " + label + " is on its way.";
        }
        return copies.holdings().stream()
                .filter(holding -> holding.state() == CopyState.CURRENT)
                .filter(holding -> copies.owners().contains(holding.node()))
                .map(Holding::copy)
                .filter(Objects::nonNull)
                .findFirst()
                .map(this::agreed)
                .orElse("No owner has reported a value of " + label + ".");
    }

    private boolean sidesDiffer() {
        return split != null
                && split.sides().stream()
                                .map(this::valuesOn)
                                .filter(values -> !values.isEmpty())
                                .distinct()
                                .count()
                        > 1;
    }

    /** Returns the values in the copies and hints of some nodes. */
    private Set<ValueLabel> valuesOn(List<String> side) {
        return copies.holdings().stream()
                .filter(holding -> side.contains(holding.node().value()))
                .flatMap(Holding::cells)
                .flatMap(cell -> ValueLabel.of(cell).stream())
                .collect(Collectors.toSet());
    }

    /**
     * Only a hint shows that a node has missed a write. Without one, the node may also have lost
     * its disk, or have joined later.
     */
    private String lacking(List<String> behind) {
        Set<String> targets = new HashSet<>();
        Set<String> keepers = new LinkedHashSet<>();
        Set<Version> writes = new HashSet<>();
        for (Holding holding : copies.holdings()) {
            for (Hint hint : holding.hints()) {
                if (behind.contains(hint.target().value()) && !copies.isReplaced(hint.cell())) {
                    targets.add(hint.target().value());
                    keepers.add(holding.node().value());
                    writes.add(hint.cell().version());
                }
            }
        }
        boolean one = behind.size() == 1;
        String verb =
                targets.containsAll(behind)
                        ? (one ? "has missed" : "have missed")
                        : (one ? "lacks" : "lack");
        String lacking = "%s %s a write of %s.".formatted(list(behind), verb, label);
        return keepers.isEmpty()
                ? lacking
                : "%s %s %s %s."
                        .formatted(
                                lacking,
                                list(List.copyOf(keepers)),
                                keepers.size() == 1 ? "keeps" : "keep",
                                writes.size() == 1 ? "it as a hint" : "hints");
    }

    private String agreed(CellPreview copy) {
        int values = copy.alive().size();
        if (values == 0) {
            return label + (copy.values().isEmpty() ? " is deleted." : " has expired.");
        }
        if (values > 1) {
            return "%s keeps %s values until a client merges them."
                    .formatted(label, values == 2 ? "both" : "all " + values);
        }
        List<String> current = owners(holding -> holding.state() == CopyState.CURRENT);
        return "%s %s the newest value of %s."
                .formatted(list(current), current.size() == 1 ? "has" : "have", label);
    }

    private List<String> owners(Predicate<Holding> filter) {
        return copies.holdings().stream()
                .filter(holding -> copies.owners().contains(holding.node()))
                .filter(filter)
                .map(holding -> holding.node().value())
                .toList();
    }
}
