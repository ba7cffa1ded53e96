package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

class ProgramClassPathTest {

    @TempDir private Path folder;

    @Test
    void aJarWithOnlyAManifestStandsForTheFilesThatItNames() throws IOException {
        Path classes = Files.createDirectory(folder.resolve("my classes"));
        String shortened = jar(classes.toUri() + " lib/a%20b.jar");

        assertThat(
                        ProgramClassPath.expanded(shortened + File.pathSeparator + "agent.jar")
                                .split(File.pathSeparator))
                .containsExactly(
                        classes.toString(), folder.resolve("lib/a b.jar").toString(), "agent.jar");
    }

    @Test
    void foldersAndOtherJarsStay() throws IOException {
        String classPath = folder + File.pathSeparator + jar("library.jar", "Main.class");

        assertThat(ProgramClassPath.expanded(classPath)).isEqualTo(classPath);
    }

    private String jar(String classPath, String... entries) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Class-Path", classPath);
        Path file = folder.resolve("classpath.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (String entry : entries) {
                jar.putNextEntry(new JarEntry(entry));
            }
        }
        return file.toString();
    }
}
