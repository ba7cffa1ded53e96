package dev.minidynamo.simulation.mutants;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The bugs that can be planted. */
public final class MutantCatalog {

    private MutantCatalog() {}

    /**
     * A bug.
     *
     * @param name what the code would do wrong, in one sentence
     * @param mayShowIn whether the bug can have any effect in a given plan
     */
    public record Mutant(
            String name, SimNodeFactory nodeFactory, Predicate<SimulationPlan> mayShowIn) {

        /**
         * Creates a bug that shows only in plans with one of these faults or, if none is given, in
         * any plan.
         */
        Mutant(String name, SimNodeFactory nodeFactory, FaultKind... where) {
            this(
                    name,
                    nodeFactory,
                    plan ->
                            where.length == 0
                                    || Stream.of(where)
                                            .anyMatch(kind -> PlanQueries.has(plan, kind)));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    public static List<Mutant> all() {
        List<Mutant> all = new ArrayList<>();
        WriteMutants.addTo(all);
        HintMutants.addTo(all);
        DiskMutants.addTo(all);
        ReplicaMutants.addTo(all);
        RepairMutants.addTo(all);
        ClockMutants.addTo(all);
        RestartMutants.addTo(all);
        FolderMutants.addTo(all);
        ListMutants.addTo(all);
        DeadlineMutants.addTo(all);
        ConditionMutants.addTo(all);
        return all;
    }

    static void onReplySoon(Transport real, NodeId to, Consumer<Reply> onReply) {
        real.send(
                to,
                new Request.Ping(0),
                Priority.CLIENT,
                1,
                reply -> onReply.accept(new Reply.Written()));
    }

    static boolean isClientWrite(Request request) {
        return request instanceof Request.Write write
                && write.cause() == Cause.CLIENT
                && write.hintFor() == null;
    }
}
