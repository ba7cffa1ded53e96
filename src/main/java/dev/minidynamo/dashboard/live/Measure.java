package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.DisplayFormat;

/**
 * A figure with its label, in the rows "Hints" and "Disk".
 *
 * @param explanation what the figure counts, for its tooltip
 */
public record Measure(String value, String label, String explanation, Weight weight) {

    /** How prominently a figure is shown. */
    public enum Weight {
        /** Shown only if "All controls" is on. */
        MINOR,
        USUAL,
        /** Highlighted, because the figure is about a fault or the recovery from it. */
        NOTABLE
    }

    static Measure of(long count, String label, String explanation, Weight weight) {
        return new Measure(DisplayFormat.number(count), label, explanation, weight);
    }

    /** Returns this figure as a lower bound, such as 37+. */
    Measure orMore() {
        return new Measure(value + "+", label, explanation, weight);
    }

    /** Returns the class in the style sheet; empty for a usual figure. */
    public String style() {
        return switch (weight) {
            case MINOR -> "more";
            case USUAL -> "";
            case NOTABLE -> "notable";
        };
    }

    @Override
    public String toString() {
        return value + " " + label;
    }
}
