package dev.minidynamo.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.NodeId;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.junit.jupiter.api.Test;

import java.util.List;

class PeerMetricsTest {

    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final NodeId N4 = new NodeId("n4");

    private final MeterRegistry registry = new SimpleMeterRegistry();

    private List<String> peers() {
        return registry.getMeters().stream()
                .map(Meter::getId)
                .map(id -> id.getTag("peer"))
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void aPeerHasMetricsFromItsJoinUntilItLeaves() {
        PeerMetrics metrics = new PeerMetrics(registry, new NodeStatusSampler(null, null, null));
        metrics.setPeers(List.of(N2, N3));
        int ofTwo = registry.getMeters().size();
        metrics.setPeers(List.of(N3, N4));
        assertThat(peers()).containsExactly("n3", "n4");
        assertThat(registry.getMeters()).hasSize(ofTwo);
    }
}
