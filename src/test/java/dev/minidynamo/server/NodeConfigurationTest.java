package dev.minidynamo.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.membership.NodesFileDifference;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import java.util.List;

@ExtendWith(OutputCaptureExtension.class)
class NodeConfigurationTest {

    @ParameterizedTest
    @CsvSource({
        "unable to create native thread: possibly out of memory, ulimit -u, A bug:",
        "Metaspace, A bug:, ulimit -u"
    })
    void anErrorOnTheEventLoopEndsTheNodeWithItsRealReason(
            String error, String reason, String wrongReason, CapturedOutput output) {
        ThreadLimit.nameNextRefusal();
        ServerProcess process = mock();
        ClusterConfig.Member n1 = new ClusterConfig.Member(new NodeId("n1"), "h:1", "", null);
        NodeConfiguration node =
                new NodeConfiguration(
                        SettingsBinder.bind(
                                new MockEnvironment().withProperty("dynamo.id", "n1"),
                                Settings.class),
                        new ClusterConfig("test", List.of(n1), 8, 1, 1, 1),
                        new StaticListableBeanFactory()
                                .getBeanProvider(NodesFileDifference.Source.class),
                        process);

        try (EventLoop loop = node.eventLoop()) {
            loop.execute(() -> {
                throw new OutOfMemoryError(error);
            });
            verify(process, timeout(30_000)).halt(70);
        }

        assertThat(output).contains(reason).doesNotContain(wrongReason);
    }
}
