package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.process.jvm.JvmClassCache.Content;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class JvmClassCacheIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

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

    /** Without {@code -Xms}, the initial heap would be too small for the objects in the cache. */
    @Test
    void theFixedOptionsLetTheCacheFitUnderASmallMemoryLimit() throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                NodeCommandLine.java(),
                                "@src/main/resources/java.options",
                                "-XX:MaxRAM=192m",
                                "-XX:+UseSerialGC",
                                "-XX:AOTMode=on"));
        command.addAll(CachedProgram.options());
        command.add("--version");

        assertThat(RealProcess.run(RealProcess.builder(command), TIMEOUT))
                .startsWith("Mini Dynamo");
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
        assertThat(trainedCache().isIntact())
                .as("a cluster that ends at once keeps the cache")
                .isTrue();
    }

    @Test
    void aHarmlessOptionInTheEnvironmentKeepsTheCache() throws IOException {
        JvmClassCache cache = trainedCache();

        assertThat(cache.isAccepted(Map.of("JAVA_TOOL_OPTIONS", "-Duser.timezone=UTC"))).isTrue();
    }

    @Test
    void theTrainingHasCompiledTheCodeOfEachKindOfRequest() throws IOException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "-XX:+UnlockDiagnosticVMOptions",
                                "-XX:+AOTPrintTrainingInfo",
                                "-XX:+PrintSharedArchiveAndExit"));
        arguments.addAll(CachedProgram.options());
        Pattern compilation = Pattern.compile("^  C dev/minidynamo/[\\w/]+/(\\w+)");

        Set<String> classes =
                ClassCacheBuilder.java(arguments)
                        .start()
                        .inputReader()
                        .lines()
                        .map(compilation::matcher)
                        .filter(Matcher::lookingAt)
                        .map(match -> match.group(1))
                        .collect(Collectors.toSet());

        assertThat(classes)
                .contains(
                        "Put",
                        "Get",
                        "BatchOperation",
                        "ListRound",
                        "StrictRounds",
                        "ReplicationController");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theFirstProcessStaysTheServerAndItsNodesGetTheCache(@TempDir Path folder)
            throws IOException {
        String cache = trainedCache().file().toString();
        RealProcess dashboard = startAsUsersDo(folder, Map.of());
        try {
            ProcessHandle node = child(dashboard, "--id=n1");

            assertThat(proc(dashboard.handle(), "cmdline"))
                    .startsWith(RealProcess.java() + "\0-jar\0" + RealProcess.jar());
            assertThat(proc(node, "maps")).contains(cache);
            assertThat(proc(node, "cmdline"))
                    .containsOnlyOnce("-XX:AOTCache=")
                    .doesNotContain("quick-only", "\0@");
        } finally {
            dashboard.terminate();
        }
        assertThat(dashboard.exitStatus()).isEqualTo(143);
        assertThat(folder.resolve("log")).content().doesNotContain("class cache");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aClusterStartsWithADamagedCacheAndRecordsClassesUntilItEnds(@TempDir Path folder)
            throws IOException {
        JvmClassCache cache = copyOfCache(folder.resolve("mini-dynamo"));
        assertThat(cache.isUsable())
                .as("a copy of the program accepts the cache, as in a package")
                .isTrue();
        try (FileChannel file = FileChannel.open(cache.file(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(4 << 20), file.size() / 3);
        }

        RealProcess dashboard =
                startAsUsersDo(
                        folder,
                        Map.of(
                                "XDG_CACHE_HOME",
                                folder.toString(),
                                "DYNAMO_SECRET",
                                "secret-of-the-user"));
        ProcessHandle training;
        try {
            assertThat(proc(child(dashboard, "--id=n1"), "cmdline")).doesNotContain("AOTCache");
            training = child(dashboard, "-XX:AOTMode=record");
            await().atMost(TIMEOUT)
                    .until(() ->
                            proc(training, "stat").split(" ")[18].equals("19")); // its niceness
            assertThat(proc(training, "environ")).doesNotContain("DYNAMO_");
            assertThat(proc(training, "oom_score_adj")).startsWith("1000");
            assertThat(proc(training, "cmdline")).contains("-AOTRecordTraining", "CLASSES");
            Path classes = JvmClassCache.beside(cache.jar(), Content.CLASSES).file();
            assertThat(folder.resolve("log"))
                    .content()
                    .containsOnlyOnce(classes + " (--start-cache=false");
        } finally {
            dashboard.kill();
        }
        await().atMost(TIMEOUT).until(() -> training.info().command().isEmpty());
        assertThat(cache.jar().resolveSibling("training/data/n3"))
                .as("the training was ended early")
                .doesNotExist();

        assertThat(recordClasses(cache.jar())).isTrue();
        assertThat(recordClasses(cache.jar())).as("a second recording").isFalse();
        assertThat(JvmClassCache.bestOptions(cache.jar()).getFirst()).contains("classes-");
        assertThat(cache.jar().resolveSibling("training")).doesNotExist();
    }

    @Test
    void theRecordingCanBeSwitchedOff(@TempDir Path folder) throws IOException {
        RealProcess dashboard =
                startAsUsersDo(
                        folder,
                        Map.of("XDG_CACHE_HOME", folder.toString(), "DYNAMO_START_CACHE", "false"));
        dashboard.terminate();

        try (Stream<Path> files = Files.walk(folder.resolve("mini-dynamo"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .contains(ProgramUnpacker.JAR)
                    .noneMatch(name -> name.startsWith("training"));
        }
    }

    @Test
    void theCommandSaysThatTheProfilesExist() throws IOException {
        CachedProgram.options();

        assertThat(RealProcess.run(startCache(), TIMEOUT)).contains("the profiles exist already");
    }

    @Test
    void theCommandEndsWithZeroAndAReasonIfItCannotRecord(@TempDir Path folder) throws IOException {
        ProcessBuilder command = startCache();
        Path unusable = Files.createDirectory(folder.resolve("no!"));
        command.environment().put("XDG_CACHE_HOME", unusable.toString());
        command.command().add(1, "-Djava.io.tmpdir=" + unusable);

        assertThat(RealProcess.run(command, TIMEOUT))
                .contains("Nothing was recorded, because the program cannot be unpacked");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCommandRecordsProfilesBesideACacheOfClassesAndShowsItsProgress(@TempDir Path folder)
            throws IOException {
        JvmClassCache profiles = copyOfCache(folder.resolve("mini-dynamo"));
        JvmClassCache.beside(profiles.jar(), Content.CLASSES).replaceWith(profiles.file());
        Path log = folder.resolve("log");

        RealProcess command =
                RealProcess.start(
                        List.of(),
                        List.of("start-cache"),
                        Map.of("XDG_CACHE_HOME", folder.toString()),
                        log);
        ProcessHandle training;
        try {
            training = child(command, "PROFILES");
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(log)
                                    .content()
                                    .contains(profiles.file() + "", "Step 1 of 2"));
        } finally {
            command.terminate();
        }
        await().atMost(TIMEOUT).until(() -> training.info().command().isEmpty());
    }

    @Test
    void theCommandSaysThatItWaitsForAnotherRecording(@TempDir Path folder) throws IOException {
        Path program;
        try (ProgramUnpacker files = ProgramUnpacker.read(RealProcess.jar().toString())) {
            program = UnpackedProgramCache.open(folder.resolve("mini-dynamo")).unpack(files);
        }
        Path log = folder.resolve("log");
        try (FileChannel other =
                        FileChannel.open(
                                program.resolve("training.lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                FileLock _ = other.lock()) {
            RealProcess command =
                    RealProcess.start(
                            List.of(),
                            List.of("start-cache"),
                            Map.of("XDG_CACHE_HOME", folder.toString()),
                            log);
            try {
                await().atMost(TIMEOUT)
                        .untilAsserted(() ->
                                assertThat(log).content().contains("Waiting for another process"));
            } finally {
                command.terminate();
            }
        }
    }

    @Test
    void obsoleteCachesAreDeleted(@TempDir Path folder) throws IOException {
        JvmClassCache profiles = copyOfCache(folder.resolve("mini-dynamo"));
        Path classes = fakeCache(JvmClassCache.beside(profiles.jar(), Content.CLASSES));
        Path ofUpdatedJava =
                fakeCache(
                        new JvmClassCache(profiles.jar(), classes.resolveSibling("classes-1.aot")));

        assertThat(recordClasses(profiles.jar())).isFalse();

        assertThat(classes).doesNotExist();
        assertThat(ofUpdatedJava).doesNotExist();
        assertThat(profiles.isIntact()).isTrue();
    }

    private static Path fakeCache(JvmClassCache cache) throws IOException {
        cache.replaceWith(Files.createFile(cache.file().resolveSibling("empty")));
        return cache.file();
    }

    private static boolean recordClasses(Path jar) throws IOException {
        return new ClassCacheBuilder(List.of(), Content.CLASSES, _ -> {})
                .recordIfMissing(jar, _ -> {});
    }

    private static ProcessBuilder startCache() {
        return RealProcess.builder(
                new ArrayList<>(
                        List.of(
                                RealProcess.java(),
                                "-jar",
                                RealProcess.jar() + "",
                                "start-cache")));
    }

    private static JvmClassCache trainedCache() {
        return JvmClassCache.beside(Path.of(CachedProgram.options().getLast()), Content.PROFILES);
    }

    private static JvmClassCache copyOfCache(Path root) throws IOException {
        Path packed = Files.copy(RealProcess.jar(), root.resolveSibling("packed.jar"));
        Files.setLastModifiedTime(packed, Files.getLastModifiedTime(trainedCache().jar()));
        try (ProgramUnpacker files = ProgramUnpacker.read(packed.toString())) {
            Path program = UnpackedProgramCache.open(root).unpack(files);
            JvmClassCache copy =
                    JvmClassCache.beside(program.resolve(ProgramUnpacker.JAR), Content.PROFILES);
            copy.replaceWith(Files.copy(trainedCache().file(), program.resolve("copy")));
            assertThat(Files.getLastModifiedTime(copy.jar()))
                    .isEqualTo(Files.getLastModifiedTime(packed));
            return copy;
        }
    }

    /** Starts a cluster of one node from the jar, without options for Java. */
    private static RealProcess startAsUsersDo(Path folder, Map<String, String> environment)
            throws IOException {
        List<Integer> ports = RealFolder.freePorts(2);
        Path config =
                Files.writeString(
                        folder.resolve("nodes.json"),
                        new ClusterPlan(1).nodesJson(Map.of("n1", ports.getFirst())));
        Path log = folder.resolve("log");
        RealProcess dashboard =
                RealProcess.start(
                        List.of(),
                        List.of(
                                "--config=" + config,
                                "--data-dir=" + folder.resolve("data"),
                                "--listen=127.0.0.1:" + ports.getLast()),
                        environment,
                        log);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(log).content().contains("is up: 1 nodes"));
        return dashboard;
    }

    private static ProcessHandle child(RealProcess parent, String argument) {
        return await().atMost(TIMEOUT)
                .until(
                        () ->
                                parent.handle()
                                        .children()
                                        .filter(child ->
                                                child.info()
                                                        .commandLine()
                                                        .orElse("")
                                                        .contains(argument))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String proc(ProcessHandle process, String file) throws IOException {
        return Files.readString(Path.of("/proc/" + process.pid(), file));
    }
}
