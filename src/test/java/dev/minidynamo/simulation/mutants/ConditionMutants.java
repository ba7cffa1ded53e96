package dev.minidynamo.simulation.mutants;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.ConditionalWrite;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteCondition;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.util.List;
import java.util.function.Consumer;

/** Bugs in conditional writes (P18). */
final class ConditionMutants {

    private ConditionMutants() {}

    static void addTo(List<MutantCatalog.Mutant> all) {
        all.add(
                mutant(
                        "a conditional write overlooks the proposals of others",
                        MutantSeams.replica((parts, from, request, onReply) -> {
                            if (request instanceof Request.Read read
                                    && HiddenKey.roleOf(read.key()) == HiddenKey.PROPOSAL) {
                                onReply.accept(new Reply.Missing());
                            } else {
                                parts.real().handle(from, request, onReply);
                            }
                        })));
        all.add(
                mutant(
                        "a condition is checked by a strict read alone",
                        writingBy(ConditionMutants::readThenWrite)));
        all.add(
                mutant(
                        "a conditional write that was proposed is reported as rejected",
                        writingBy((real, write, options, done) ->
                                real.writeIf(
                                        write,
                                        options,
                                        outcome ->
                                                done.accept(
                                                        outcome
                                                                        instanceof
                                                                        WriteOutcome.Unsettled(
                                                                                var why,
                                                                                int needed,
                                                                                var rounds)
                                                                ? new WriteOutcome.Rejected(
                                                                        why, 0, needed, rounds)
                                                                : outcome)))));
        all.add(
                mutant(
                        "a renewal of an expired value is refused before its proposal is settled",
                        writingBy((real, write, options, done) ->
                                real.writeIf(
                                        new ConditionalWrite(
                                                write.key(),
                                                write.value(),
                                                new NeverSettling(write.condition())),
                                        options,
                                        done))));
        all.add(
                mutant(
                        "abandoned proposals are never settled",
                        MutantSeams.coordinatedBy((real, parts) ->
                                new ForwardingCoordinator(real, parts) {
                                    @Override
                                    public void settle(
                                            Key key,
                                            Version ballot,
                                            OperationOptions options,
                                            Consumer<Boolean> done) {
                                        done.accept(false);
                                    }
                                })));
    }

    private static MutantCatalog.Mutant mutant(String name, SimNodeFactory nodes) {
        return new MutantCatalog.Mutant(
                name,
                nodes,
                plan ->
                        plan.steps().stream()
                                .anyMatch(PlanStep.ConditionalClient.class::isInstance));
    }

    private interface Writing {
        void writeIf(
                QuorumCoordinator real,
                ConditionalWrite write,
                OperationOptions options,
                Consumer<WriteOutcome> done);
    }

    private static SimNodeFactory writingBy(Writing change) {
        return MutantSeams.coordinatedBy((shipped, parts) ->
                new ForwardingCoordinator(shipped, parts) {
                    @Override
                    public void writeIf(
                            ConditionalWrite write,
                            OperationOptions options,
                            Consumer<WriteOutcome> done) {
                        change.writeIf(real, write, options, done);
                    }
                });
    }

    private static void readThenWrite(
            QuorumCoordinator real,
            ConditionalWrite write,
            OperationOptions options,
            Consumer<WriteOutcome> done) {
        real.get(
                write.key(),
                new OperationOptions(options.quorum(), options.mode(), /* timeoutMillis= */ 100),
                read -> {
                    if (write.value() != null
                            && read instanceof ReadOutcome.Value value
                            && write.condition().holdsFor(value.cell().version())) {
                        real.put(write.key(), write.value(), options, done);
                    } else {
                        real.writeIf(write, options, done);
                    }
                });
    }

    private record NeverSettling(WriteCondition condition) implements WriteCondition {
        @Override
        public boolean holdsFor(Version current) {
            return condition.holdsFor(current);
        }

        @Override
        public boolean needsSettling(Cell stored) {
            return false;
        }
    }
}
