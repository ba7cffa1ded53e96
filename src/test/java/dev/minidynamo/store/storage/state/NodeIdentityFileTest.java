package dev.minidynamo.store.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeIdentityFileTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n", " \t\n\n"})
    void anEditorMayChangeTheEndOfTheFile(String end) {
        NodeIdentityFile identity = new NodeIdentityFile("demo", "n1", 7);

        assertThat(NodeIdentityFile.decode(identity.encode().stripTrailing() + end))
                .isEqualTo(identity);
    }
}
