package dev.minidynamo.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class NodesFileWarningsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true         | true   | 1
                    false        | false  | 1
                    ["cart/*"]   | cart/* | 1
                    ["*"]        | *      | 1
                    ["cart/"]    | cart/  | 0
                    ["truffle/"] | truffle/ | 0
                    """)
    void aSwitchOrAPatternInSiblingsIsAPrefixWithAWarning(
            String json, String prefix, int warnings, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("nodes.json");
        Files.writeString(file, new DefaultCluster(3, null).json().replace("[\"cart/\"]", json));

        ClusterConfig cluster = NodesFile.read(file.toString(), new MockEnvironment());

        assertThat(cluster.siblings()).containsExactly(prefix);
        assertThat(NodesFileWarnings.ofSiblings(cluster))
                .hasSize(warnings)
                .allMatch(warning -> warning.startsWith("siblings has \"" + prefix + "\""));
    }
}
