package dev.minidynamo.store.membership.catchup;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

@DisplayName("Copies on nodes that do not own them leave once the owners have them (P4)")
@Execution(ExecutionMode.CONCURRENT)
class OwnershipHandoffTest {

    private final Story story = Story.ofNodes(5).asInProduction().seed(3).start();

    @Test
    @Tag("slow")
    void afterAChangeOfTheRingEachKeyIsOnItsOwnersOnly() {

        for (int i = 0; i < 1_000; i++) {
            Cell cell =
                    i % 7 == 0
                            ? story.copies().tombstone(minutes(1))
                            : story.copies().value(minutes(1), 30);
            Key key = key(i);
            story.nodes().forEach(node -> story.plant(node, key, cell));
        }
        assertThat(story.copies().convergeWithin(seconds(30))).isTrue();
        assertThat(story.node(N1).antiEntropy().status().straysHandedOver()).isPositive();
        assertThat(story.node(N1).antiEntropy().status().strays()).isZero();
    }

    @Test
    void theOnlyCopyReachesAllOwnersBeforeItLeaves() {

        Key key = key("only");
        int stranger = story.preferenceList(key).get(3);
        int dead = story.preferenceList(key).get(1);
        story.kill(dead);
        story.waitFor(seconds(5));
        Cell cell = story.copies().value(minutes(1), 30);
        story.plant(stranger, key("only"), cell);
        story.waitFor(seconds(20));
        assertThat(story.copies().at(stranger, key("only"))).isEqualTo(cell);
        story.startAndWait(dead);
        assertThat(story.copies().convergeWithin(seconds(20))).isTrue();
        assertThat(story.copies().countAt(stranger)).isZero();
        assertThat(story.copies().at(dead, key("only"))).isEqualTo(cell);
        story.waitFor(seconds(1));
        story.kill(stranger);
        story.startAndWait(stranger);
        assertThat(story.copies().countAt(stranger)).isZero();
    }

    @Test
    @DisplayName("P7: a copy that was handed over does not come back after its key was reaped")
    void aHandedOverCopyDoesNotComeBack() {

        Key key = key("only");
        List<Integer> owners = story.preferenceList(key).subList(0, 3);
        int stranger = story.preferenceList(key).get(3);
        story.plant(
                stranger,
                key("only"),
                story.copies().value(days(20), 30)); // from before a change of the ring
        story.waitFor(seconds(20));
        assertThat(story.copies().at(stranger, key("only"))).isNull();
        for (int owner : owners) {
            assertThat(story.copies().isLiveAt(owner, key("only"))).isTrue();
            story.plant(owner, key("only"), story.copies().tombstone(days(11)));
        }
        story.waitFor(seconds(200));
        assertThat(owners).allMatch(owner -> story.copies().at(owner, key("only")) == null);
        story.kill(stranger);
        story.disk(stranger).remove("kv/snapshot");
        story.startAndWait(stranger);
        story.waitFor(seconds(30));
        assertThat(owners).allMatch(owner -> story.copies().at(owner, key("only")) == null);
    }

    @Test
    @Tag("slow")
    void aNodeThatStopsDuringAHandOverEndsInOrder() {

        for (int i = 0; i < 1_000; i++) {
            Cell cell = story.copies().value(minutes(1), 30);
            Key key = key(i);
            story.nodes().forEach(node -> story.plant(node, key, cell));
        }
        int node = N1;
        story.waitUntil(
                () -> story.node(node).antiEntropy().status().straysHandedOver() > 0, seconds(10));
        boolean[] closed = {false};
        story.node(node).stop(() -> closed[0] = true);
        story.waitFor(seconds(3));
        assertThat(closed[0]).isTrue();
    }
}
