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
 * The walk along the ring from a key to its last owner (Dynamo, SOSP 2007, §4.3). A stripe is the
 * arc of one virtual node in the picture. Angles are in degrees, clockwise from twelve o'clock.
 *
 * @param angle the place of the key's mark. It is a little before the key if the mark would hide
 *     the rest of the first stripe
 * @param firstLength the angle from the mark to the end of the first stripe
 * @param length the angle from the mark to the end of the last stripe
 * @param stripes the virtual nodes on the way
 */
public record RingWalk(double angle, double firstLength, double length, List<Stripe> stripes) {

    /**
     * The smallest {@code firstLength}, in degrees. It covers half of the mark's width, and leaves
     * a few pixels of the first stripe visible even on a small ring.
     */
    static final double MIN_FIRST_LENGTH = 2;

    /**
     * One virtual node.
     *
     * @param place its node's place in the preference list, from 1; 0 if the walk skips it, because
     *     the same node or zone came earlier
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
        double rest = RingGeometry.degrees(vnodes.get(first % vnodes.size()).token() - key.token());
        double shift = Math.max(0, MIN_FIRST_LENGTH - rest);
        return new RingWalk(
                (RingGeometry.degrees(key.token()) - shift + 360) % 360,
                rest + shift,
                RingGeometry.degrees(end - key.token()) + shift,
                stripes);
    }
}
