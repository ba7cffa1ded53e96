package dev.minidynamo.dashboard.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;

class CopyPollerTest {

    @Test
    void manyPagesCannotChooseMoreKeysThanANodeAccepts() {
        CopyPoller poller = new CopyPoller(new NodeClient(null, null, null));

        for (int i = 0; i < 100; i++) {
            poller.choose(Key.utf8("k" + i));
        }

        assertThat(poller.query().keys()).hasSize(CopyPoller.MAX_CHOSEN);
    }
}
