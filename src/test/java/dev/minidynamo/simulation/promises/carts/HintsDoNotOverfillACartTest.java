package dev.minidynamo.simulation.promises.carts;

import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

@DisplayName("P14: hints do not carry writes into a full cart")
@Tag("slow")
class HintsDoNotOverfillACartTest {

    private final Story story = Story.ofNodes(5).start();
    private final Key cart = cart("ann");
    private final List<Integer> order = story.preferenceList(cart);
    private final List<Integer> owners = order.subList(0, 3);
    private final int coordinator = order.get(3);

    private List<WriteOutcome> write(int times, IntFunction<String> text) {
        return IntStream.range(0, times)
                .mapToObj(i -> story.tryPut(coordinator, cart, text.apply(i), w(2)))
                .toList();
    }

    private Siblings heldAfterTheHeal() {
        story.healNetwork();
        story.waitFor(seconds(5));
        assertThat(story.nodes()).allMatch(node -> story.node(node).hints().status().count() == 0);
        return story.getCart(order.getFirst(), cart, r(2));
    }

    /**
     * The owners refuse writes to the full cart, but their refusals arrive so late that the
     * coordinator has already asked the fallbacks.
     */
    @Test
    void aFullCartStopsGrowing() {
        for (int owner : owners) {
            story.slowLink(owner, coordinator, millis(210));
        }

        List<WriteOutcome> outcomes = write(200, i -> "t" + i);

        assertThat(outcomes.subList(0, 100)).allMatch(WriteOutcome.Written.class::isInstance);
        assertThat(outcomes.subList(100, 200)).allMatch(WriteOutcome.Conflict.class::isInstance);
        assertThat(heldAfterTheHeal().values()).hasSize(100);
    }

    /**
     * The coordinator is a fallback that is cut off from the owners. The other fallback still
     * delivers its hints to the owners, so its hints never reach the limit of a cart.
     */
    @ParameterizedTest(name = "values of {0} bytes")
    @CsvSource({"5, 100", "1000, 10"})
    void aCoordinatorThatReachesNoOwnerAddsOneFullCartAtMost(int bytes, int fitting) {
        story.restartWithLimits(new SiblingLimits(100, 10_000, 10_000, 3_000, 50_000));
        owners.forEach(owner -> story.cut(owner, coordinator));
        story.waitFor(seconds(4));

        List<WriteOutcome> outcomes = write(300, i -> (1_000 + i) + "x".repeat(bytes - 4));

        assertThat(outcomes.subList(fitting, 300))
                .allMatch(WriteOutcome.Rejected.class::isInstance);
        assertThat(outcomes.getFirst()).isWritten();
        assertThat(heldAfterTheHeal().values()).hasSize(fitting);
    }

    @Test
    void aClientThatReplacesWhatItReadsWritesOnWhileAllOwnersAreDown() {
        owners.forEach(owner -> story.killFor(owner, seconds(100)));
        story.waitFor(seconds(4));

        Siblings context = null;
        for (int i = 0; i < 300; i++) {
            story.put(coordinator, cart, "t" + i, w(2).withContext(context));
            context = story.getCart(coordinator, cart, r(2)).context();
        }
    }
}
