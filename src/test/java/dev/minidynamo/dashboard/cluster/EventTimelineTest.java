package dev.minidynamo.dashboard.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.process.NodeProcessEvent;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** What happened in the cluster, in one list. */
class EventTimelineTest {

    private final EventTimeline timeline =
            new EventTimeline(
                    ProcessSupervisor.ofAgents(
                            SampleSnapshots.cluster(3), new NodeClient(null, null, null)));

    private void add(long atMillis, String node, ProcessState state, String text) {
        timeline.add(new NodeProcessEvent(atMillis, new NodeId(node), state, text));
    }

    private List<String> texts() {
        return timeline.newestFirst().stream().map(EventTimeline.Event::text).toList();
    }

    @Test
    void eventsAreSortedByTimeAndNotByArrival() {
        add(3000, "n1", ProcessState.UP, "third");
        add(1000, "n2", ProcessState.KILLED, "first");
        add(2000, "n3", ProcessState.PAUSED, "second");
        assertThat(texts()).containsExactly("third", "second", "first");
    }

    @Test
    void repeatedEventsAreCombinedAndCounted() {
        List<EventTimeline.Event> told = new ArrayList<>();
        timeline.onEvent(told::add);
        timeline.add("n1", "hints", "hint stored", "1 hint stored.");
        timeline.add("n2", "hints", "hint stored", "4 hints stored.");
        timeline.add("n1", "hints", "hint stored", "12 hints stored.");
        assertThat(texts()).containsExactly("12 hints stored.", "4 hints stored.");
        assertThat(timeline.newestFirst().getFirst().times()).isEqualTo(2);
        assertThat(told.getLast().id()).isEqualTo(told.getFirst().id());
    }

    @Test
    void eventsAboutOtherNodesOrWithOthersInBetweenAreNotCombined() {
        timeline.add("n1", "membership", "peer down", "n2 is down.");
        timeline.add("n1", "membership", "peer down", "n3 is down.");
        timeline.add("n1", "membership", "peer up", "n3 is up.");
        timeline.add("n1", "membership", "peer down", "n3 is down.");
        assertThat(texts())
                .containsExactly("n3 is down.", "n3 is up.", "n3 is down.", "n2 is down.");
    }
}
