package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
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

    private static final NodeId COORDINATOR = new NodeId("c");

    private final CoordinatorFixture fixture = new CoordinatorFixture(2, 1, 1, 1);

    static List<Arguments> causes() {
        return List.of(
                arguments(new Reply.Failed(Failure.UNREACHABLE, ""), "c cannot reach %s."),
                arguments(new Reply.Failed(Failure.TIMEOUT, ""), "%s did not answer within 1 s."),
                arguments(
                        new Reply.Failed(Failure.NOT_SENT, "the queue is full"),
                        "The request to %s was not sent: the queue is full."),
                arguments(
                        new Reply.Refused(Reason.DEADLINE_PASSED, ""),
                        "%s did not answer within 1 s."),
                arguments(new Reply.Failed(Failure.BROKEN, ""), "The connection to %s has failed."),
                arguments(Reply.Refused.CATCHING_UP, "%s is still catching up."),
                arguments(CoordinatorFixture.NOT_SYNCHRONISED, "%s has refused: it lost its disk."),
                arguments(
                        new Reply.Refused(Reason.UNREADABLE, "the record is damaged"),
                        "%s has refused: the record is damaged."));
    }

    private String whyRefused() {
        return CauseText.of(fixture.read, COORDINATOR);
    }

    @ParameterizedTest
    @MethodSource("causes")
    void aReadAndAStrictWriteGiveTheSameCause(Reply reply, String cause) {
        fixture.get(1, QuorumMode.STRICT);
        fixture.tells(0, reply);
        assertThat(whyRefused())
                .startsWith(
                        "A strict read needs the owner %s (R=1), but no node has answered. "
                                .formatted(fixture.id(0)))
                .contains(cause.formatted(fixture.id(0)));

        fixture.put(1, QuorumMode.STRICT);
        fixture.tells(0, reply);
        assertThat(CauseText.of(fixture.written, COORDINATOR))
                .startsWith("A strict write first has to read the version on the owner")
                .contains("(N-W+1=1)", cause.formatted(fixture.id(0)))
                .endsWith("Nothing was stored.");
    }

    @Test
    void aReplicaWithoutMemoryIsAskedOnceMoreAndThenNamed() {
        fixture.get(1, QuorumMode.STRICT);
        fixture.tells(0, LargeReadLimit.NO_MEMORY);
        assertThat(fixture.read).isNull();
        fixture.tells(0, LargeReadLimit.NO_MEMORY);
        assertThat(whyRefused())
                .contains(fixture.id(0) + " is overloaded by other reads of large values.");
    }

    @Test
    void theReplicasAreNotBlamedForTheMemoryOfTheCoordinator() {
        fixture.get(1, QuorumMode.STRICT);
        ValueToWrite filling = new ValueToWrite(new byte[64 << 20], Cell.DEFAULT_CONTENT_TYPE, 0);
        OperationOptions options = OperationOptions.of(1, QuorumMode.SLOPPY, 1_000);
        fixture.coordinator.put(CoordinatorFixture.KEY, filling, options, _ -> {});
        fixture.tells(0, CoordinatorFixture.found(1, 20_000));
        assertThat(fixture.read.cause()).isEqualTo(DecidingCause.Plain.OVERLOADED);
    }
}
