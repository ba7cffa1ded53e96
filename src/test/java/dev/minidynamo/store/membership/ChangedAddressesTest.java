package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.membership.AddressedMachines.Machine;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;
import java.util.stream.Stream;

/** n1, n2 and n3 have a {@code nodes.json}, and n4 has joined without one. */
@DisplayName("A member at another address is found, or a node says what to do")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ChangedAddressesTest {

    private final AddressedMachines story =
            new AddressedMachines(/* n= */ 3, /* r= */ 2, /* w= */ 2);
    private final Machine n1 = story.machineOf("n1");
    private final Machine n2 = story.machineOf("n2");
    private final Machine n3 = story.machineOf("n3");
    private final Machine n4 = story.machineOf("n4");

    @BeforeEach
    void startFourNodes() {
        Stream.of(n1, n2, n3).forEach(node -> node.startWithFile(n1, n2, n3));
        story.waitFor(seconds(6));
        n4.join(n1);
    }

    private void swap(Machine one, Machine other) {
        one.stop();
        other.stop();
        String first = one.address();
        one.moveTo(other.address());
        other.moveTo(first);
        Stream.of(n1, n2, n3).forEach(node -> node.startWithFile(n1, n2, n3));
    }

    @Test
    void aMemberWithoutAFileFollowsASwapAndTheSwapBack() {
        for (int i = 0; i < 2; i++) {
            swap(n1, n2);
            story.waitUntil(() -> n4.uses(n1) && n4.uses(n2), seconds(15));
            story.waitFor(seconds(5));
        }
    }

    @Test
    void aFileThatContradictsAJoinIsNamedBeforeAndAfterARestart() {
        n3.stop();
        story.waitFor(seconds(2));
        assertThat(n1.changeRing(ring -> ring.without(n3.member.id()))).isEmpty();
        story.waitFor(seconds(10));
        Machine newN3 = story.machineOf("n3");
        newN3.join(n1);
        String advice = "write " + newN3.address() + " into nodes.json as the address of n3";
        assertThat(n1.node().ringChanges().fileMonitor().difference()).contains(advice);
        assertThat(n1.problems()).isEmpty();

        n1.restart();
        story.waitFor(seconds(10));
        assertThat(n1.problems()).singleElement().asString().contains(n3.address(), advice);

        n1.startWithFile(n1, n2, newN3);
        story.waitFor(seconds(10));
        assertThat(n1.problems()).isEmpty();
        assertThat(n1.node().ringChanges().fileMonitor().difference()).isEmpty();
    }

    @Test
    void aNodeThatListensElsewhereHasAProblemUntilItIsListed() {
        String joinedAt = n4.address();
        n4.moveTo("other:1");
        n4.restart();
        story.waitFor(seconds(25));
        assertThat(n4.problems())
                .anyMatch(text -> text.startsWith("No member reaches n4 at " + joinedAt));
        assertThat(n1.uses(n4)).isFalse();

        List<Machine> all = List.of(n1, n2, n3, n4);
        all.forEach(node -> node.startWithFile(n1, n2, n3, n4));
        story.waitFor(seconds(25));
        assertThat(all).allMatch(node -> node.uses(n4) && node.problems().isEmpty());
    }

    @Test
    void aNodeWhosePeersAreDownIsNotToldToCheckItsAddress() {
        Stream.of(n1, n2, n3).forEach(Machine::stop);
        story.waitFor(seconds(25));

        assertThat(n4.problems()).noneMatch(text -> text.contains("No member reaches"));
    }

    @Test
    void aNodeThatOnlyOneMemberMissesIsNotToldThatNoneReachesIt() {
        n4.stop();
        n4.moveTo("other:1");
        n4.startWithFile(n1, n2, n3, n4);
        n1.startWithFile(n1, n2, n3, n4);
        Machine former = story.machineOf("n4");
        n2.startWithFile(n1, n2, n3, former);
        story.waitFor(seconds(25));

        assertThat(n2.uses(n4)).isFalse();
        assertThat(n4.problems()).noneMatch(text -> text.contains("No member reaches"));
    }

    @Test
    void aReplacedMachineIsNoProblemOfTheFileWhileTheNewOneAnswers() {
        n3.stop();
        Machine newN3 = story.machineOf("n3");
        Stream.of(n1, n2, newN3).forEach(node -> node.startWithFile(n1, n2, newN3));
        story.waitFor(seconds(10));
        n3.restart();
        story.waitFor(seconds(10));

        assertThat(n1.problems()).noneMatch(text -> text.contains("n3 does not answer"));
    }
}
