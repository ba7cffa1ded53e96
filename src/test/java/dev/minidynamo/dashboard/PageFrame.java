package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a page shows at one moment. Simulated and real clusters are checked by the same rules.
 *
 * @param events newest first, each with its node in front; none on the page Keys
 */
public record PageFrame(String headline, List<Column> columns, List<String> events) {

    private static final Pattern STATE_EVENT =
            Pattern.compile("\\S+ (is |was killed|has caught up|joined).*");
    private static final String DAMAGE =
            "(?s).*\\b(old|missing|missed|unknown|to get|only here|short bar)\\b.*";
    private static final Pattern HINTS = Pattern.compile("keeps? ([\\d,]+) hints? for (n\\d)");

    /**
     * What the parts of the page say about one node. A part that the page lacks is null.
     *
     * @param cells the remarks on its copies or counts
     * @param hints its cell in the row Hints
     * @param lacks its figure "Keys it lacks"
     * @param charted the last point of its line in the chart of the keys that nodes lack
     */
    public record Column(
            String node,
            String word,
            String detail,
            List<String> cells,
            String hints,
            String lacks,
            String charted) {}

    public Optional<Column> column(String node) {
        return columns.stream().filter(column -> column.node.equals(node)).findFirst();
    }

    /**
     * Checks that no part of the page contradicts another, and that the {@code healthy} nodes show
     * no damage while they are up.
     */
    public void check(Set<String> healthy) {
        for (Column column : columns) {
            checkHeadline(column);
            checkEvents(column);
            checkChart(column);
            checkBars(column);
            // On an overloaded machine, any node can really miss a write.
            boolean hinted = headline.matches(".*hints? (wait|for " + column.node + ").*");
            if (healthy.contains(column.node) && column.word.equals("up") && !hinted) {
                assertThat(column.cells)
                        .as("%s in %s", column.node, this)
                        .noneMatch(cell -> cell.matches(DAMAGE));
            }
        }
    }

    private void checkHeadline(Column column) {
        if (column.word.endsWith("…")) {
            return;
        } // an action is under way
        for (String word : List.of("down", "starting", "catching up")) {
            String clause = column.node + "((, | and )n\\d)* (is|are) " + word;
            assertThat(Pattern.compile(clause).matcher(headline).find())
                    .as("%s is %s in %s", column.node, word, this)
                    .isEqualTo(column.word.equals(word) && !column.detail.startsWith("waits for"));
        }
        Matcher hints = HINTS.matcher(headline);
        if (hints.find() && hints.group(2).equals(column.node) && column.hints != null) {
            assertThat(column.hints).as("%s", this).startsWith(hints.group(1) + " to receive");
        }
    }

    /**
     * Checks that the headline and the node's detail give no figure for the lag if a bar shows it.
     * The bars come from a separate count, so the figures could contradict them.
     */
    private void checkBars(Column column) {
        if (column.cells.stream().anyMatch(cell -> cell.endsWith("short bar"))) {
            assertThat(headline).as("%s", this).doesNotContainPattern(HINTS);
            assertThat(column.detail).as("%s", this).doesNotContain("%");
        }
    }

    private void checkEvents(Column column) {
        String last =
                events.stream()
                        .filter(event -> event.startsWith(column.node + " "))
                        .filter(STATE_EVENT.asMatchPredicate())
                        .findFirst()
                        .orElse("");
        String expected =
                switch (column.word) {
                    case "down" -> ".* (was killed|is down)";
                    case "starting", "catching up" -> ".* is " + column.word;
                    case "up" ->
                            "|.* (has caught up.*|is back after \\d+ s|joined the ring|is up, .*)";
                    default -> ".*";
                };
        if (!events.isEmpty()) {
            assertThat(last).as("%s in %s", column.node, this).matches(expected);
        }
    }

    private void checkChart(Column column) {
        if (column.charted == null || column.lacks.equals("–")) {
            return;
        }
        assertThat(column.charted)
                .as("%s in %s", column.node, this)
                .isEqualTo(column.lacks.replace("unknown", "–").replaceAll("[a-z ]", ""));
        if (column.detail.contains("% caught up")) {
            assertThat(column.charted).as("%s", this).isNotIn("0", "–");
        }
    }
}
