package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimPorts;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

class ReadRepairerTest {

    private static final NodeId STALE = new NodeId("n2");
    private static final Cell NEWEST = new Cell.Tombstone(new Version(1, STALE, 1));

    private final List<Consumer<Reply>> unanswered = new ArrayList<>();
    private final CoordinatorCounters counters = new CoordinatorCounters();
    private final ReadRepairer repairer =
            new ReadRepairer(
                    (_, _, _, _, onReply) -> unanswered.add(onReply),
                    SimPorts.clock(new SimLoop(), 1_700_000_000_000L),
                    counters,
                    1_000);

    @Test
    void repairsBeyondTheLimitAreSkippedUntilOneIsAnswered() {
        for (int i = 0; i < 1_025; i++) {
            repairer.repair(STALE, Key.utf8("k" + i), NEWEST, 1_000);
        }
        assertThat(unanswered).hasSize(1_024);
        assertThat(counters.repairsSkipped).isEqualTo(1);

        unanswered.removeFirst().accept(new Reply.Written());
        repairer.repair(STALE, Key.utf8("next"), NEWEST, 1_000);
        assertThat(unanswered).hasSize(1_024);
    }
}
