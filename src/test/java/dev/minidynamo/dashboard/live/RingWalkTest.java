package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.live.RingWalk.Stripe;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.ring.Vnode;

import org.junit.jupiter.api.Test;

import java.util.List;

class RingWalkTest {

    @Test
    void theWalkMeetsTheOwnersInTheirOrderAndEndsAtTheLast() {
        Ring ring = new Ring(SampleSnapshots.cluster(5));
        for (int i = 0; i < 2_000; i++) {
            Key key = Key.utf8("key-" + i);
            RingWalk walk = RingWalk.of(ring, key);
            List<Stripe> numbered =
                    walk.stripes().stream().filter(stripe -> stripe.place() > 0).toList();

            assertThat(numbered)
                    .extracting(stripe -> new NodeId(stripe.node()))
                    .isEqualTo(ring.owners(key));
            assertThat(numbered).extracting(Stripe::place).containsExactly(1, 2, 3);
            assertThat(walk.stripes()).startsWith(numbered.getFirst()).endsWith(numbered.getLast());
            assertThat(walk.length()).isStrictlyBetween(0.0, 30.0);
        }
    }

    @Test
    void theFirstOwnersStripeIsVisibleAfterTheMarkAndEndsWhereTheRingEndsIt() {
        Ring ring = new Ring(SampleSnapshots.cluster(3));
        for (int i = 0; i < 2_000; i++) {
            Key key = Key.utf8(i == 0 ? "hello" : "key-" + i);

            RingWalk walk = RingWalk.of(ring, key);

            double end = (walk.angle() + walk.firstLength()) % 360;
            assertThat(ring.vnodes())
                    .filteredOn(vnode -> Math.abs(RingGeometry.degrees(vnode.token()) - end) < 1e-6)
                    .extracting(Vnode::node)
                    .containsExactly(ring.owners(key).getFirst());
            assertThat(walk.firstLength()).isGreaterThan(RingWalk.MIN_FIRST_LENGTH - 1e-6);
            assertThat((RingGeometry.degrees(key.token()) - walk.angle() + 360 + 1e-6) % 360)
                    .as("the way from the mark to the key")
                    .isLessThan(RingWalk.MIN_FIRST_LENGTH + 1e-5);
        }
    }
}
