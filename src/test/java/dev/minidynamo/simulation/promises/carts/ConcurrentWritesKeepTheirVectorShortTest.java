package dev.minidynamo.simulation.promises.carts;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.teaching.simulator.SimLoop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * P14, without any failure and with the options of production. Many clients write one and the same
 * value to a cart, as a load generator does. The coordinator must keep reusing one chain of dots
 * for each client, because each new chain adds an entry to the version vector.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ConcurrentWritesKeepTheirVectorShortTest {

    private final Key cart = cart("ann");
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private static final int WRITES = 1_500;
    private final Story story =
            Story.ofNodes(3)
                    .productionTimes()
                    .stores(small ->
                            small.withLog(
                                            small.log()
                                                    .withSegments(1 << 20, 1 << 18)
                                                    .withMaxQueueBytes(64 << 20))
                                    .withMaintenance(
                                            new StoreOptions.Maintenance(
                                                    4 << 20, Long.MAX_VALUE, 4 << 20, 5)))
                    .antiEntropy(_ -> AntiEntropyOptions.of(true, 5_000, 1_000))
                    .coordinator(_ -> CoordinatorOptions.of(64 << 20))
                    .start();
    private int begun;
    private int ended;
    private String refusal = "";

    @ParameterizedTest(name = "{0} clients")
    @ValueSource(ints = {128})
    void theVectorStaysShort(int clients) {

        for (int client = 0; client < clients; client++) {
            write();
        }
        story.waitUntil(() -> ended == WRITES, minutes(1));

        Cell held = ((Reply.Found) story.node(N1).store().read(cart)).cell();
        assertThat(Siblings.of(held).seen().size())
                .as("entries after %s %s", outcomes, refusal)
                .isLessThan(300);
    }

    private void write() {
        if (begun++ >= WRITES) {
            return;
        }

        ValueToWrite milk = new ValueToWrite("milk".getBytes(StandardCharsets.UTF_8), "a/b", 0);
        OperationOptions options = OperationOptions.of(2, SLOPPY, seconds(2));
        SimLoop loop = story.cluster().loop;
        loop.at(
                loop.nowNanos() + 100_000,
                () -> story.clientOf(N1).put(cart, milk, options, this::ended));
    }

    private void ended(WriteOutcome outcome) {
        ended++;
        outcomes.merge(outcome.getClass().getSimpleName(), 1, Integer::sum);
        refusal =
                outcome instanceof WriteOutcome.Conflict conflict
                        ? CauseText.of(conflict, new NodeId("n1"))
                        : refusal;
        write();
    }
}
