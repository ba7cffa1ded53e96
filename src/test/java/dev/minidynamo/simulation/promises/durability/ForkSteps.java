package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The steps that the tests of backups and of forks share. A fork is a copy of a cluster that has
 * run separately.
 */
final class ForkSteps {

    private ForkSteps() {}

    static void put(Story story, Key key) {
        story.put(N1, key, w(3, STRICT));
    }

    /** Takes snapshots, because a cluster that starts from copies would get another id. */
    static List<FolderCopy> backup(Story story, int nodes) {
        return IntStream.range(0, nodes).mapToObj(story::snapshot).toList();
    }

    /** Starts a backup as a separate cluster. */
    static Story startCopy(Story real, List<FolderCopy> backup) {
        Story copy = real.fork(backup);
        copy.startAll();
        return copy;
    }

    static List<Key> missing(Story story, int at, List<Key> keys) {
        return keys.stream()
                .filter(key -> story.get(at, key, r(3, STRICT)) instanceof ReadOutcome.NotFound)
                .toList();
    }
}
