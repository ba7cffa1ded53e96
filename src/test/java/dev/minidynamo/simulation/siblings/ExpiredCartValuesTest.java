package dev.minidynamo.simulation.siblings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.store.replica.Replica;
import dev.minidynamo.store.version.ExactVersionSource;
import dev.minidynamo.store.version.VersionSource;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An owner removes expired values from a cart only if it knows the time (P14)")
class ExpiredCartValuesTest {

    private static final NodeId WRITER = new NodeId("n9");

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    void aNodeThatIsCutOffDoesNotTrustItsOwnClock(boolean knowsMajority, int left) {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.NEVER);
        script.cluster.setListener(new SimClusterListener() {});
        Node real = script.node(0).node();
        long now = script.cluster.loop.nowMillis();
        Replica ahead =
                new Replica(
                        real.store(),
                        real.hints(),
                        real.catchUp()::mayAnswer,
                        real.catchUp()::mayAnswer,
                        inADay(real.timestampGuard(), knowsMajority),
                        SiblingLimits.DEFAULT,
                        new LargeReadLimit(real.environment().scheduler(), Long.MAX_VALUE));
        Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
        long expiresAtMillis = real.timestampGuard().nowMillis() + 3_600_000;
        for (int chain = 0; chain < 2; chain++) {
            Version write = new Version(Version.timestampOf(now) + chain, WRITER, chain);
            long expiry = chain == 0 ? expiresAtMillis : Cell.NEVER;
            Siblings sent =
                    Siblings.NONE
                            .including(write)
                            .adding(new Cell.Live(write, new byte[1], "a/b", expiry));
            Reply[] reply = {null};
            ahead.write(
                    SimClusterSpec.id(0),
                    new Request.Write(cart, sent, Request.Cause.CLIENT, null),
                    r -> reply[0] = r);
            assertThat(script.runUntil(() -> reply[0] != null, 1_000)).isTrue();
        }
        assertThat(((Reply.Found) real.store().read(cart)).cell())
                .isInstanceOfSatisfying(
                        Siblings.class, held -> assertThat(held.values()).hasSize(left));
    }

    /** The clock of a node that is a day ahead of all others. */
    private static VersionSource inADay(VersionSource real, boolean knowsMajority) {
        Clock clock =
                new Clock() {
                    @Override
                    public long wallMillis() {
                        return real.nowMillis() + 86_400_000;
                    }

                    @Override
                    public long monotonicNanos() {
                        return 0;
                    }
                };
        return new ExactVersionSource(WRITER, clock, knowsMajority);
    }
}
