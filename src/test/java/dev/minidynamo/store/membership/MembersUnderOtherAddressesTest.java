package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.membership.AddressedMachines.Machine;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/** Each node lists the others under a second address, such as a host name or that of a proxy. */
@DisplayName("A member with two addresses is not mistaken for a replaced machine")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class MembersUnderOtherAddressesTest {

    private final AddressedMachines story =
            new AddressedMachines(/* n= */ 3, /* r= */ 2, /* w= */ 2);
    private final Machine n1 = story.machineOf("n1");
    private final Machine n2 = story.machineOf("n2");
    private final Machine n3 = story.machineOf("n3");
    private final Machine toN1 = proxyOf(n1);
    private final Machine toN2 = proxyOf(n2);
    private final Machine toN3 = proxyOf(n3);
    private final List<Machine> nodes = List.of(n1, n2, n3);

    private Machine proxyOf(Machine machine) {
        Machine proxy = story.machineOf(machine.member.id().value());
        proxy.forwardTo(machine);
        return proxy;
    }

    @BeforeEach
    void startThreeNodes() {
        n1.startWithFile(n1, toN2, toN3);
        n2.startWithFile(toN1, n2, toN3);
        n3.startWithFile(toN1, toN2, n3);
        story.waitFor(seconds(6));
    }

    private static WriteOutcome write(Machine machine, int copies) {
        return machine.ask((node, done) ->
                node.coordinator().put(key("k"), text("v"), w(copies, STRICT), done));
    }

    private void assertAllWork() {
        for (Machine node : nodes) {
            assertThat(write(node, 3)).isWritten();
            assertThat(node.node().status().problems()).isEmpty();
        }
    }

    @Test
    void nodesRestartOneAtATime() {
        for (Machine node : nodes) {
            node.stop();
            story.waitFor(seconds(4));
            node.restart();
            story.waitFor(seconds(2));
            assertAllWork();
        }
    }

    @Test
    void aNodeChangesHowItSpellsItsOwnAddress() {
        n2.startWithFile(toN1, toN2, toN3);
        story.waitFor(seconds(2));
        assertAllWork();

        n2.startWithFile(toN1, n2, toN3);
        story.waitFor(seconds(2));
        assertAllWork();
    }

    @Test
    void aMemberAsksAgainIfItsQuestionAboutAnAddressIsLost() {
        n1.stopSharingRings();
        n1.restart();
        n2.restart();
        story.waitFor(seconds(1));

        n1.resumeSharingRings();
        story.waitFor(1_500);

        assertAllWork();
    }
}
