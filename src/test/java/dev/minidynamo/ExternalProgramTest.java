package dev.minidynamo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class ExternalProgramTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bin/google-chrome",
                "bin/msedge.exe",
                "home/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
                "home/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge",
                "programs/Microsoft/Edge/Application/msedge.exe",
                "local/Google/Chrome/Application/chrome.exe"
            })
    void aBrowserIsFoundWhereSystemsInstallIt(String place, @TempDir Path root) throws IOException {
        Path browser = root.resolve(place);
        Files.createDirectories(browser.getParent());
        assertThat(Files.createFile(browser).toFile().setExecutable(true)).isTrue();
        Map<String, String> environment =
                Map.of(
                        "PATH", root.resolve("none") + File.pathSeparator + root.resolve("bin"),
                        "ProgramFiles(x86)", root.resolve("programs").toString(),
                        "LOCALAPPDATA", root.resolve("local").toString());

        assertThat(ExternalProgram.BROWSER.findAll(environment, root.resolve("home")))
                .contains(browser);
    }
}
