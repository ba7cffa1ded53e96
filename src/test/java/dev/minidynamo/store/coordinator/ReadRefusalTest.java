package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.minidynamo.store.coordinator.operation.BytesInFlight;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Failure;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.replica.LargeReadLimit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;

/** The refusal of a read names its cause. The only owner is not the coordinator. */
class ReadRefusalTest {

    private static final String TOO_FEW = "too few of the key's replicas ";

    private final CoordinatorFixture fixture = new CoordinatorFixture(2, 1, 1, 1);

    static List<Arguments> causes() {
        return List.of(
                arguments(new Reply.Failed(Failure.UNREACHABLE, ""), "can be reached"),
                arguments(new Reply.Failed(Failure.TIMEOUT, ""), "answered in time"),
                arguments(new Reply.Failed(Failure.NOT_SENT, ""), "answered in time"),
                arguments(new Reply.Refused(Reason.DEADLINE_PASSED, ""), "answered in time"),
                arguments(CoordinatorFixture.NOT_SYNCHRONISED, "may answer yet"),
                arguments(
                        new Reply.Refused(Reason.UNREADABLE, "the record is damaged"),
                        "answer; at %s, the record is damaged"));
    }

    private String whyRefused() {
        return ((ReadOutcome.Unavailable) fixture.read).why();
    }

    @ParameterizedTest
    @MethodSource("causes")
    void aReadAndAStrictWriteGiveTheSameCause(Reply reply, String cause) {
        fixture.get(1, QuorumMode.STRICT);
        fixture.tells(0, reply);
        assertThat(whyRefused()).isEqualTo(TOO_FEW + cause.formatted(fixture.id(0)));

        fixture.put(1, QuorumMode.STRICT);
        fixture.tells(0, reply);
        assertThat(((WriteOutcome.Rejected) fixture.written).why()).isEqualTo(whyRefused());
    }

    @Test
    void aReplicaWithoutMemoryIsAskedOnceMoreAndThenNamed() {
        fixture.get(1, QuorumMode.STRICT);
        fixture.tells(0, LargeReadLimit.NO_MEMORY);
        assertThat(fixture.read).isNull();
        fixture.tells(0, LargeReadLimit.NO_MEMORY);
        assertThat(whyRefused())
                .endsWith("at " + fixture.id(0) + ", the values of other reads use all memory");
    }

    @Test
    void theReplicasAreNotBlamedForTheMemoryOfTheCoordinator() {
        fixture.get(1, QuorumMode.STRICT);
        ValueToWrite filling = new ValueToWrite(new byte[64 << 20], Cell.DEFAULT_CONTENT_TYPE, 0);
        OperationOptions options = OperationOptions.of(1, QuorumMode.SLOPPY, 1_000);
        fixture.coordinator.put(CoordinatorFixture.KEY, filling, options, _ -> {});
        fixture.tells(0, CoordinatorFixture.found(1, 20_000));
        assertThat(whyRefused()).isEqualTo(BytesInFlight.OVERLOADED);
    }
}
