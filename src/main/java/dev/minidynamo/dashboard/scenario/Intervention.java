package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.process.NodeProcessControl;

/**
 * A user's change of the nodes or the network. It ends a running scenario, whose steps would no
 * longer describe the cluster.
 *
 * @param action such as "kill n2"
 * @param pastAction such as "killed n2"
 */
public record Intervention(String action, String pastAction) {

    public static final Intervention HEAL = new Intervention("heal all", "healed the network");

    public static Intervention of(NodeProcessControl.Action action, String node) {
        return switch (action) {
            case KILL -> new Intervention("kill " + node, "killed " + node);
            case RESTART -> new Intervention("restart " + node, "restarted " + node);
            case PAUSE -> new Intervention("pause " + node, "paused " + node);
            case RESUME -> new Intervention("resume " + node, "resumed " + node);
        };
    }

    /** Whether the scenario still heals the cluster. Healing would undo any other intervention. */
    public boolean heals() {
        return equals(HEAL);
    }
}
