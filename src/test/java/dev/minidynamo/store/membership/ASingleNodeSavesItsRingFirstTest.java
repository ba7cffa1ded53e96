package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.membership.AddressedMachines.Machine;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.storage.state.RingFile;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;

/**
 * A default cluster of one node is killed, and starts again without {@code --nodes}. It then has as
 * many nodes as its saved ring, or three if no ring is saved.
 */
@DisplayName("P18: a single node that is killed after its first write keeps the winner")
class ASingleNodeSavesItsRingFirstTest {

    private final AddressedMachines story =
            new AddressedMachines(/* n= */ 3, /* r= */ 2, /* w= */ 2);
    private final Machine n1 = story.machineOf("n1");

    private static WriteOutcome claim(Machine machine, String user) {
        ConditionalWrite write = new ConditionalWrite(key("name"), text(user), ABSENT);
        return machine.ask((node, done) ->
                node.extensions()
                        .conditions()
                        .writeIf(write, w(node.ring().members().config().w(), STRICT), done));
    }

    @ParameterizedTest(name = "killed {0} ms after it is ready")
    @ValueSource(ints = {0, 500, 1_500})
    void theRingIsOnDiskOnceTheNodeIsReady(int millis) throws IOException {
        String cluster = story.cluster().spec.config().cluster();
        n1.startWithFile(new ClusterConfig(cluster, List.of(n1.member), 8, 1, 1, 1));
        story.waitUntil(n1::hasCaughtUp, seconds(5));
        assertThat(n1.host.disk().exists(RingFile.NAME)).isTrue();
        story.waitFor(millis);
        assertThat(claim(n1, "Ann")).isInstanceOf(WriteOutcome.Written.class);

        n1.restart();
        story.waitUntil(n1::hasCaughtUp, seconds(5));

        assertThat(n1.node().ring().members().epoch()).isZero();
        assertThat(claim(n1, "Bob")).isNotInstanceOf(WriteOutcome.Written.class);
    }
}
