package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.membership.AddressedMachines.Machine;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.storage.state.RingFile;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.stream.Stream;

/** n1 and n2 have a {@code nodes.json}, and n3 and n4 join without one. */
@DisplayName("A new machine is found, and the one that it replaces serves no keys")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ReplacedMachineTest {

    private final AddressedMachines story =
            new AddressedMachines(/* n= */ 2, /* r= */ 1, /* w= */ 2);
    private final Machine n1 = story.machineOf("n1");
    private final Machine oldN2 = story.machineOf("n2");
    private final Machine newN2 = story.machineOf("n2");
    private final Machine n3 = story.machineOf("n3");
    private final Machine n4 = story.machineOf("n4");

    @BeforeEach
    void startTwoNodes() {
        n1.startWithFile(n1, oldN2);
        oldN2.startWithFile(n1, oldN2);
        story.waitFor(seconds(6));
    }

    /** Follows the manual, but does not stop the old machine. */
    private void replaceN2() {
        n1.startWithFile(n1, newN2);
        newN2.startWithFile(n1, newN2);
        story.waitFor(seconds(10));
    }

    private static void assertStrictWritesSucceedAt(Machine machine) {
        for (Key key : keys(0, 10)) {
            WriteOutcome outcome =
                    machine.ask((node, done) ->
                            node.coordinator().put(key, text("v"), w(2, STRICT), done));
            assertThat(outcome).isWritten();
        }
    }

    @Test
    void aJoinedNodeFindsTheNewMachineAfterTheOldOneIsLost() {
        n3.join(n1);
        oldN2.stop();

        replaceN2();

        assertThat(n3.uses(newN2)).isTrue();
        assertThat(new RingFile(n3.host.disk()).read().config().nodes()).contains(newN2.member);
        assertStrictWritesSucceedAt(n3);
    }

    @Test
    void allNodesChangeToTheNewMachineWhileTheOldOneRunsAndGiveTheSameAdvice() {
        n3.join(n1);
        n4.join(n1);
        assertStrictWritesSucceedAt(n1);

        replaceN2();
        story.waitFor(seconds(5));

        assertThat(Stream.of(n1, n3, n4))
                .allSatisfy(node -> {
                    assertThat(node.uses(newN2)).isTrue();
                    assertThat(node.advice)
                            .containsExactly(SecondProcessAdvisor.stopTheOther(newN2.member));
                });
        assertThat(oldN2.servesKeys()).isFalse();
        assertThat(newN2.servesKeys()).isTrue();
        oldN2.stop();
        story.waitFor(seconds(5));
        assertStrictWritesSucceedAt(n3);
    }

    @Test
    void aNewMachineThatStartsBeforeTheFilesAreChangedServesKeysOnlyAfterwards() {
        n3.join(n1);
        newN2.startWithFile(n1, newN2);
        story.waitFor(seconds(10));
        assertThat(n3.uses(oldN2)).isTrue();
        assertThat(oldN2.servesKeys()).isTrue();
        assertThat(newN2.servesKeys()).isFalse();

        oldN2.restart(); // Its claim is now the newer one.
        n1.startWithFile(n1, newN2);
        story.waitFor(seconds(10));

        assertThat(n3.uses(newN2)).isTrue();
        assertThat(oldN2.servesKeys()).isFalse();
        assertThat(newN2.servesKeys()).isTrue();
    }

    @Test
    void aClaimThatIsNotRepeatedCountsLater() {
        n3.join(n1);
        newN2.startWithFile(n1, newN2);
        story.waitFor(seconds(2));
        newN2.stopSharingRings();
        story.waitFor(seconds(10));

        oldN2.stop();
        n1.startWithFile(n1, newN2);

        story.waitUntil(() -> n3.uses(newN2), seconds(5));
    }

    @Test
    void aReplacedMachineThatReturnsAfterAJoinServesNoKeysEvenIfItIsCutOffLater() {
        oldN2.stop();
        replaceN2();
        n3.join(n1);

        oldN2.restart();
        story.waitUntil(() -> !oldN2.servesKeys(), millis(100));
        story.waitFor(seconds(10));
        assertThat(oldN2.servesKeys()).isFalse();
        assertThat(oldN2.node().gossip().addresses().bypassProblem())
                .contains("look for n2 at " + newN2.address(), "process at " + oldN2.address());

        Stream.of(n1, n3).forEach(Machine::stop);
        story.waitFor(seconds(10));
        assertThat(oldN2.servesKeys()).isFalse();
    }

    @Test
    void noNodeReturnsToTheOldMachineWhileTheNewOneIsDown() {
        n3.join(n1);
        replaceN2();

        newN2.stop();
        story.waitFor(seconds(15));

        assertThat(n3.uses(newN2)).isTrue();
        assertThat(oldN2.servesKeys()).isFalse();
    }

    @Test
    void aRingWithAnOutdatedAddressChangesNoAddress() {
        n3.join(n1);
        Membership outdated = n3.node().ring().members();
        oldN2.stop();
        replaceN2();

        String objection =
                n3.ask((node, done) ->
                        node.ringChanges().change(outdated.leaving(n3.member.id()), done));

        assertThat(objection).isEmpty();
        assertThat(Stream.of(n1, n3)).allMatch(node -> node.uses(newN2));
        assertThat(newN2.node().ring().members().config().nodes()).contains(newN2.member);
    }

    @Test
    void aNodeThatWasDownDuringTheReplacementFindsTheNewMachine() {
        n3.join(n1);
        n3.stop();
        replaceN2();

        n3.restart();

        story.waitUntil(() -> n3.uses(newN2) && !oldN2.servesKeys(), seconds(10));
    }

    @Test
    void aFullDiskDoesNotKeepANodeFromFindingTheNewMachine() {
        n3.join(n1);
        n3.host.disk().setCapacityBytes(0);
        oldN2.stop();

        replaceN2();

        assertThat(n3.uses(newN2)).isTrue();
    }

    @Test
    void aMemberThatNoFileOfTheOthersListsMovesOnceItsOldMachineStops() {
        n3.join(n1);
        Machine newN3 = story.machineOf("n3");
        newN3.startWithFile(n1, oldN2, newN3);
        story.waitFor(seconds(10));
        assertThat(Stream.of(n1, oldN2)).allMatch(node -> node.uses(n3));
        assertThat(newN3.servesKeys()).isFalse();

        n3.stop();
        story.waitUntil(() -> n1.uses(newN3) && oldN2.uses(newN3), seconds(8));
        n3.restart();
        story.waitFor(seconds(10));

        assertThat(Stream.of(n1, oldN2)).allMatch(node -> node.uses(newN3));
        assertThat(newN3.servesKeys()).isTrue();
        assertThat(n3.servesKeys()).isFalse();
    }

    /** Replaces n3, which no file of the others lists, and starts its old machine again. */
    private Machine replaceN3AndStartItAgain() {
        n3.join(n1);
        n3.stop();
        Machine newN3 = story.machineOf("n3");
        newN3.startWithFile(n1, oldN2, newN3);
        story.waitUntil(() -> n1.uses(newN3) && oldN2.uses(newN3), seconds(15));
        story.waitFor(seconds(2));
        n3.restart();
        story.waitFor(seconds(10));
        return newN3;
    }

    @Test
    void theOldMachineOfAnUnlistedMemberDoesNotTakeOverWhileTheNewOneRestarts() {
        Machine newN3 = replaceN3AndStartItAgain();

        newN3.stop();
        assertThat(story.happens(n3::servesKeys, seconds(15))).isFalse();
        newN3.restart();
        story.waitFor(seconds(5));

        assertThat(Stream.of(n1, oldN2)).allMatch(node -> node.uses(newN3));
        assertThat(newN3.servesKeys()).isTrue();
    }

    @Test
    void anUnlistedMemberCanMoveBackAfterBothMachinesHaveStopped() {
        replaceN3AndStartItAgain().stop();
        n3.stop();
        story.waitFor(seconds(5));

        n3.restart();

        story.waitUntil(() -> n1.uses(n3) && oldN2.uses(n3) && n3.servesKeys(), seconds(15));
    }

    @Test
    void nodesWhoseFilesDisagreeNameNoProcessToStop() {
        n3.join(n1);
        assertStrictWritesSucceedAt(n1);
        n3.startWithFile(n1, oldN2, n3);

        replaceN2();
        story.waitFor(seconds(5));

        assertThat(n1.advice)
                .singleElement()
                .asString()
                .contains("this node uses " + newN2.address() + ", n3 uses " + oldN2.address());
        assertThat(n3.advice)
                .singleElement()
                .asString()
                .contains("this node uses " + oldN2.address() + ", n1 uses " + newN2.address());
    }

    /** The file of n1 has another name for the machine of n2, as a proxy or a tunnel needs. */
    @Test
    void aNodeThatItsPeersReachUnderAnotherAddressServesKeys() {
        newN2.forwardTo(oldN2);
        n1.startWithFile(n1, newN2);

        assertThat(story.happens(() -> !oldN2.servesKeys(), seconds(10))).isFalse();
        assertStrictWritesSucceedAt(oldN2);

        n1.stop();
        assertThat(story.happens(() -> !oldN2.servesKeys(), seconds(10))).isFalse();
    }
}
