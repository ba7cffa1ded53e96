package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.OperatingSystem;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Properties;

class LaunchFoldersTest {

    @Test
    void theFoldersOfTheUserAreChosenIfTheCodePageHasTheirLetters() {
        LaunchFolders folders = onWindows("Cp1250", "C:/Michał/Temp");

        assertThat(folders.forPrograms())
                .containsExactly("C:/Michał/mini-dynamo", "C:/Michał/Temp/mini-dynamo-Micha_");
        assertThat(folders.forTemporaryFiles()).isEqualTo("C:/Michał/Temp");
    }

    @Test
    void aTemporaryFolderWithAPlainPathReplacesTheCacheFolder() {
        assertThat(onWindows("Cp1252", "C:/MICHA~1/Temp").forPrograms())
                .containsExactly("C:/MICHA~1/Temp/mini-dynamo-Micha_");
    }

    @Test
    void noFolderIsChosenThatJavaWouldNotFind() {
        LaunchFolders folders = onWindows("Cp1252", "C:/Michał/Temp");

        assertThat(folders.forPrograms()).isEmpty();
        assertThat(folders.forTemporaryFiles()).isEqualTo("C:/Windows/Temp");
    }

    private static LaunchFolders onWindows(String codePage, String temporary) {
        Properties properties = new Properties();
        properties.setProperty("sun.jnu.encoding", codePage);
        properties.setProperty("java.io.tmpdir", temporary);
        properties.setProperty("user.name", "Michał");
        Map<String, String> variables =
                Map.of("LOCALAPPDATA", "C:/Michał", "SystemRoot", "C:/Windows");
        return new LaunchFolders(OperatingSystem.WINDOWS, variables::get, properties);
    }
}
