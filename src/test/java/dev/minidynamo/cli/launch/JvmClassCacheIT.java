package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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

    @Test
    void anOptionInTheEnvironmentThatExcludesTheCacheDoesNotFailAStart() {
        CachedProgram.options(); // the cache exists, as at a second start
        try (RealCluster cluster =
                RealCluster.of(1)
                        .jar(RealProcess.jar())
                        .environment("JAVA_TOOL_OPTIONS", "-Xshare:auto")
                        .startWithDashboard()) {
            assertThat(cluster.put("n1", "a", "v")).isEqualTo(204);
        }
    }

    @Test
    void aHarmlessOptionInTheEnvironmentKeepsTheCache() {
        JvmClassCache cache = new JvmClassCache(Path.of(CachedProgram.options().getLast()));

        assertThat(cache.isAccepted(Map.of("JAVA_TOOL_OPTIONS", "-Duser.timezone=UTC"))).isTrue();
    }

    @Test
    void aDamagedCacheIsLeftOutAndCreatedAgain(@TempDir Path folder) throws Exception {
        JvmClassCache cache;
        try (ProgramUnpacker files = ProgramUnpacker.read(RealProcess.jar().toString())) {
            Path program = UnpackedProgramCache.open(folder).unpack(files);
            cache = new JvmClassCache(program.resolve(ProgramUnpacker.JAR));
        }
        copyExistingCache(cache);
        assertThat(cache.isAccepted(Map.of())).isTrue();
        try (FileChannel file = FileChannel.open(cache.file(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(4 << 20), file.size() / 3);
        }
        List<String> program = new ArrayList<>(cache.options());
        program.addAll(List.of("-jar", cache.jar().toString()));
        List<String> flags =
                NodeCommandLine.jvmFlags("256m", Runtime.getRuntime().availableProcessors());

        RealProcess java =
                RealProcess.start(
                        flags, program, List.of("--version"), Map.of(), folder.resolve("log"));
        assertThat(java.exitStatus()).isZero();
        assertThat(cache.isAccepted(Map.of())).isFalse();

        cache.create();
        assertThat(cache.isAccepted(Map.of())).isTrue();
    }

    /** Saves the creation of a cache. Java accepts the copy if the jars have the same times. */
    private static void copyExistingCache(JvmClassCache to) throws IOException {
        JvmClassCache from = new JvmClassCache(Path.of(CachedProgram.options().getLast()));
        Files.copy(from.file(), to.file());
        Path folder = to.jar().getParent();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
                Path original = from.jar().resolveSibling(folder.relativize(jar));
                Files.setLastModifiedTime(jar, Files.getLastModifiedTime(original));
            }
        }
    }
}
