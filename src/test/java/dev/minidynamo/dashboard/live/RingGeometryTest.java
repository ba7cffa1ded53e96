package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

class RingGeometryTest {

    @Test
    void theCircleOfEachNodeIsAsLongAsItsPartOfTheRing() {
        ClusterConfig config = SampleSnapshots.cluster(3);
        RingGeometry ring = RingGeometry.of(config, new Ring(config));
        double drawn = 0;
        for (RingGeometry.Node node : ring.nodes()) {
            String[] lengths = node.dashes().split(" ");
            assertThat(lengths.length % 2).isZero(); // else dashes and gaps change places
            assertThat(Stream.of(lengths).mapToDouble(Double::parseDouble).sum())
                    .isBetween(359.5, 360.5);
            for (int i = 0; i < lengths.length; i += 2) {
                drawn += Double.parseDouble(lengths[i]);
            }
        }
        assertThat(drawn).isBetween(360 - 2 * 0.15 * 3 * 64, 360.0);
        assertThat(RingGeometry.degrees(0x4000_0000_0000_0000L)).isEqualTo(90);
        assertThat(RingGeometry.degrees(0xc000_0000_0000_0000L)).isEqualTo(270);
    }

    @Test
    void aNameThatIsTooLongForItsDiscIsShortenedInTheMiddle() {
        List<ClusterConfig.Member> members =
                Stream.of("n1", "node-one", "storage-node-12")
                        .map(name ->
                                new ClusterConfig.Member(new NodeId(name), name + ":1", "", null))
                        .toList();
        ClusterConfig config = new ClusterConfig("q", members, 16, 3, 2, 2);
        assertThat(RingGeometry.of(config, new Ring(config)).nodes())
                .extracting(RingGeometry.Node::label)
                .containsExactly("n1", "node-one", "sto…e-12");
    }
}
