package dev.minidynamo.dashboard.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.NodeHttp;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.dashboard.process.AgentEvent;
import dev.minidynamo.dashboard.process.Fleet;
import dev.minidynamo.dashboard.process.NodeState;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** What happened in the cluster, in one list. */
class TimelineTest {

    private final Timeline timeline =
            new Timeline(Fleet.ofAgents(Snapshots.cluster(3), new NodeHttp(null, null, null)));

    private void add(long atMillis, String node, NodeState state, String text) {
        timeline.add(new AgentEvent(atMillis, new NodeId(node), state, text));
    }

    private List<String> texts() {
        return timeline.newestFirst().stream().map(Timeline.Event::text).toList();
    }

    @Test
    void eventsAreInTheOrderInWhichTheyHappenedWheneverTheyAreTold() {
        add(3000, "n1", NodeState.UP, "third");
        add(1000, "n2", NodeState.KILLED, "first");
        add(2000, "n3", NodeState.PAUSED, "second");
        assertThat(texts()).containsExactly("third", "second", "first");
    }

    @Test
    void whatIsToldAgainAndAgainIsOneEventThatGrows() {
        List<Timeline.Event> told = new ArrayList<>();
        timeline.onEvent(told::add);
        timeline.add("n1", "hints", "hint stored", "1 hint stored.");
        timeline.add("n2", "hints", "hint stored", "4 hints stored.");
        timeline.add("n1", "hints", "hint stored", "12 hints stored.");
        assertThat(texts()).containsExactly("12 hints stored.", "4 hints stored.");
        assertThat(timeline.newestFirst().getFirst().times()).isEqualTo(2);
        assertThat(told.getLast().id()).isEqualTo(told.getFirst().id());
    }

    @Test
    void whatTellsOfOtherNodesOrIsPartOfAStoryStaysApart() {
        timeline.add("n1", "membership", "peer down", "n2 is down.");
        timeline.add("n1", "membership", "peer down", "n3 is down.");
        timeline.add("n1", "membership", "peer up", "n3 is up.");
        timeline.add("n1", "membership", "peer down", "n3 is down.");
        assertThat(texts())
                .containsExactly("n3 is down.", "n3 is up.", "n3 is down.", "n2 is down.");
    }
}
