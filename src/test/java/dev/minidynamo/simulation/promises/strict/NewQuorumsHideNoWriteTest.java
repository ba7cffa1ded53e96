package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

@DisplayName("P5: nodes.json changes from r=2, w=2 to r=1, w=3")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class NewQuorumsHideNoWriteTest {

    private static final Key KEY = key(0);
    private static final List<Integer> ALL = List.of(N1, N2, N3);

    private final Story story = Story.ofNodes(3).start();

    private Version put() {
        WriteOutcome put = story.tryPut(N1, KEY, w(2, STRICT));
        assertThat(put).isWritten();
        return ((WriteOutcome.Written) put).version();
    }

    @Test
    @DisplayName("A strict read of one replica finds what two have stored before")
    void aStrictReadFindsWhatWasWrittenBefore() {
        put();
        story.waitFor(seconds(1));
        story.killFor(N3, seconds(12.5));
        story.waitFor(seconds(3));
        Version last = put();
        story.waitFor(seconds(8.5)); // Hints for n3 are too old now.
        story.restartWith(ALL, nodesFile(ALL).r(1).w(3));
        int found = 0;
        for (int i = 0; i < 2_000; i++) {
            story.waitFor(millis(10));
            if (story.isUp(N3)
                    && story.get(N3, KEY, r(1, STRICT)) instanceof ReadOutcome.Value value
                    && value.rounds().strict()) {
                assertThat(value.cell().version()).isEqualTo(last);
                found++;
            }
        }
        assertThat(found).isPositive();
    }

    @Test
    @DisplayName("A node that has the new file before the others reads as they do")
    void aNodeWithTheNewFileReadsAsTheOthersDo() {
        put();
        story.restartWith(List.of(N3), nodesFile(ALL).r(1).w(3));
        story.waitFor(seconds(8));
        story.delayMessages(N1, N3, millis(20));
        Version last = put();
        assertThat(story.get(N3, KEY, r(1, STRICT)).rounds().strict()).isFalse();
        ReadOutcome read = story.get(N3, KEY, r(2, STRICT));
        assertThat(((ReadOutcome.Value) read).cell().version()).isEqualTo(last);
    }

    @Test
    @DisplayName("Sloppy requests follow the file at once, even if the other members are lost")
    void sloppyRequestsFollowTheFileAtOnce() {
        story.killFor(N2, seconds(100));
        story.killFor(N3, seconds(100));
        story.giveFile(N1, nodesFile(ALL).withCarts().r(1).w(1));
        story.killFor(N1, millis(100));
        story.waitFor(seconds(5));

        Node last = story.node(N1);
        assertThat(last.gossip().sloppyConfig())
                .extracting(ClusterConfig::r, ClusterConfig::w)
                .containsExactly(1, 1);
        assertThat(last.ring().members().config())
                .extracting(ClusterConfig::r, ClusterConfig::w)
                .containsExactly(2, 2);

        // The node reports the difference once it has lasted longer than a restart of the others.
        story.waitFor(seconds(20));
        assertThat(last.status().events())
                .anyMatch(event -> event.text().contains("only sloppy requests use"));
    }

    @Test
    @DisplayName(
            "A member that joined without a file follows the quorums on which the others agree")
    void aMemberWithoutAFileFollowsTheOthers() {
        Story four = Story.ofNodes(3).spares(1).start();
        four.startNewcomer(N4);
        four.waitFor(seconds(2));
        four.changeRing(N1, joining(N4));

        four.restartWith(ALL, nodesFile(ALL).r(1).w(3));

        Node joined = four.node(N4);
        four.waitUntil(() -> joined.ring().members().config().w() == 3, seconds(30));
        assertThat(joined.gossip().sloppyConfig().w()).isEqualTo(3);
    }

    /** Whether all nodes have agreed on a ring with this {@code r} and {@code w}. */
    private boolean allHave(int r, int w) {
        return story.nodes().stream()
                .map(story::node)
                .allMatch(node ->
                        node != null
                                && node.ring().members().epoch() >= 0
                                && node.ring().members().config().r() == r
                                && node.ring().members().config().w() == w);
    }

    @Test
    @DisplayName("Empty nodes that start with different files agree on one r and w")
    void emptyNodesAgreeOnOneRAndW() {
        story.giveFile(N3, nodesFile(ALL).withCarts().r(1).w(3));
        for (int node : story.nodes()) {
            story.killFor(node, seconds(1));
            story.loseDisk(node);
        }
        story.waitFor(seconds(4));
        story.waitUntil(() -> allHave(2, 2), seconds(30));
        story.waitFor(seconds(10));
        assertThat(allHave(2, 2)).isTrue();
        Version last = put();
        ReadOutcome read = story.get(N3, KEY, r(2, STRICT));
        assertThat(((ReadOutcome.Value) read).cell().version()).isEqualTo(last);
        assertThat(story.get(N3, KEY, r(1, STRICT)).rounds().strict()).isFalse();
    }

    @ParameterizedTest(name = "n{0}")
    @CsvSource({"1, 1, 3", "3, 2, 2"})
    @DisplayName(
            "A node whose folder does not say which r and w were agreed comes to have those of all")
    void aNodeWithoutEarlierRingsHasTheSameRAndW(int node, int r, int w) {
        story.restartWith(List.of(node - 1), nodesFile(ALL).r(1).w(3));
        story.disk(node - 1).remove("earlier");
        story.disk(node - 1).remove("kv/horizon");
        story.waitFor(seconds(1));
        story.waitUntil(() -> allHave(r, w), seconds(30));
    }

    @Test
    @DisplayName("P5: a node that has lost one file keeps the agreed r and w from its start on")
    void aLostFileChangesNoQuorum() {
        story.restartWith(List.of(N1), nodesFile(ALL).r(1).w(3));
        story.disk(N1).remove("earlier");
        story.waitUntil(() -> story.isUp(N1), seconds(1));
        assertThat(allHave(2, 2)).isTrue();
    }
}
