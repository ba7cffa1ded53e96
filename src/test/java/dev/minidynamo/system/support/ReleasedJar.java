package dev.minidynamo.system.support;

import dev.minidynamo.ExternalProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** The jar of the last release, built once from the history of this repository. */
public final class ReleasedJar {

    public static final String COMMIT = "04f608b8";

    private static final Path HERE = Path.of("").toAbsolutePath();
    public static final Path FOLDER = Path.of("target", "released").toAbsolutePath();

    /**
     * The folder of the built jar. It is in Maven's local repository, so that the jar survives
     * {@code clean} and all clones can use it.
     */
    private static final Path CACHE =
            Path.of(System.getProperty("localRepository", "target"), "dev/minidynamo/released")
                    .toAbsolutePath();

    private ReleasedJar() {}

    /** Builds the jar unless it is there; takes about a minute. */
    public static Path get() throws IOException, InterruptedException {
        Path jar = CACHE.resolve(COMMIT + ".jar");
        if (Files.exists(jar)) {
            return jar;
        }
        Files.createDirectories(FOLDER);
        ExternalProgram.GIT.require();
        if (!runs(HERE, "git", "cat-file", "-e", COMMIT + "^{commit}")) {
            return ExternalProgram.missing(
                    "the history of this repository (git fetch --unshallow)");
        }
        System.out.println("upgrade: building the released version, " + COMMIT);
        Path source = Files.createTempDirectory(FOLDER, "source-");
        must(HERE, "git", "clone", "--quiet", "--shared", "--no-checkout", ".", source.toString());
        must(source, "git", "checkout", "--quiet", COMMIT);
        must(
                source,
                HERE.resolve("mvnw").toString(),
                "--batch-mode",
                "-Dexec.skip=true",
                "-Dmaven.test.skip=true",
                "-Dcyclonedx.skip=true",
                "package");
        Path made = source.resolve("target/mini-dynamo.jar");
        Path copy = Files.createTempFile(Files.createDirectories(CACHE), COMMIT, ".part");
        Files.copy(made, copy, StandardCopyOption.REPLACE_EXISTING);
        return Files.move(copy, jar, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void must(Path folder, String... command)
            throws IOException, InterruptedException {
        if (!runs(folder, command)) {
            throw new AssertionError(
                    String.join(" ", command) + " failed:\n" + Files.readString(log()));
        }
    }

    private static boolean runs(Path folder, String... command)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(command));
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        return builder.redirectOutput(log().toFile()).start().waitFor() == 0;
    }

    private static Path log() {
        return FOLDER.resolve("build.log");
    }
}
