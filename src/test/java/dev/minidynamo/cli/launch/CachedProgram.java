package dev.minidynamo.cli.launch;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** The jar under test, unpacked and with a cache of its classes. */
public final class CachedProgram {

    private static final Duration TRAINING_TIMEOUT = Duration.ofMinutes(4);

    private static List<String> options;
    private static List<String> trainedOptions;

    private CachedProgram() {}

    /** Returns the plain jar that the program makes of this class path. */
    public static Path unpack(String classPath) {
        return Objects.requireNonNull(UnpackedProgramCache.unpackedJar(classPath));
    }

    /**
     * Returns the Java options with which a dashboard runs its nodes. The first call creates the
     * cache.
     */
    public static synchronized List<String> options() {
        if (options == null) {
            String packed = RealProcess.jar().toString();
            try {
                new JvmClassCache(unpack(packed)).create();
            } catch (IOException e) {
                throw new UncheckedIOException("The start cache was not created.", e);
            }
            options = NodeCommandLine.program(packed, packed);
        }
        return options;
    }

    /**
     * Returns Java options for a cheaper start. The program's own cache has only the classes of a
     * node's start; this one also has those of requests, of the dashboard and of commands.
     */
    public static synchronized List<String> trainedOptions() {
        if (trainedOptions == null) {
            Path program = unpack(RealProcess.jar().toString());
            // Released jars share the cache, and delete the folders that seem unused.
            UnpackedProgramCache.keep(program);
            Path jar = program.resolveSibling("tests.jar");
            Path cache =
                    program.resolveSibling(
                            "tests-" + new JvmClassCache(program).file().getFileName());
            // The other JVM of the tests waits here, instead of creating the cache too.
            try (FileChannel file = FileChannel.open(Path.of(jar + ".lock"), CREATE, WRITE);
                    FileLock _ = file.lock()) {
                if (!Files.exists(cache)) {
                    writeJar(jar);
                    train(jar, cache);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("The cache of the tests was not created.", e);
            }
            trainedOptions =
                    List.of("-XX:AOTCache=" + cache, "-Xlog:aot=off", "-jar", jar.toString());
        }
        return trainedOptions;
    }

    /** A cache needs the class path of its training, so one jar runs both that and the program. */
    private static void writeJar(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, Launcher.class.getName());
        attributes.put(Attributes.Name.CLASS_PATH, ProgramUnpacker.JAR);
        attributes.putValue("Enable-Native-Access", "ALL-UNNAMED");
        String name = TrainingRun.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream in = TrainingRun.class.getResourceAsStream("/" + name)) {
            out.putNextEntry(new JarEntry(name));
            in.transferTo(out);
        }
    }

    private static void train(Path jar, Path cache) throws IOException {
        List<Integer> ports = RealFolder.freePorts(3);
        List<String> command = new ArrayList<>(List.of(RealProcess.java()));
        command.addAll(
                NodeCommandLine.jvmFlags("512m", Runtime.getRuntime().availableProcessors()));
        command.addAll(JvmClassCache.FOR_ANY_PROCESSOR);
        command.addAll(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-AOTRecordTraining",
                        "-XX:AOTCacheOutput=tests.aot"));
        command.addAll(List.of("-cp", jar.toString(), TrainingRun.class.getName()));
        command.addAll(List.of("127.0.0.1:" + ports.getFirst(), "127.0.0.1:" + ports.getLast()));
        RealFolder folder = RealFolder.create();
        try {
            folder.write(
                    "nodes.json",
                    new ClusterPlan(2).nodesJson(Map.of("n1", ports.get(0), "n2", ports.get(1))));
            RealProcess.run(
                    RealProcess.builder(command).directory(folder.path().toFile()),
                    TRAINING_TIMEOUT);
            Files.move(folder.path().resolve("tests.aot"), cache);
        } finally {
            folder.remove();
        }
    }
}
