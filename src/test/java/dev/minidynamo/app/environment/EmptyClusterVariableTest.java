package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.app.members.NodeDataFolders;
import dev.minidynamo.config.NodesFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class EmptyClusterVariableTest {

    /** The repository's nodes.json names the cluster "demo". */
    @ParameterizedTest
    @CsvSource({
        "'', default, default",
        "'', demo, demo",
        ", default, demo",
        "other, default, other"
    })
    void onlyDataUnderTheOldNameKeepsIt(String variable, String nameOfData, String name) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        Map<String, Object> variables =
                variable == null ? Map.of() : Map.of("DYNAMO_CLUSTER", variable);
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));

        EmptyClusterVariable.keepOldName(environment, nameOfData::equals);

        assertThat(NodesFile.read("nodes.json", environment).cluster()).isEqualTo(name);
    }

    /** A node that has never met another one has saved no ring. */
    @Test
    void aFolderWithoutARingNamesItsClusterToo(@TempDir Path root) throws IOException {
        Path folder = Files.createDirectory(root.resolve("n1"));
        Files.writeString(
                folder.resolve("node.json"),
                "{\"format\":1,\"cluster\":\"default\",\"id\":\"n1\"}");

        assertThat(new NodeDataFolders(root).hasDataOf("default")).isTrue();
        assertThat(new NodeDataFolders(root).hasDataOf("demo")).isFalse();
    }
}
