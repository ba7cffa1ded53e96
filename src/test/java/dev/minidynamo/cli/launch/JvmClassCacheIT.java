package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class JvmClassCacheIT {

    @Test
    void aNodeLoadsItsClassesFromTheCacheInAnyFolderAndWithAnotherHeap(@TempDir Path elsewhere)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(NodeCommandLine.java());
        command.addAll(NodeCommandLine.jvmFlags("1g", Runtime.getRuntime().availableProcessors()));
        command.add("-Xlog:class+load");
        command.addAll(CachedProgram.options());
        command.add("--version");
        Process program =
                new ProcessBuilder(command)
                        .directory(elsewhere.toFile())
                        .redirectErrorStream(true)
                        .start();

        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(output.lines())
                .anyMatch(line -> line.startsWith("Mini Dynamo "))
                .anyMatch(line -> line.endsWith(".MainCommand source: shared objects file"));
    }
}
