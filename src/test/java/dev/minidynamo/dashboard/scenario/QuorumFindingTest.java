package dev.minidynamo.dashboard.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.QuorumTable.Row;
import dev.minidynamo.api.QuorumTable.State;
import dev.minidynamo.api.RequestCounts.Figure;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** What the comparison of quorums concludes from its times. */
class QuorumFindingTest {

    private static Row row(int w, long readMillis, long writeMillis) {
        long read = readMillis * 1_000;
        long write = writeMillis * 1_000;
        return new Row(2, w, "sloppy", 9, 0, 9, 0, 0, read, write, 4 * read, 4 * write);
    }

    @ParameterizedTest
    @CsvSource({"20, 210, true", "20, 80, false", "150, 160, false"})
    void writesHaveWaitedOnlyIfTheDelayExplainsTheirTime(long healthy, long slow, boolean waited) {
        Row usual = row(3, 5, healthy);

        String sentence = new QuorumFinding(usual, row(3, 5, slow), usual, usual).sentence();

        assertThat(sentence)
                .endsWith(waited ? ". Writes waited for the slow node." : "guarantee that.");
    }

    @Test
    void nodesThatGetThreeTimesAsFastHaveTheSameCells() {
        State cold = new State("healthy", "", List.of(row(2, 18, 30), row(3, 18, 90)));
        State warm = new State("dead", "", List.of(row(2, 6, 10), row(3, 6, 30)));
        QuorumTable table = new QuorumTable(3, 3, "R=2, W=2", List.of(cold, warm), List.of());

        assertThat(table.states())
                .allSatisfy(state ->
                        assertThat(table.figures(state, state.rows().getLast()))
                                .map(Figure::text)
                                .endsWith("1.0× / 4.0×", "3.0× / 12×"));
    }
}
