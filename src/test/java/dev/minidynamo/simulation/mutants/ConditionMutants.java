package dev.minidynamo.simulation.mutants;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.ConditionalWriteCoordinator;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.version.VersionSource;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.util.List;
import java.util.function.BiFunction;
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
                                real.conditions.writeIf(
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
                                real.conditions.writeIf(
                                        new ConditionalWrite(
                                                write.key(),
                                                write.value(),
                                                new NeverSettling(write.condition())),
                                        options,
                                        done))));
        all.add(
                mutant(
                        "the keeper of a key gives every node its turn at once",
                        MutantSeams.replies((request, reply) ->
                                request instanceof Request.AskTurn
                                        ? new Reply.Confirmed(List.of(true))
                                        : reply)));
        all.add(
                mutant(
                        "abandoned proposals are never settled",
                        coordinatedBy((shipped, _) ->
                                new ConditionalWriteCoordinator(shipped) {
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
                                .anyMatch(ClientSteps.ConditionalClient.class::isInstance));
    }

    private static SimNodeFactory coordinatedBy(
            BiFunction<ConditionalWriteCoordinator, QuorumCoordinator, ConditionalWriteCoordinator>
                    change) {
        return (options, environment) ->
                new SimNodeFactory.Production(options, environment) {
                    @Override
                    protected ConditionalWriteCoordinator conditionalWriteCoordinator(
                            NodeContext nodeContext,
                            QuorumCoordinator coordinator,
                            VersionSource versionSource) {
                        return change.apply(
                                super.conditionalWriteCoordinator(
                                        nodeContext, coordinator, versionSource),
                                coordinator);
                    }
                };
    }

    private interface ShippedWriting {
        void writeIf(ConditionalWrite write, OperationOptions options, Consumer<WriteOutcome> done);
    }

    private record Shipped(QuorumCoordinator plain, ShippedWriting conditions) {}

    private interface Writing {
        void writeIf(
                Shipped real,
                ConditionalWrite write,
                OperationOptions options,
                Consumer<WriteOutcome> done);
    }

    private static SimNodeFactory writingBy(Writing change) {
        return coordinatedBy((shipped, plain) ->
                new ConditionalWriteCoordinator(shipped) {
                    @Override
                    public void writeIf(
                            ConditionalWrite write,
                            OperationOptions options,
                            Consumer<WriteOutcome> done) {
                        change.writeIf(new Shipped(plain, super::writeIf), write, options, done);
                    }
                });
    }

    private static void readThenWrite(
            Shipped real,
            ConditionalWrite write,
            OperationOptions options,
            Consumer<WriteOutcome> done) {
        real.plain.get(
                write.key(),
                OperationOptions.of(options.quorum(), options.mode(), /* timeoutMillis= */ 100),
                read -> {
                    if (write.value() != null
                            && read instanceof ReadOutcome.Value value
                            && write.condition().holdsFor(value.cell().version())) {
                        real.plain.put(write.key(), write.value(), options, done);
                    } else {
                        real.conditions.writeIf(write, options, done);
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
