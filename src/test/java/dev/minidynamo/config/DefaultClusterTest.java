package dev.minidynamo.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.model.ClusterConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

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
        assertThat(NodesFile.isDefault("nodes.json")).isTrue();
    }

    @Test
    void whatCannotBeIsOneSentence() {
        assertThatThrownBy(() -> new DefaultCluster(10, null))
                .hasMessage("nodes is \"10\"; it must be a whole number from 1 to 9.");
        assertThatThrownBy(() -> new DefaultCluster(3, 65_530))
                .hasMessage("port is \"65530\"; it must be a whole number from 1 to 65526.");
    }

    @Test
    void whatAFileMeansDecidesWhetherItIsTheDefault() {
        String usual = new DefaultCluster(3, null).json();
        String reordered =
                """
                {"N": 3, "w": 2, "r": 2, "vnodes": "64", "siblings": ["cart/"], "cluster": "demo",
                 "nodes": [{"addr": "127.0.0.1:9003", "id": "n3", "zone": ""},
                           {"addr": "127.0.0.1:9001", "id": "n1", "agent": null},
                           {"addr": "127.0.0.1:9002", "id": "n2"}]}
                """;

        assertThat(
                        List.of(
                                usual.replace("\n", "\r\n"),
                                usual.replaceAll("\\s", ""),
                                "\uFEFF" + usual,
                                reordered))
                .allMatch(DefaultClusterTest::describesDefault);
        assertThat(
                        List.of(
                                usual.replace("\"r\": 2", "\"r\": 1"),
                                usual.replace("9003", "9004"),
                                usual.replace("cart/", "list/"),
                                usual + "}"))
                .noneMatch(DefaultClusterTest::describesDefault);
    }

    private static boolean describesDefault(String json) {
        return NodesFile.describesDefault(json.getBytes(StandardCharsets.UTF_8));
    }
}
