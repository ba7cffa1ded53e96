package dev.minidynamo.simulation.promises.carts;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimFile;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

@DisplayName("Shopping carts on full or damaged disks, and while nodes join (P2, P11, P12, P14)")
@Execution(ExecutionMode.CONCURRENT)
class CartsOutliveBadDisksAndJoinsTest {

    private static final int MEGABYTE = 1_000_000;

    private Key cart = cart("ann");
    private Story story;

    private Siblings held(int at) {
        return story.getCart(at, cart, r(2));
    }

    private List<String> read(int at) {
        return held(at).values().stream()
                .map(value -> new String(value.value(), StandardCharsets.UTF_8))
                .toList();
    }

    /**
     * The record of the cart at n1 is damaged. n1 notices the damage only when the copy of n2
     * arrives.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedRecordIsNoReasonToForgetWhatOthersHold(boolean damaged) {
        story = Story.ofNodes(3).start();
        // n2 stays down for so long that the hints for it expire.
        story.killFor(N2, seconds(12));
        story.waitFor(seconds(3));
        story.put(N1, cart, "milk", w(2));
        story.waitFor(seconds(8.5));
        if (damaged) {
            story.damageDisk(N1, disk -> assertThat(damage(disk, "milk")).isTrue());
        }
        story.waitUntil(() -> story.isUp(N2), seconds(5));
        story.waitUntil(
                () -> story.tryPut(N2, cart, "tea", w(2)) instanceof WriteOutcome.Written,
                seconds(5));
        story.put(N1, cart, "bread", w(2));
        story.waitFor(seconds(20));
        assertThat(read(N3)).contains("milk", "bread");
    }

    private static boolean damage(SimDisk disk, String text) {
        byte[] wanted = text.getBytes(StandardCharsets.UTF_8);
        boolean found = false;
        for (String path : disk.paths()) {
            SimFile file = disk.file(path);
            byte[] bytes = path.endsWith(".seg") ? file.bytes() : new byte[0];
            for (int i = 0; i + wanted.length <= bytes.length; i++) {
                if (Arrays.equals(bytes, i, i + wanted.length, wanted, 0, wanted.length)) {
                    file.flipBit(8L * i);
                    found = true;
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @CsvSource({"disks, 50", "disks, 250", "cart, 50", "cart, 250"})
    @Tag("slow")
    void aWriteThatAllOwnersRefuseIsAnsweredByItsTimeout(String full, int linkMillis) {
        story = Story.ofNodes(4).start();
        Ring ring = story.firstRing();
        List<Integer> order = SimClusterSpec.order(ring, cart);
        fill(full, order);
        int coordinator = order.get(3);
        for (int owner : order.subList(0, 3)) {
            story.slowLink(owner, coordinator, linkMillis);
        }
        ValueToWrite value = new ValueToWrite(new byte[9], "a/b", 0);
        OperationOptions options = OperationOptions.of(2, SLOPPY, seconds(2));
        PendingAnswer<WriteOutcome> put = story.clientOf(coordinator).put(cart, value, options);
        story.waitUntil(put::hasArrived, seconds(2.1));
        if (full.equals("cart") && linkMillis == 50) {
            assertThat(put.answer()).isInstanceOf(WriteOutcome.Conflict.class);
        }
    }

    private void fill(String what, List<Integer> order) {
        if (what.equals("cart")) {
            for (int i = 0; i < 100; i++) {
                story.put(order.getFirst(), cart, "thing " + i, w(2));
            }
            return;
        }
        for (int owner : order.subList(0, 3)) {
            story.fillDisk(owner);
        }
        for (int i = 0; i < 60; i++) { // until the space that the logs have reserved is used
            story.tryPut(order.getFirst(), key(0), w(2, STRICT));
            story.tryPut(order.get(1), cart, "old", w(2));
        }
    }

    @Test
    void aCartIsBoundedHoweverManyClientsWriteLargeValuesAndCanBeMerged() {
        story = Story.ofNodes(3).start();
        Siblings[] contexts = new Siblings[12];
        for (int i = 0; i < contexts.length; i++) {
            story.put(N1, cart, "thing " + i, w(2));
            contexts[i] = held(N1).context();
        }
        List<WriteOutcome> outcomes =
                IntStream.range(0, contexts.length)
                        .mapToObj(i ->
                                story.tryPut(
                                        N1,
                                        cart,
                                        Character.toString('a' + i).repeat(MEGABYTE),
                                        w(2).withContext(contexts[i])))
                        .toList();
        assertThat(outcomes.getFirst()).isWritten();
        assertThat(outcomes.subList(1, 11))
                .allMatch(outcome -> outcome instanceof WriteOutcome.Conflict);
        story.put(N2, cart, "x".repeat(MEGABYTE), w(2).withContext(held(N2).context()));
        assertThat(held(N3).valueBytes()).isEqualTo(MEGABYTE);
        String[] compacted = {""};
        story.node(N1).store().upkeep().compact(outcome -> compacted[0] = outcome);
        story.waitUntil(() -> !compacted[0].isEmpty(), seconds(10));
    }

    @ParameterizedTest(name = "{0} times, {1} bytes")
    @CsvSource({"100, 4", "500, 4", "3, 600000"})
    @Tag("slow")
    void equalValuesDoNotFillACart(int times, int bytes) {
        story = Story.ofNodes(7).start();
        for (int i = 0; i < times; i++) {
            story.put(i % 7, cart, "m".repeat(bytes), w(2));
        }

        story.put(N1, cart, "bread", w(2));

        assertThat(held(N2).shownAt(0)).extracting(Cell.Live::valueBytes).containsExactly(bytes, 5);
    }

    /** The cart has the same owners before and after the join. */
    @Test
    void aValueThatWasReplacedAfterAJoinDoesNotComeBack() {
        story = Story.ofNodes(4).spares(1).start();
        Ring before = story.ringOf(N1, N2, N3, N4);
        Ring after = story.ringOf(N1, N2, N3, N4, N5);
        List<Integer> owners = List.of();
        for (int i = 0; owners.isEmpty(); i++) {
            cart = Key.utf8(SimClusterSpec.SIBLINGS + i);
            List<Integer> three = SimClusterSpec.order(before, cart).subList(0, 3);
            boolean stays = three.equals(SimClusterSpec.order(after, cart).subList(0, 3));
            owners = stays && !three.contains(0) ? three : List.of();
        }
        story.startNewcomer(N5);
        story.waitFor(seconds(2));
        for (int owner : owners) {
            story.slowLink(N1, owner, millis(100));
        }
        story.waitFor(seconds(10));
        story.beginRingChange(N1, joining(N5));
        story.waitFor(millis(50));
        PendingAnswer<WriteOutcome> put = story.clientOf(N1).put(cart, text("milk"), w(2));
        story.waitUntil(put::hasArrived, seconds(3));
        assertThat(put.answer()).isWritten();
        int reader = owners.get(2);
        story.put(reader, cart, "bread", w(2).withContext(held(reader).context()));
        story.waitFor(seconds(20));
        assertThat(held(reader).values()).extracting(Cell.Live::value).hasSize(1);
    }
}
