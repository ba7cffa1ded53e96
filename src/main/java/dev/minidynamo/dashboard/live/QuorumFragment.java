package dev.minidynamo.dashboard.live;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.api.QuorumSetting;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.store.model.ClusterConfig;

/** N, and a page's choice of R, W and mode. The page Live and the big screen show it. */
public record QuorumFragment(Boxes quorum) {

    /**
     * The selected options, as the browser has sent them.
     *
     * @param usual the cluster's default
     */
    public record Boxes(int n, String r, String w, String mode, QuorumSetting usual) {

        public static Boxes of(ClusterSnapshot cluster, ConsoleTarget target) {
            ClusterConfig config = cluster.config();
            return new Boxes(
                    config.n(),
                    requireNonNullElse(target.r(), String.valueOf(config.r())),
                    requireNonNullElse(target.w(), String.valueOf(config.w())),
                    requireNonNullElse(target.mode(), cluster.mode()),
                    new QuorumSetting(config.r(), config.w(), cluster.mode()));
        }
    }

    public static Fragment of(ClusterSnapshot cluster, ConsoleTarget target) {
        return new Fragment(
                "parts/quorum", "quorum", new QuorumFragment(Boxes.of(cluster, target)));
    }
}
