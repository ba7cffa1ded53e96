package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

class UnpackedProgramCacheTest {

    @TempDir private Path folder;

    private UnpackedProgramCache folders;
    private Path library;

    @BeforeEach
    void open() throws IOException {
        folders = UnpackedProgramCache.open(folder.resolve("cache"));
        library = jar("a library.jar", Map.of("library.txt", bytes("library")));
    }

    @Test
    void aPackedJarBecomesAPlainOneWithItsLibraries() throws IOException {
        Path program = unpack(packed("one").toString());

        assertThat(resource(program, "own.txt")).isEqualTo("one");
        assertThat(resource(program, "library.txt")).isEqualTo("library");
    }

    @Test
    void aClassPathIsCopiedSoThatABuildCanChangeIt() throws IOException {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        String classPath = classes + File.pathSeparator + library;
        Files.writeString(classes.resolve("own.txt"), "one");
        Path first = unpack(classPath);
        Files.writeString(classes.resolve("own.txt"), "two");
        Path second = unpack(classPath);

        assertThat(resource(first, "own.txt")).isEqualTo("one");
        assertThat(resource(second, "own.txt")).isEqualTo("two");
        assertThat(resource(second, "library.txt")).isEqualTo("library");
    }

    @Test
    void aProgramIsIncompleteUntilTheBuildHasWrittenBothClassesThatStartIt() throws IOException {
        for (String name : List.of(ProgramClassPath.LOADER, ProgramClassPath.MAIN_COMMAND)) {
            Path file = folder.resolve(name).resolve(name.replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.createFile(file);

            try (ProgramUnpacker files = ProgramUnpacker.read(folder.resolve(name).toString())) {
                assertThat(files.hasMainClasses()).as("with only %s", name).isFalse();
            }
        }
    }

    @Test
    void aPlainJarNeedsNoCopy() throws IOException {
        assertThat(ProgramUnpacker.read(library.toString())).isNull();
    }

    @Test
    void theSameProgramIsUnpackedOnce() throws IOException {
        Path first = unpack(packed("one").toString());
        Path cache = Files.createFile(first.resolve("start.aot"));

        assertThat(unpack(Files.copy(packed("one"), folder.resolve("copy.jar")).toString()))
                .isEqualTo(first);
        assertThat(cache).exists();
    }

    /**
     * Java compares these times with those in a class cache. If they varied, the cache of a package
     * would not fit a copy that was unpacked at another time.
     */
    @Test
    void theUnpackedJarsHaveTheSameTimeWheneverTheyAreUnpacked() throws IOException {
        Path program = unpack(packed("one").toString());

        for (String name : List.of(ProgramUnpacker.JAR, "0-a_library.jar")) {
            assertThat(Files.getLastModifiedTime(program.resolve(name)).toInstant())
                    .isEqualTo("2020-01-01T00:00:00Z");
        }
    }

    @Test
    void serversThatStartAtOnceShareOneWholeFolder() throws Exception {
        String jar = packed("one").toString();
        Callable<String> start = () -> resource(unpack(jar), "library.txt");
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (Future<String> started : threads.invokeAll(Collections.nCopies(8, start))) {
                assertThat(started.get()).isEqualTo("library");
            }
        }
        assertThat(folders.root().toFile().list()).hasSize(1);
    }

    @Test
    void aFolderThatHasLostAFileIsUnpackedAgain() throws IOException {
        Path program = unpack(packed("one").toString());
        Files.delete(program.resolve("0-a_library.jar"));

        assertThat(resource(unpack(packed("one").toString()), "library.txt")).isEqualTo("library");
    }

    @Test
    void aProgramThatChangesWhileItIsUnpackedLeavesNoFolder() throws IOException {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Files.writeString(classes.resolve("own.txt"), "one");
        try (ProgramUnpacker files = ProgramUnpacker.read(classes.toString())) {
            Files.writeString(classes.resolve("own.txt"), "two");

            assertThatIOException().isThrownBy(() -> folders.unpack(files));
        }
        assertThat(folders.root()).isEmptyDirectory();
    }

    @Test
    void onlyFoldersInUseAndTheThreeThatWereUsedLastStay() throws IOException {
        List<Path> programs = new ArrayList<>();
        for (int version = 0; version < 6; version++) {
            programs.add(unpack(packed("version " + version).toString()));
        }
        assertThat(programs).allSatisfy(program -> assertThat(program).exists());
        Path scratch = folders.newScratchFolder();
        Path foreign = Files.createDirectory(folders.root().resolve("notes"));
        List<Path> all = new ArrayList<>(programs);
        all.addAll(List.of(scratch, foreign));
        for (int i = 0; i < all.size(); i++) {
            Instant used = Instant.now().minus(Duration.ofDays(30 - i));
            Files.setLastModifiedTime(all.get(i), FileTime.from(used));
        }

        unpack(packed("version 0").toString());

        assertThat(all.stream().filter(Files::exists))
                .containsExactly(programs.get(0), programs.get(4), programs.get(5), foreign);
    }

    @Test
    void aFolderInWhichJavaCannotReadResourcesIsRefused() {
        assertThatIOException()
                .isThrownBy(() -> UnpackedProgramCache.open(folder.resolve("wow!/cache")));
    }

    private Path unpack(String classPath) throws IOException {
        try (ProgramUnpacker files = ProgramUnpacker.read(classPath)) {
            return folders.unpack(files);
        }
    }

    private Path packed(String text) throws IOException {
        return jar(
                text + ".jar",
                Map.of(
                        "BOOT-INF/classes/", new byte[0],
                        "BOOT-INF/classes/own.txt", bytes(text),
                        "BOOT-INF/lib/a library.jar", Files.readAllBytes(library)));
    }

    private Path jar(String name, Map<String, byte[]> entries) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Start-Class", "Main");
        Path file = folder.resolve(name);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                jar.putNextEntry(new JarEntry(entry.getKey()));
                jar.write(entry.getValue());
            }
        }
        return file;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String resource(Path program, String name) throws IOException {
        URL[] jar = {program.resolve(ProgramUnpacker.JAR).toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(jar, null)) {
            URLConnection resource = loader.getResource(name).openConnection();
            // With caching, the jar would be shared, and another thread could close it.
            resource.setUseCaches(false);
            try (InputStream in = resource.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }
}
