package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.membership.AddressedMachines.Machine;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The others reach the old n2 through a proxy, so its own address is an alias for them. */
@Tag("slow")
class MemberAliasTest {

    private final AddressedMachines story =
            new AddressedMachines(/* n= */ 2, /* r= */ 1, /* w= */ 2);
    private final Machine n1 = story.machineOf("n1");
    private final Machine oldN2 = story.machineOf("n2");
    private final Machine proxy = story.machineOf("n2");
    private final Machine newN2 = story.machineOf("n2");
    private final Machine n3 = story.machineOf("n3");

    private boolean n3TakesTheOldMachineForN2() {
        return n3.node().gossip().addresses().reaches(oldN2.member);
    }

    @Test
    void anAliasEndsWhenItsMemberMoves() {
        proxy.forwardTo(oldN2);
        n1.startWithFile(n1, proxy);
        oldN2.startWithFile(n1, oldN2);
        story.waitFor(seconds(6));
        n3.join(n1);
        assertThat(n3.uses(proxy)).isTrue();
        assertThat(n3TakesTheOldMachineForN2()).isTrue();

        oldN2.stop();
        n1.startWithFile(n1, newN2);
        newN2.startWithFile(n1, newN2);
        story.waitUntil(() -> n3.uses(newN2), seconds(20));

        assertThat(n3TakesTheOldMachineForN2()).isFalse();
    }
}
