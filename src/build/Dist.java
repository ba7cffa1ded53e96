import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

static final Path JAR = Path.of("target/mini-dynamo.jar");
static final Path PACKAGE = Path.of("target/dist/mini-dynamo");

/**
 * The time that the jars get. Java accepts a class cache only if the jars have the same times as
 * when the cache was created. jpackage gives its copies the current time, but dpkg-deb sets all
 * later times back to this one.
 */
static final long FILE_TIME_SECONDS = Instant.now().getEpochSecond();

/**
 * Packs the jar together with a Java runtime, with the JDK's jpackage. The profile "dist" of
 * pom.xml runs this program.
 */
void main(String[] arguments) throws Exception {
    delete(Path.of("target/dist")); // jpackage refuses a folder that exists
    Path jars = Files.createDirectories(Path.of("target/dist/jar"));
    Files.copy(JAR, jars.resolve("mini-dynamo.jar"));

    run(
            tool("jpackage"),
            "@src/build/jpackage.options",
            "@src/build/app-image.options",
            "--dest",
            "target/dist");
    if (System.getProperty("os.name").equals("Linux") && Files.exists(Path.of("/bin/bash"))) {
        addCommandCache();
        addNodeCache();
    }
    run("tar", "-czf", "target/mini-dynamo.tar.gz", "-C", "target/dist", "mini-dynamo");
    if (Files.exists(Path.of("/usr/bin/dpkg-deb"))) {
        run(
                tool("jpackage"),
                "@src/build/jpackage.options",
                "--app-version",
                arguments[0],
                "--type",
                "deb",
                "--app-image",
                PACKAGE.toString(),
                "--install-dir",
                "/usr",
                "--dest",
                "target");
    }
}

/**
 * Adds plain jars with a class cache, and a script that runs the commands from them. Servers still
 * run from the packed jar, so that an upgrade of the package cannot break them.
 */
void addCommandCache() throws IOException, InterruptedException {
    Path commands = PACKAGE.resolve("lib/commands");
    run(
            tool("java"),
            "-Djarmode=tools",
            "-jar",
            JAR.toString(),
            "extract",
            "--destination",
            commands.toString());
    try (Stream<Path> files = Files.walk(commands)) {
        for (Path file : files.toList()) {
            Files.setLastModifiedTime(file, FileTime.from(FILE_TIME_SECONDS, TimeUnit.SECONDS));
        }
    }
    run(
            tool("java"),
            "src/build/CommandCache.java",
            commands.resolve("commands.jsa").toString(),
            commands.resolve("mini-dynamo.jar").toString(),
            PACKAGE.resolve("lib/runtime/bin/java").toAbsolutePath().toString(),
            "-XX:+UseSerialGC");
    Files.move(PACKAGE.resolve("bin/mini-dynamo"), PACKAGE.resolve("lib/mini-dynamo"));
    install("mini-dynamo", PACKAGE.resolve("bin"));
    install("with-cache", commands);
}

/**
 * Records the class cache of nodes with the package's own Java, so that even the user's first
 * cluster has a cache.
 */
void addNodeCache() throws IOException, InterruptedException {
    Path jar = PACKAGE.resolve("lib/app/mini-dynamo.jar");
    run(
            PACKAGE.resolve("lib/runtime/bin/java").toString(),
            "-cp",
            PACKAGE.resolve("lib/commands/mini-dynamo.jar").toString(),
            "dev.minidynamo.cli.launch.ClassCacheRecorder",
            jar.toString());
}

/** A download of the sources may have lost the permissions of a script. */
void install(String script, Path folder) throws IOException {
    Path copy = Files.copy(Path.of("src/build", script), folder.resolve(script));
    Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxr-xr-x"));
}

String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
}

void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

void run(String... command) throws IOException, InterruptedException {
    ProcessBuilder program = new ProcessBuilder(command).inheritIO();
    program.environment()
            // Most of the package is compressed already, so the quick gzip is enough.
            .put("DPKG_DEB_COMPRESSOR_TYPE", "gzip");
    program.environment().put("SOURCE_DATE_EPOCH", String.valueOf(FILE_TIME_SECONDS));
    program.environment()
            .put("XDG_CACHE_HOME", Path.of("target/dist/cache").toAbsolutePath().toString());
    if (program.start().waitFor() != 0) {
        throw new IOException("failed: " + String.join(" ", command));
    }
}
