package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/** P1. The disk may be full at the last sync of a node that stops, as on NFS. */
class AStopSaysWhetherAllIsOnDiskTest {

    @ParameterizedTest
    @CsvSource({
        "interval, kv/, true",
        "interval, hints/, true",
        "interval, nowhere/, false",
        "always, kv/, false"
    })
    void writesAreUnsyncedOnlyIfTheyNeededTheSyncThatFailed(
            String mode, String fullFolder, boolean unsynced) {
        SyncMode sync = mode.equals("always") ? SyncMode.ALWAYS : new SyncMode.Interval(60_000);
        Story story = Story.ofNodes(3).sync(sync).productionTimes().start();
        story.kill(story.nodes().getLast());
        story.put(N1, key("milk"), w(2));
        story.waitUntil(() -> story.node(N1).hints().status().count() == 1, seconds(5));
        story.disk(N1)
                .setFaults((operation, path, _) ->
                        operation == SimDisk.Operation.SYNC
                                        && path.startsWith(fullFolder)
                                        && path.endsWith(".seg")
                                ? new DiskFullException("No space left on device")
                                : null);

        List<Boolean> results = new ArrayList<>();
        story.runAt(N1, node -> node.stop(() -> results.add(node.hasStoppedUnsynced())));
        story.waitUntil(() -> !results.isEmpty(), seconds(5));
        story.kill(N1);

        assertThat(results).containsExactly(unsynced);
    }
}
