package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class InheritedSystemPropertiesTest {

    @Test
    void anotherJavaGetsThePropertiesWithoutShowingThemOnItsCommandLine() throws IOException {
        String secret = "a \"b\" \\c #d";
        List<String> arguments =
                new InheritedSystemProperties(
                                List.of("-Xmx1g", "-Ddynamo.secret=" + secret, "-Dserver.port=1"))
                        .arguments();
        assertThat(arguments).singleElement().asString().doesNotContain("secret");

        Process java =
                new ProcessBuilder(
                                NodeCommandLine.java(),
                                arguments.getFirst(),
                                "-XshowSettings:properties",
                                "-version")
                        .redirectErrorStream(true)
                        .start();

        assertThat(java.inputReader().lines().map(String::strip))
                .contains("dynamo.secret = " + secret)
                .noneMatch(line -> line.startsWith("server.port"));
    }

    @Test
    void theFileIsWrittenAgainIfItHasBeenDeleted() throws IOException {
        InheritedSystemProperties properties = new InheritedSystemProperties(List.of("-Da=b"));
        List<String> first = properties.arguments();
        assertThat(properties.arguments()).isEqualTo(first);
        Files.delete(Path.of(first.getFirst().substring(1)));

        assertThat(Path.of(properties.arguments().getFirst().substring(1)))
                .content()
                .contains("-Da=b");
    }

    @Test
    void withoutPropertiesThereIsNoFile() {
        assertThat(new InheritedSystemProperties(List.of("-Xmx1g")).arguments()).isEmpty();
    }
}
