package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The steps that the tests of backups and of folders of another history share. */
final class FolderStories {

    private FolderStories() {}

    static List<Key> keys(int from, int to) {
        return IntStream.range(from, to).mapToObj(SimClusterSpec::key).toList();
    }

    /** Returns the list that collects the names of the nodes that end themselves. */
    static List<String> listen(SimScript script) {
        List<String> ended = new ArrayList<>();
        script.cluster.setListener(
                new SimClusterListener() {
                    @Override
                    public void givesUp(SimNode node, String why) {
                        ended.add(node.id.value());
                    }
                });
        return ended;
    }

    static void put(SimScript script, Key key) {
        assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    static List<FolderCopy> backup(SimScript script, int nodes) {
        return IntStream.range(0, nodes)
                .mapToObj(i -> FolderCopy.byTheManual(script.node(i)))
                .toList();
    }

    /** Starts a backup as a separate cluster. */
    static SimScript startCopy(SimScript real, List<FolderCopy> backup) {
        SimScript copy = SimScript.notStarted(backup.size(), 3, 2, 2);
        listen(copy);
        copy.cluster.loop.runFor(real.cluster.loop.nowMillis());
        copy.cluster.nodes.forEach(node -> backup.get(node.index).replace(node));
        copy.cluster.nodes.forEach(SimNode::boot);
        return copy;
    }

    static List<Key> missing(SimScript script, int at, List<Key> keys) {
        return keys.stream()
                .filter(key ->
                        script.get(at, key, 3, QuorumMode.STRICT) instanceof ReadOutcome.NotFound)
                .toList();
    }
}
