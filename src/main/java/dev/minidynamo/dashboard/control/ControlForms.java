package dev.minidynamo.dashboard.control;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Objects;

/**
 * Checks the values of {@link ControlRequests}. Each method throws {@link ControlException} if a
 * value is not valid. {@link LinkChange} checks the faults of links.
 */
public final class ControlForms {

    private static final int MAX_PAUSE_SECONDS = 60;

    /** The largest cluster that one request may ask for. Each node is a JVM on this machine. */
    private static final int MAX_CLUSTER_SIZE = 9;

    private ControlForms() {}

    /** Returns the wanted size of the cluster, or null if one node is to be added. */
    public static @Nullable Integer clusterSize(ControlRequests.NewNodes request) {
        requireInRange("count", request.count(), 1, MAX_CLUSTER_SIZE);
        return request.count();
    }

    /** Returns the choice for a cluster with this N. An empty field chooses the nodes' default. */
    public static QuorumChoice quorum(ControlRequests.Quorum request, int n) {
        String mode = "".equals(request.mode()) ? null : request.mode();
        if (mode != null && !mode.matches("sloppy|strict")) {
            throw ControlException.badRequest(
                    "mode is \"" + mode + "\"; it must be sloppy or strict.");
        }
        requireInRange("r", request.r(), 1, n);
        requireInRange("w", request.w(), 1, n);
        return new QuorumChoice(request.r(), request.w(), mode);
    }

    public static Duration pause(ControlRequests.ScenarioStart request) {
        requireInRange("pause", request.pause(), 0, MAX_PAUSE_SECONDS);
        return Duration.ofSeconds(Objects.requireNonNullElse(request.pause(), 0));
    }

    public static NodeId nodeId(String text) {
        try {
            return new NodeId(text);
        } catch (IllegalArgumentException e) {
            throw ControlException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static void requireInRange(String name, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw ControlException.badRequest(
                    name + " is " + value + "; it must be " + min + " to " + max + ".");
        }
    }
}
