package dev.minidynamo.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.model.ClusterConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class DefaultClusterTest {

    @TempDir private Path folder;

    private ClusterConfig read(DefaultCluster cluster) throws IOException {
        Path file = Files.writeString(folder.resolve("nodes.json"), cluster.json());
        return NodesFile.read(file.toString(), new MockEnvironment());
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 2, 2", "3, 3, 2", "5, 3, 2", "9, 3, 2"})
    void anySizeHasQuorumsThatOverlap(int size, int n, int quorum) throws IOException {
        ClusterConfig cluster = read(new DefaultCluster(size, null));
        assertThat(cluster.nodes()).hasSize(size);
        assertThat(cluster.n()).isEqualTo(n);
        assertThat(cluster.r()).isEqualTo(quorum);
        assertThat(cluster.w()).isEqualTo(quorum);
        assertThat(cluster.nodes().getLast().address()).isEqualTo("127.0.0.1:" + (9000 + size));
    }

    @Test
    void onePortMovesAll() throws IOException {
        assertThat(DefaultCluster.dashboard(7000)).hasToString("127.0.0.1:7000");
        assertThat(read(new DefaultCluster(3, 7000)).nodes())
                .extracting(ClusterConfig.Member::address)
                .containsExactly("127.0.0.1:7001", "127.0.0.1:7002", "127.0.0.1:7003");
    }

    @Test
    void itIsWhatTheRepositorysOwnFileSays() throws IOException {
        assertThat(Path.of("nodes.json")).hasContent(new DefaultCluster(3, null).json());
        assertThat(NodesFile.isDefault("nodes.json")).isTrue();
    }

    @Test
    void whatCannotBeIsOneSentence() {
        assertThatThrownBy(() -> new DefaultCluster(10, null))
                .hasMessage("nodes is \"10\"; it must be a whole number from 1 to 9.");
        assertThatThrownBy(() -> new DefaultCluster(3, 65_530))
                .hasMessage("port is \"65530\"; it must be a whole number from 1 to 65526.");
    }
}
