package dev.minidynamo.importer;

import dev.minidynamo.client.bulk.RepeatedKeys;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts the lines of a file that did not simply become a key, separately for each reason. For a
 * JSON file, it counts records instead of lines.
 */
public final class LineLedger {

    enum Reason {
        HEADER("header", "lines of the header"),
        EMPTY("empty", "empty lines"),
        ABOVE_HEADER("aboveHeader", "lines left out above the header"),
        REPEATED_HEADER("repeatedHeader", "lines that repeat the header"),
        CONTINUED("continued", "lines that continue a cell within quotes"),
        INVALID("invalid", "invalid records that were skipped"),
        OTHER_ARRAY("inOtherArrays", "objects of other arrays that were left out"),
        NOT_CHOSEN("notChosen", "keys of other folders that were left out"),
        /**
         * Unlike the lines with other reasons, these rows are stored, so they are already counted
         * among the keys.
         */
        FILLED_UP("filledUp", "rows that are too short, and were filled up with empty cells");

        private final String field;
        private final String words;

        Reason(String field, String words) {
            this.field = field;
            this.words = words;
        }
    }

    /** How often a reason has applied, and at which line first. */
    public record Tally(long count, int firstLine) {}

    private final Map<Reason, Tally> tallies = new EnumMap<>(Reason.class);

    void add(Reason reason, int line, int count) {
        if (count > 0) {
            tallies.merge(
                    reason,
                    new Tally(count, line),
                    (earlier, _) -> new Tally(earlier.count + count, earlier.firstLine));
        }
    }

    boolean has(Reason reason) {
        return tallies.containsKey(reason);
    }

    long count(Reason reason) {
        return tallies.getOrDefault(reason, new Tally(0, 0)).count;
    }

    String describe(Reason reason) {
        return reason.words + ": " + count(reason);
    }

    /** Returns the tallies by the names of their fields in JSON. */
    public Map<String, Tally> byField() {
        Map<String, Tally> fields = new LinkedHashMap<>();
        tallies.forEach((reason, tally) -> fields.put(reason.field, tally));
        return fields;
    }

    /**
     * Returns a sentence for each reason, and for the repeated keys. There is none for a file that
     * has only records, a header and empty lines.
     */
    public List<String> summary(RepeatedKeys repeated) {
        List<String> sentences = new ArrayList<>();
        if (repeated.count() > 0
                || !EnumSet.of(Reason.HEADER, Reason.EMPTY).containsAll(tallies.keySet())) {
            tallies.forEach((reason, tally) -> sentences.add(sentence(reason, tally)));
        }
        sentences.addAll(repeated.summary());
        return sentences;
    }

    private String sentence(Reason reason, Tally tally) {
        return "%s, %s line %d."
                .formatted(
                        describe(reason),
                        tally.count == 1 ? "at" : "the first at",
                        tally.firstLine);
    }

    /**
     * Returns a {@link #summary} in the form for the dashboard. If the header has one line, this
     * form says which line it is, instead of counting the lines of the header.
     */
    public List<String> forPage(List<String> summary) {
        Tally header = tallies.get(Reason.HEADER);
        List<String> sentences = new ArrayList<>(summary);
        if (header != null && header.count == 1) {
            Collections.replaceAll(
                    sentences,
                    sentence(Reason.HEADER, header),
                    "line " + header.firstLine + " is the header.");
        }
        return sentences;
    }
}
