package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.ExternalProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** The jar of a released version, built once from the history of this repository. */
public enum ReleasedJar {
    /** Without siblings, and with the ring of its {@code nodes.json} alone. */
    FIRST("2a4f5c6", "target/quick", "-Pquick"),
    /** With both. */
    SECOND("594dc67", "target", "-Dexec.skip=true"),
    /** In this and the next version, an owner of a cart assigns the version of each write. */
    THIRD("ba463cc9", "target", "-Dexec.skip=true"),
    FOURTH("269a168b", "target", "-Dexec.skip=true"),
    /** A context has all entries of the version vector, however many there are. */
    FIFTH("f78f614b", "target", "-Dexec.skip=true"),
    /** With compact contexts, and without the purge horizon. */
    SIXTH("5574bf33", "target", "-Dexec.skip=true"),
    /** With the purge horizon; a node believes every removal that a member reports. */
    SEVENTH("219a0981", "target", "-Dexec.skip=true"),
    /** The last one without batches, and the last that calls itself 1.0.0. */
    EIGHTH("ecb96cbb", "target", "-Dexec.skip=true"),

    /** With batches and values that are set aside, and without deadlines. */
    NINTH("b40ac37f", "target", "-Dexec.skip=true"),
    /** With deadlines. */
    TENTH("a8731376", "target", "-Dexec.skip=true"),
    /** With early removals; the last one that cannot list in reverse. */
    ELEVENTH("9f0f97fb", "target", "-Dexec.skip=true"),

    /** With ranges of keys; the last one without complete lists. */
    TWELFTH("22ec3ac8", "target", "-Dexec.skip=true"),

    /** With complete lists and long polling. */
    THIRTEENTH("4f0ecfd5", "target", "-Dexec.skip=true");

    /** The release from which every build upgrades. */
    public static final ReleasedJar LAST = THIRTEENTH;

    private static final Path HERE = Path.of("").toAbsolutePath();
    private static final Path FOLDER = Path.of("target", "released").toAbsolutePath();
    private static final Path SAVED = Path.of("src/test/resources/golden/folders");

    /** In Maven's local repository, so that the jars survive {@code clean} and serve all clones. */
    private static final Path CACHE =
            Path.of(System.getProperty("localRepository", "target"), "dev/minidynamo/released")
                    .toAbsolutePath();

    private final String commit;
    private final String built;
    private final String option;

    ReleasedJar(String commit, String built, String option) {
        this.commit = commit;
        this.built = built;
        this.option = option;
    }

    /** Builds the jar unless it is there; takes about a minute. */
    public Path get() throws IOException, InterruptedException {
        Path jar = CACHE.resolve(commit + ".jar");
        if (Files.exists(jar)) {
            return jar;
        }
        Files.createDirectories(FOLDER);
        ExternalProgram.GIT.require();
        if (!runs(HERE, "git", "cat-file", "-e", commit + "^{commit}")) {
            return ExternalProgram.missing(
                    "the history of this repository (git fetch --unshallow)");
        }
        System.out.println("upgrade: building the released version, " + commit);
        Path source = Files.createTempDirectory(FOLDER, "source-");
        must(HERE, "git", "clone", "--quiet", "--shared", "--no-checkout", ".", source.toString());
        must(source, "git", "checkout", "--quiet", commit);
        // In its own folder, because the pom names the sources of the launcher by a relative path.
        must(
                source,
                HERE.resolve("mvnw").toString(),
                "--batch-mode",
                option,
                "-Dmaven.test.skip=true",
                "-Dcyclonedx.skip=true",
                "package");
        Path made = source.resolve(built).resolve("mini-dynamo.jar");
        Path copy = Files.createTempFile(Files.createDirectories(CACHE), commit, ".part");
        Files.copy(made, copy, StandardCopyOption.REPLACE_EXISTING);
        return Files.move(copy, jar, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Writes an archive of the nodes' folders, which can be copied to {@link #SAVED}. It first
     * deletes their reserves, which are large and have no data.
     */
    public void saveFolders(Path data) throws IOException {
        try (Stream<Path> nodes = Files.list(data)) {
            for (Path node : nodes.toList()) {
                Files.deleteIfExists(node.resolve("kv/reserve"));
            }
        }
        Path archive = Files.createDirectories(FOLDER).resolve(commit + ".zip");
        jar("--create", "--no-manifest", "--file=" + archive, "-C", data.toString(), ".");
    }

    /** Unpacks the folder that a node of this release has written. */
    public void restoreFolder(String node, Path folder) {
        jar(
                "--extract",
                "--file=" + SAVED.resolve(commit + ".zip"),
                "-C",
                folder.getParent().toString(),
                node);
    }

    private static void jar(String... arguments) {
        assertThat(
                        ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, arguments))
                .isZero();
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
