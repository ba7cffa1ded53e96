package dev.minidynamo.dashboard.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.List;

class CopyPollerTest {

    @Test
    void aRepairOfAnOldKeyTakesNoRowFromANewerOne() {
        CopyPoller poller = new CopyPoller(new NodeClient(null, null, null));
        SampleCopies copies = new SampleCopies();
        for (int i = 0; i < RecentKeyRowSelector.MAX_ROWS; i++) {
            copies.copy("k" + i, "new", 60_000, "n1");
        }
        List<Key> before = rows(poller, copies);

        assertThat(rows(poller, copies.repaired("old", "value", 120_000, "n1")))
                .isNotEmpty()
                .isEqualTo(before);
        assertThat(rows(poller, copies.copy("written", "value", 10, "n1")))
                .contains(Key.utf8("written"));
    }

    private static List<Key> rows(CopyPoller poller, SampleCopies copies) {
        NodeId n1 = new NodeId("n1");
        ClusterSnapshot cluster = copies.in(SampleSnapshots.healthy(3));
        SampleCopies.poll(poller, n1, SampleSnapshots.NOW, _ -> cluster.copies().of(n1).report());
        return poller
                .assemble(List.of(n1), _ -> true, cluster.ring(), SampleSnapshots.NOW)
                .rows()
                .stream()
                .map(KeyCopyComparison::key)
                .toList();
    }

    @Test
    void manyPagesCannotChooseMoreKeysThanANodeAccepts() {
        CopyPoller poller = new CopyPoller(new NodeClient(null, null, null));

        for (int i = 0; i < 100; i++) {
            poller.choose(Key.utf8("k" + i));
        }

        assertThat(poller.query().keys()).hasSize(CopyPoller.MAX_CHOSEN);
    }
}
