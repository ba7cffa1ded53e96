package dev.minidynamo.simulation.promises.lostdisk;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/**
 * P13. The folder of n2 is damaged, lost or restored. No fork of the cluster has ever run, so the
 * nodes should accept the folder.
 */
@Tag("slow")
class AReplacedFolderIsAcceptedTest {

    enum Event {
        HORIZON_DAMAGED,
        DISK_LOST,
        BACKUP,
        BACKUP_STARTED_TWICE,
        SNAPSHOT
    }

    @ParameterizedTest(name = "{0} nodes, {1}, all restart: {2}")
    @CsvSource({
        "2,HORIZON_DAMAGED,false",
        "2,DISK_LOST,true",
        "2,BACKUP,true",
        "2,BACKUP_STARTED_TWICE,true",
        "2,SNAPSHOT,false",
        "3,HORIZON_DAMAGED,false",
        "3,BACKUP_STARTED_TWICE,true",
        "3,SNAPSHOT,true",
        "4,SNAPSHOT,true",
        "5,SNAPSHOT,true"
    })
    void theClusterHealsByItself(int nodes, Event event, boolean allRestart) {
        assertHealthy(after(nodes, event, allRestart));
    }

    /**
     * n1 has restarted, so it does not remember that n2 had more data. The two nodes cannot settle
     * their disagreement, because neither of them is a majority.
     */
    @Test
    void theOperatorDecidesAboutASnapshotBesideOneRestartedNode() {
        Story story = after(2, Event.SNAPSHOT, true);
        assertThat(story.node(N2).status().problems().getFirst().text())
                .startsWith("This node refuses the data folder of n1");

        story.restart(N2);
        List.of("node.json", "kv/horizon").forEach(story.disk(N2)::remove);
        story.waitFor(seconds(30));

        assertHealthy(story);
    }

    private static Story after(int nodes, Event event, boolean allRestart) {
        int n = Math.min(3, nodes);
        Story story = Story.ofNodes(nodes).n(n).start();
        keys(0, 10).forEach(key -> story.put(N1, key, w(n, STRICT)));
        story.waitFor(seconds(1));
        FolderCopy backup = story.backUp(N2);
        FolderCopy snapshot = story.snapshot(N2);
        story.delete(N1, key(0), w(n));
        story.waitFor(2 * GRACE);

        if (allRestart) {
            story.nodes().stream()
                    .filter(node -> node != N2)
                    .forEach(node -> story.killFor(node, seconds(3)));
        }
        story.restart(N2);
        switch (event) {
            case HORIZON_DAMAGED -> {
                FolderCopy now = story.snapshot(N2);
                now.files().get("kv/horizon")[12] ^= 1;
                story.replaceFolder(N2, now);
            }
            case DISK_LOST -> story.loseDisk(N2);
            case BACKUP -> story.replaceFolder(N2, backup);
            case BACKUP_STARTED_TWICE -> {
                story.replaceFolder(N2, backup);
                story.waitFor(seconds(1.5));
                story.restart(N2);
            }
            case SNAPSHOT -> story.replaceFolder(N2, snapshot);
        }
        story.waitFor(minutes(2));
        return story;
    }

    private static void assertHealthy(Story story) {
        int n = story.cluster().spec.n();
        assertThat(story.get(N1, key(1), r(n))).isFound();
        assertThat(story.get(N1, key(0), r(n))).isMissing();
        assertThat(story.node(N2).status().problems()).isEmpty();
    }
}
