package dev.minidynamo.dashboard.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.springframework.mock.env.MockEnvironment;

import java.util.ArrayList;
import java.util.List;

class DebugRoutesControllerTest {

    @Test
    void aMemberWithoutAnAddressIsNotOffered() {
        ClusterConfig config = SampleSnapshots.cluster(3);
        List<Member> members = new ArrayList<>(config.nodes());
        members.set(1, new Member(members.get(1).id(), "n2.invalid:1", "", null));
        Ring ring = new Ring(config.withNodes(members));
        ClusterPoller poller = mock();
        when(poller.snapshot()).thenReturn(new ClusterSnapshot(0, ring, List.of(), List.of()));
        Settings settings = SettingsBinder.bind(new MockEnvironment(), Settings.class);
        ConsoleService console =
                new ConsoleService(poller, new NodeClient(null, null, null), settings);

        assertThatThrownBy(new DebugRoutesController(poller, console)::refuse)
                .hasMessageContaining("of them: n1 at http://n1:1, n3 at http://n3:1");
    }
}
