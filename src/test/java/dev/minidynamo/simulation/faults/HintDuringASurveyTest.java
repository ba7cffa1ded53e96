package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("P1: a hint that moves while a returned owner asks for it is not taken for a delete")
class HintDuringASurveyTest {

    @Test
    void theWriteSurvives() {
        SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.NEVER);
        List<Integer> order = script.order(0);
        int owner = order.get(0);
        int fallback = order.get(3);
        List<Integer> others = order.subList(1, 3);
        boolean[] asked = {false};
        script.cluster.observe(
                new SimClusterListener() {
                    @Override
                    public void asked(SimNode from, SimNode to, Request request) {
                        if (request instanceof Request.Inspect
                                && to.index == fallback
                                && !asked[0]) {
                            asked[0] = true;
                            script.cluster.network.links().delayNext(owner, fallback, 700);
                        }
                    }
                });
        others.forEach(other -> List.of(owner, fallback).forEach(one -> script.cut(other, one)));
        script.run(4_000);
        assertThat(script.put(owner, SimClusterSpec.key(0), 2, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
        script.node(owner)
                .endFor(
                        SimNode.End.KILL,
                        SimNodeOptions.graceMillis(SimClusterSpec.Comparison.NEVER) + 5_000);
        script.node(fallback).node().hints().setPaused(true);
        script.cluster.network.links().heal();

        assertThat(script.runUntil(() -> asked[0], 120_000)).isTrue();
        script.run(5);
        script.node(fallback).node().hints().setPaused(false);
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3), 60_000)).isTrue();

        assertThat(script.get(owner, SimClusterSpec.key(0), 3, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.Value.class);
    }
}
