package dev.minidynamo.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.membership.NodesFileDifference;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.state.RingFile;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

@ExtendWith(OutputCaptureExtension.class)
class NodeConfigurationTest {

    private static ClusterConfig.Member member(int number) {
        return new ClusterConfig.Member(
                new NodeId("n" + number), "127.0.0.1:900" + number, "", null);
    }

    /** The file lists n1 and n2. */
    private static NodeConfiguration n1(MockEnvironment settings, ServerProcess process) {
        return new NodeConfiguration(
                SettingsBinder.bind(settings.withProperty("dynamo.id", "n1"), Settings.class),
                new ClusterConfig("test", List.of(member(1), member(2)), 8, 1, 1, 1),
                new StaticListableBeanFactory().getBeanProvider(NodesFileDifference.Source.class),
                process);
    }

    /** Only the saved ring has n3, which has joined the running cluster. */
    @ParameterizedTest
    @CsvSource({
        "join, localhost:9002, n2",
        "join, 127.0.0.1:9003, n3",
        "local-nodes, n2, n2",
        "local-nodes, n3, n3"
    })
    void theOperatorCanVouchForAnyMember(
            String setting, String value, String named, @TempDir Path folder) throws IOException {
        ClusterConfig grown =
                new ClusterConfig("test", List.of(member(1), member(2), member(3)), 8, 1, 1, 1);
        try (FileDisk disk = FileDisk.open(folder)) {
            new RingFile(disk).write(Membership.of(grown).agreed());
        }
        MockEnvironment settings =
                new MockEnvironment()
                        .withProperty("dynamo.data-dir", folder.toString())
                        .withProperty("dynamo." + setting, value);

        assertThat(n1(settings, mock(ServerProcess.class)).namedMembers())
                .containsExactly(new NodeId(named));
    }

    @ParameterizedTest
    @CsvSource({
        "unable to create native thread: possibly out of memory, ulimit -u, A bug:",
        "Metaspace, A bug:, ulimit -u"
    })
    void anErrorOnTheEventLoopEndsTheNodeWithItsRealReason(
            String error, String reason, String wrongReason, CapturedOutput output) {
        ThreadLimit.nameNextRefusal();
        ServerProcess process = mock();
        NodeConfiguration node = n1(new MockEnvironment(), process);

        try (EventLoop loop = node.eventLoop()) {
            loop.execute(() -> {
                throw new OutOfMemoryError(error);
            });
            verify(process, timeout(30_000)).halt(70);
        }

        assertThat(output).contains(reason).doesNotContain(wrongReason);
    }
}
