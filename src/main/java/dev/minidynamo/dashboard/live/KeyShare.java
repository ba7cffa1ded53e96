package dev.minidynamo.dashboard.live;

import dev.minidynamo.dashboard.cluster.CatchUpProgress;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeLag;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/**
 * The keys of a node, and the bar beside their number.
 *
 * @param percent the estimated share of its keys of which it has the current copy; null if unknown
 * @param lacksWrites whether the table shows that it lacks writes, while no hint says how many
 */
public record KeyShare(String keys, @Nullable Integer percent, boolean lacksWrites) {

    KeyShare(String keys, @Nullable Integer percent) {
        this(keys, percent, /* lacksWrites= */ false);
    }

    static KeyShare of(ClusterSnapshot snapshot, NodeSnapshot node) {
        if (node.lastReport().atMillis() == 0) {
            return new KeyShare(DisplayFormat.NONE, null);
        }
        long keys = node.report().store().liveKeys();
        String number = DisplayFormat.number(keys);
        Optional<CatchUpProgress> progress = snapshot.catchUpOf(node);
        if (progress.isPresent()) {
            return new KeyShare(number, progress.get().percent());
        }
        NodeLag lag = snapshot.lagOf(node);
        if (lag.keys() == 0) {
            return new KeyShare(number, keys == 0 ? null : Integer.valueOf(100));
        }
        if (!lag.behind()) {
            return new KeyShare(number, null, /* lacksWrites= */ true);
        }
        // The missed writes may be of keys that the node has, or of new ones.
        long owned = Math.clamp(snapshot.keys(), Math.max(keys, lag.keys()), keys + lag.keys());
        return new KeyShare(number, (int) (100 * (owned - lag.keys()) / owned));
    }

    public boolean isShort() {
        return lacksWrites || (percent != null && percent < 100);
    }
}
