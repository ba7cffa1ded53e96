package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.control.LinkChange;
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

    public static Intervention of(LinkChange change) {
        return switch (change.kind()) {
            case CUT -> new Intervention("cut " + change.links(), "cut " + change.links());
            case SLOW -> new Intervention("slow " + change.links(), "slowed " + change.links());
            case SPLIT -> new Intervention("split the network", "split the network");
        };
    }

    /**
     * Whether this intervention is <i>Heal all</i>. Only then does the stopped scenario heal the
     * cluster as it usually does at its end. After any other intervention, healing would undo the
     * user's change, for example by restarting the node that the user has just killed.
     */
    public boolean heals() {
        return equals(HEAL);
    }
}
