package dev.minidynamo.dashboard.live;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.store.model.ClusterConfig;

/**
 * The R, W and mode of the traffic, as the pages show them.
 *
 * @param fixed whether the traffic runs, so that the choice cannot be changed
 * @param usual whether all three are the defaults of the cluster
 */
public record TrafficChoice(int n, int r, int w, String mode, boolean fixed, boolean usual) {

    public static TrafficChoice of(Moment moment) {
        ClusterConfig config = moment.snapshot().config();
        String usualMode = moment.snapshot().mode();
        QuorumChoice chosen = moment.traffic().quorum();
        int r = requireNonNullElse(chosen.r(), config.r());
        int w = requireNonNullElse(chosen.w(), config.w());
        String mode = requireNonNullElse(chosen.mode(), usualMode);
        return new TrafficChoice(
                config.n(),
                r,
                w,
                mode,
                moment.traffic().on(),
                r == config.r() && w == config.w() && mode.equals(usualMode));
    }
}
