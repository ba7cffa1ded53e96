package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.replica.Replica;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("A node holds a hint for a key")
class NewOwnerTest {

    private final SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    /** Asks the fallback, which holds a hint for the last owner. */
    private Reply read(ReadEligibility may) {
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        script.node(order.get(2)).endFor(SimNode.End.KILL, 60_000);
        script.run(3_000);
        script.put(order.getFirst(), key, 2, QuorumMode.SLOPPY);
        script.run(1_000);
        Node real = script.node(order.get(3)).node();
        Replica replica =
                new Replica(
                        real.store(),
                        real.hints(),
                        real.catchUp()::mayAnswer,
                        _ -> may,
                        real.timestampGuard(),
                        SiblingLimits.DEFAULT,
                        new LargeReadLimit(real.environment().scheduler(), Long.MAX_VALUE));
        Reply[] reply = {null};
        replica.read(new Request.Read(key, null, true), r -> reply[0] = r);
        assertThat(script.runUntil(() -> reply[0] != null, 1_000)).isTrue();
        return reply[0];
    }

    @Test
    @DisplayName("As a new owner it does not answer from the hint, which would count as its copy")
    void aNewOwnerDoesNotAnswerFromAHint() {
        assertThat(read(ReadEligibility.NOT_COMPARED))
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refusal ->
                                assertThat(refusal.reason())
                                        .isEqualTo(Reply.Reason.NOT_SYNCHRONISED));
    }

    @Test
    @DisplayName("As a fallback it answers from the hint, even if it has yet to catch up")
    void aFallbackAnswersFromAHint() {
        assertThat(read(ReadEligibility.BLANK)).isInstanceOf(Reply.Found.class);
    }
}
