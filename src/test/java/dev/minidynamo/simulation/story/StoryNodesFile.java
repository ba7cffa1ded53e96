package dev.minidynamo.simulation.story;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import java.util.List;

/** A {@code nodes.json} that a story gives to some of its nodes. */
public record StoryNodesFile(List<Integer> members, int n, int r, int w, List<String> siblings) {

    public StoryNodesFile n(int copies) {
        return new StoryNodesFile(members, copies, r, w, siblings);
    }

    public StoryNodesFile r(int answers) {
        return new StoryNodesFile(members, n, answers, w, siblings);
    }

    public StoryNodesFile w(int acknowledgements) {
        return new StoryNodesFile(members, n, r, acknowledgements, siblings);
    }

    /** Lets carts keep siblings, as in the first file of a story. */
    public StoryNodesFile withCarts() {
        return new StoryNodesFile(members, n, r, w, List.of(SimClusterSpec.SIBLINGS));
    }

    ClusterConfig config(SimClusterSpec spec) {
        return new ClusterConfig(
                spec.config().cluster(),
                members.stream().sorted().map(SimClusterSpec::member).toList(),
                spec.vnodes(),
                n,
                r,
                w,
                siblings);
    }
}
