package dev.minidynamo.dashboard;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.util.List;

/** The components of a dashboard's health. Its liveness does not depend on the nodes. */
@Configuration(proxyBeanMethods = false)
class DashboardHealthIndicators {

    /** Reports whether every key can be read and written through the dashboard's port. */
    @Bean
    HealthIndicator clusterHealthIndicator(ClusterPoller poller) {
        return () -> cluster(poller.snapshot());
    }

    static Health cluster(ClusterSnapshot snapshot) {
        List<String> up =
                snapshot.nodes().stream()
                        .filter(NodeSnapshot::reads)
                        .map(NodeSnapshot::id)
                        .toList();
        List<String> down =
                snapshot.nodes().stream()
                        .map(NodeSnapshot::id)
                        .filter(id -> !up.contains(id))
                        .toList();
        return (snapshot.nodesToAsk().stream()
                                .limit(1)
                                .anyMatch(snapshot.availability()::servesEveryKey)
                        ? Health.up()
                        : Health.down())
                .withDetail("up", up)
                .withDetail("down", down)
                .withDetail("takesWrites", takesWrites(snapshot))
                .withDetail(
                        "takesNewKeys",
                        takesWrites(snapshot)
                                && !snapshot.availability().refusesNewKeys()
                                && !snapshot.availability().lacksRoomForHints())
                .withDetail("readsEveryKey", snapshot.availability().readsEveryKey())
                .build();
    }

    private static boolean servesKeys(ClusterSnapshot snapshot) {
        return takesWrites(snapshot) && snapshot.availability().readsEveryKey();
    }

    /**
     * Whether the node to which the dashboard forwards requests for {@code /kv} reaches enough
     * nodes to accept writes.
     */
    private static boolean takesWrites(ClusterSnapshot snapshot) {
        return snapshot.availability().takesWrites()
                && snapshot.availability()
                        .takingWrites()
                        .contains(snapshot.nodesToAsk().getFirst().id());
    }

    /** Replaces Spring's indicator, which knows nothing of the nodes. */
    @Bean
    HealthIndicator readinessStateHealthIndicator(
            ApplicationAvailability application, ClusterPoller poller) {
        Readiness readiness = new Readiness(application);
        poller.onSnapshot(readiness::observe);
        return readiness;
    }

    /**
     * Reports whether the dashboard is ready. It becomes ready when it first serves keys. It stays
     * ready even if nodes fail later, because its page is needed most while nodes are down.
     */
    static final class Readiness implements HealthIndicator {

        private final ApplicationAvailability application;
        private volatile boolean hasServed;

        Readiness(ApplicationAvailability application) {
            this.application = application;
        }

        void observe(ClusterSnapshot snapshot) {
            if (!hasServed && servesKeys(snapshot)) {
                hasServed = true;
            }
        }

        @Override
        public Health health() {
            if (!hasServed) {
                return Health.outOfService()
                        .withDetail("why", "Too few nodes have been up so far.")
                        .build();
            }
            boolean accepting = application.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
            return (accepting ? Health.up() : Health.outOfService()).build();
        }
    }
}
