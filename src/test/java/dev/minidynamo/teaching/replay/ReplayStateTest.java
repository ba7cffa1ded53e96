package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.stream.Stream;

/** Which nodes a replay shows while the ring changes. */
class ReplayStateTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");

    private final ReplayState state =
            new ReplayState(List.of(N1, N2, N3), List.of(), new RecordedVersionTable());

    @ParameterizedTest
    @EnumSource
    void aNodeThatHasLeftIsAbsentUntilItJoinsAgain(CollectedReplayNotes.State lastReported) {
        useRing(N1, N2);
        state.applyProcessEvent(new CollectedReplayNotes.Event(0, N2, lastReported));

        useRing(N1);
        assertThat(conditions()).containsExactly("up", "absent", "absent");

        useRing(N1, N2);
        assertThat(conditions()).containsExactly("up", "up", "absent");
    }

    @Test
    void aNodeThatHasYetToJoinStaysWhenAnotherLeaves() {
        useRing(N1, N2);
        state.applyProcessEvent(
                new CollectedReplayNotes.Event(0, N3, CollectedReplayNotes.State.UP));

        useRing(N1);

        assertThat(conditions()).containsExactly("up", "absent", "up");
    }

    private void useRing(NodeId... ids) {
        List<ClusterConfig.Member> members =
                Stream.of(ids)
                        .map(id -> new ClusterConfig.Member(id, id + ":1", "", null))
                        .toList();
        state.applyRing(Membership.of(new ClusterConfig("demo", members, 1, 1, 1, 1)));
    }

    private List<String> conditions() {
        return state.states().stream().map(node -> node.condition().toString()).toList();
    }
}
