package dev.minidynamo.simulation.promises.fulldisk;

import static dev.minidynamo.simulation.story.StoryTerms.*;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StorySetup;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;

/** Nodes with the times of production and a thousandth of its sizes, and steps to fill them. */
final class SpaceSteps {

    static final int SEGMENT = 32 << 10;

    private SpaceSteps() {}

    static StorySetup nodes(int count) {
        return Story.ofNodes(count)
                .productionTimes()
                .stores(store ->
                        store.withLog(
                                        store.log()
                                                .withSegments(SEGMENT, 512)
                                                .withReserve(2 * SEGMENT)
                                                .withMaxQueueBytes(1 << 20))
                                .withMinFreeDiskBytes(256 << 10)
                                .withMaintenance(
                                        new StoreOptions.Maintenance(
                                                Long.MAX_VALUE, Long.MAX_VALUE, 128 << 10, 5_000)))
                .hints(_ -> hints(200_000, hours(3)));
    }

    static HintOptions hints(int count, long ageMillis) {
        return new HintOptions(256 << 20, count, ageMillis, SyncMode.ALWAYS, 4 << 10);
    }

    /** Writes keys until one is refused, and returns their number. */
    static int fill(Story story, String prefix, int most, ValueToWrite value) {
        int count = 0;
        while (count < most
                && story.tryPut(N1, key(prefix + count), value, w(2))
                        instanceof WriteOutcome.Written) {
            count++;
        }
        return count;
    }
}
