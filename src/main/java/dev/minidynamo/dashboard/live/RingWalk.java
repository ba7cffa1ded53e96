package dev.minidynamo.dashboard.live;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.ring.Vnode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The way on the ring from a key to its last owner (Dynamo, SOSP 2007, §4.3). Angles are in
 * degrees, clockwise from twelve o'clock.
 *
 * @param angle the place of the key
 * @param length the angle from the key to the end of the last stripe
 * @param stripes the virtual nodes on the way
 */
public record RingWalk(double angle, double length, List<Stripe> stripes) {

    /**
     * One virtual node.
     *
     * @param place its node's place in the preference list, from 1; 0 if the walk passes it,
     *     because it has met this node or its zone before
     */
    public record Stripe(String node, int place) {}

    static RingWalk of(Ring ring, Key key) {
        List<Vnode> vnodes = ring.vnodes();
        List<NodeId> owners = ring.owners(key);
        int partition = Ring.partitionOf(key.token());
        int first =
                (int)
                        vnodes.stream()
                                .filter(vnode -> Ring.partitionOf(vnode.token()) <= partition)
                                .count();
        Set<NodeId> wanted = new HashSet<>(owners);
        List<Stripe> stripes = new ArrayList<>();
        long end = key.token();
        for (int i = 0; i < vnodes.size() && !wanted.isEmpty(); i++) {
            Vnode vnode = vnodes.get((first + i) % vnodes.size());
            int place = wanted.remove(vnode.node()) ? owners.indexOf(vnode.node()) + 1 : 0;
            stripes.add(new Stripe(vnode.node().value(), place));
            end = vnode.token();
        }
        return new RingWalk(
                RingGeometry.degrees(key.token()),
                RingGeometry.degrees(end - key.token()),
                stripes);
    }
}
