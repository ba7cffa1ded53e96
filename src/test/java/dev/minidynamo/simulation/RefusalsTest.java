package dev.minidynamo.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SiblingSimulation;
import dev.minidynamo.simulation.support.Simulation;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.generator.PlanGenerator;
import dev.minidynamo.teaching.simulator.generator.SeedPlans;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Checks that the simulations provoke every reason for a refusal. They can find a mistake in the
 * handling of a refusal only if some node receives that refusal.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RefusalsTest {

    /** The number of seeds of each kind that every build runs. */
    private static final long SEEDS = 15;

    /**
     * A seed from {@code sim/seeds.txt} that provokes reasons for a refusal that few other seeds
     * provoke.
     */
    private static final long RARE = PlanGenerator.SPEEDS + 50;

    /** Reasons that the message format defines, but that no release sends. */
    private static final Set<Reason> UNUSED = EnumSet.of(Reason.STORAGE_FAILED);

    private final Set<Reason> missing =
            Collections.synchronizedSet(EnumSet.complementOf(EnumSet.copyOf(UNUSED)));

    /** Builds nodes as in production, and notes why other nodes refuse their requests. */
    private NodeAssembly listening(NodeOptions options, NodeEnvironment p) {
        return new SimNodeFactory.Production(
                options,
                p.withRemote((to, request, priority, timeoutMillis, onReply) ->
                        p.remote()
                                .send(
                                        to,
                                        request,
                                        priority,
                                        timeoutMillis,
                                        reply -> {
                                            note(reply);
                                            onReply.accept(reply);
                                        })));
    }

    private void note(Reply reply) {
        if (reply instanceof Reply.Refused(Reason reason, String _)) {
            missing.remove(reason);
        }
    }

    @Test
    void nodesGetEveryReasonForARefusalInTheSeedsThatAlwaysRun() {
        simulate(RARE);
        run(seed -> simulate(PlanGenerator.SPEEDS + seed));
        run(seed ->
                SiblingSimulation.run(
                        SiblingSimulationTest.scenario(seed), this::listening, false));
        run(this::simulate);
        run(seed -> simulate(PlanGenerator.MEMBERS + seed));
        assertThat(missing)
                .as("reasons that no seed gives, of " + Arrays.toString(Reason.values()))
                .isEmpty();
    }

    /**
     * Runs up to {@link #SEEDS} seeds, and stops once the nodes have received every reason for a
     * refusal.
     */
    private void run(LongConsumer simulation) {
        for (long seed = 1; seed <= SEEDS && !missing.isEmpty(); seed++) {
            simulation.accept(seed);
        }
    }

    private void simulate(long seed) {
        Simulation.run(SeedPlans.of(seed), this::listening, false);
    }
}
