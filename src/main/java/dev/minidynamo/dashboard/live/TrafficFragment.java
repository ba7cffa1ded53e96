package dev.minidynamo.dashboard.live;

/**
 * The counts of the traffic, and why its requests fail. The page Live and the big screen show it.
 */
public record TrafficFragment(TrafficView traffic) {

    public static Fragment of(TrafficView traffic) {
        return new Fragment("parts/traffic", "traffic-results", new TrafficFragment(traffic));
    }
}
