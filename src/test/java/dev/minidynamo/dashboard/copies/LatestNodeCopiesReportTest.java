package dev.minidynamo.dashboard.copies;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

class LatestNodeCopiesReportTest {

    @Test
    void aChangeThatTheNodeDoesNotRememberHasTheTimeOfItsVersionButNoLaterOne() {
        LatestNodeCopiesReport first =
                new SampleCopies()
                        .hint("earlier", "soup", 60_000, "n1", "n2")
                        .hint("ahead", "fish", -60_000, "n1", "n2")
                        .in(healthy(3))
                        .copies()
                        .of(new NodeId("n1"));
        LatestNodeCopiesReport node = first.after(first.report(), NOW + 1_000);

        assertThat(node.changedMillis(node.keys().get(Key.utf8("earlier"))))
                .isEqualTo(NOW - 60_000);
        assertThat(node.changedMillis(node.keys().get(Key.utf8("ahead")))).isEqualTo(NOW);
    }
}
