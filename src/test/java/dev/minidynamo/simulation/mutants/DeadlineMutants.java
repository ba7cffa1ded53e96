package dev.minidynamo.simulation.mutants;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.generator.BulkPlanGenerator;

import java.util.List;
import java.util.function.Consumer;

/** Bugs of writes with a deadline. */
final class DeadlineMutants {

    private DeadlineMutants() {}

    static void addTo(List<Mutant> all) {
        add(all, "a write ignores its deadline", IgnoringDeadlines::new);
        add(all, "a deadline is checked only when the write arrives", CheckingOnArrival::new);
        add(all, "a node reports a time that is two seconds ahead", ReportingTheFuture::new);
    }

    private static void add(List<Mutant> all, String name, MutantSeams.Coordinating bug) {
        all.add(
                new Mutant(
                        name,
                        MutantSeams.coordinatedBy(bug),
                        plan -> plan.seed() >= BulkPlanGenerator.FIRST_SEED));
    }

    private static class IgnoringDeadlines extends ForwardingCoordinator {

        IgnoringDeadlines(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        OperationOptions passedOn(OperationOptions options) {
            return options.withDeadline(OperationOptions.NO_DEADLINE);
        }

        @Override
        public void put(
                Key key,
                ValueToWrite value,
                OperationOptions options,
                Consumer<WriteOutcome> done) {
            real.put(key, value, passedOn(options), done);
        }

        @Override
        public void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done) {
            real.delete(key, passedOn(options), done);
        }
    }

    private static final class CheckingOnArrival extends IgnoringDeadlines {

        CheckingOnArrival(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        /** A write that arrives late keeps its deadline, so that it is rejected. */
        @Override
        OperationOptions passedOn(OperationOptions options) {
            return versionMillis() > options.deadlineMillis() ? options : super.passedOn(options);
        }
    }

    /**
     * Reports a time that is two seconds ahead. Each write keeps its deadline, but the client gives
     * the write up before that deadline has passed.
     */
    private static final class ReportingTheFuture extends ForwardingCoordinator {

        ReportingTheFuture(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public long versionMillis() {
            return real.versionMillis() + 2_000;
        }
    }
}
