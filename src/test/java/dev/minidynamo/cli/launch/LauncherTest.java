package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

class LauncherTest {

    @TempDir private Path folder;

    @Test
    void theFirstJavaThatIsNewEnoughIsTaken() throws IOException {
        Path eight = install("java-8", "1.8.0_402");
        Path seventeen = install("java-17", "17.0.15");
        Path later = install("jdk-26", "26-ea");
        Path exact = install("jdk-25", "25.0.3");
        Path none = Files.createDirectory(folder.resolve("not-java"));

        assertThat(
                        JavaInstallations.firstNewEnough(
                                Stream.of(none, eight, seventeen, later, exact)))
                .contains(later);
        assertThat(JavaInstallations.firstNewEnough(Stream.of(none, eight, seventeen))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".asdf/installs/java/temurin-25",
                ".local/share/mise/installs/java/25",
                "scoop/apps/temurin25-jdk/current",
                "Library/Java/JavaVirtualMachines/25.jdk/Contents/Home",
                ".jdks/as-in-homebrew/libexec/openjdk.jdk/Contents/Home"
            })
    void theFoldersOfPackageManagersAreSearched(String name) throws IOException {
        Path home = install(name, "25.0.3");

        assertThat(JavaInstallations.candidates(Map.of(), folder.toString())).contains(home);
    }

    @Test
    void whatMavenWasToldOfIsFoundToo() throws IOException {
        Path named = install("named", "27");
        Path listed = install("listed", "25");
        Files.writeString(
                Files.createDirectory(folder.resolve(".m2")).resolve("toolchains.xml"),
                "<configuration><jdkHome> " + listed + "\n</jdkHome></configuration>");
        Map<String, String> variables = Map.of("JAVA27_HOME", named.toString(), "JAVA_HOME", "\0");

        assertThat(JavaInstallations.candidates(variables, folder.toString()))
                .contains(named, listed);
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, apt install openjdk-25-jdk",
        "Mac OS X, brew install",
        "Windows 11, winget install"
    })
    void theAdviceSaysHowToGetAJdkOnThisSystem(String system, String command) {
        assertThat(JavaInstallations.advice(system))
                .startsWith("Mini Dynamo needs a JDK 25 or newer")
                .contains(command, "JAVA25_HOME")
                .endsWith("\"docker compose up\" needs no JDK.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"name\":\"Ann Lee\"}",
                "\"quoted\"",
                "\"",
                "a\\\"b",
                "\"a\\b\\",
                "*",
                "a?\\"
            })
    void quotesAndWildcardsSurviveTheRestartOnWindows(String argument) {
        String quoted = Launcher.quotedForWindows(argument);

        assertThat(quoted).startsWith("\"").endsWith("\"");
        assertThat(WindowsArguments.split(quoted + " next")).containsExactly(argument, "next");
    }

    @Test
    void aPatternThatAnOldJavaHasExpandedIsNoticed() {
        assertThat(Launcher.hasExpandedPattern("x.jar put mood ???", "put", "mood", "src"))
                .isTrue();
        assertThat(Launcher.hasExpandedPattern("x.jar put a* *", "put", "a*", "src")).isTrue();
        assertThat(Launcher.hasExpandedPattern("x.jar put a* b", "put", "a*", "b")).isFalse();
    }

    @Test
    void theProgramEndsWithALauncherThatWasKilled() throws Exception {
        Process launcher =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                Sleeper.class.getName())
                        .start();
        CountDownLatch gone = new CountDownLatch(1);
        Launcher.endAfter(launcher.pid(), gone::countDown);

        assertThat(gone.await(50, TimeUnit.MILLISECONDS)).isFalse();
        launcher.destroyForcibly();
        assertThat(gone.await(20, TimeUnit.SECONDS)).isTrue();
        launcher.waitFor();

        CountDownLatch longGone = new CountDownLatch(1);
        Launcher.endAfter(launcher.pid(), longGone::countDown);
        assertThat(longGone.await(20, TimeUnit.SECONDS)).isTrue();
    }

    private Path install(String name, String version) throws IOException {
        Path home = Files.createDirectories(folder.resolve(name));
        Files.writeString(
                home.resolve("release"),
                "IMPLEMENTOR=\"Nobody\"\nJAVA_VERSION=\"" + version + "\"\nOS_NAME=\"Linux\"\n");
        return home;
    }

    /** A process to be killed. It would end by itself, should the test not come to that. */
    static final class Sleeper {

        private Sleeper() {}

        public static void main(String[] args) throws InterruptedException {
            TimeUnit.SECONDS.sleep(60);
        }
    }

    @ParameterizedTest
    @CsvSource({"Linux,,FORK", "Linux,POSIX_SPAWN,POSIX_SPAWN", "Mac OS X,,", "Windows 11,,"})
    void processesAreForkedOnlyOnLinuxAndUnlessTheUserHasChosen(
            String system, String given, String chosen) {
        Properties properties = new Properties();
        properties.setProperty("os.name", system);
        if (given != null) {
            properties.setProperty("jdk.lang.Process.launchMechanism", given);
        }

        Launcher.chooseLaunchMechanism(properties);

        assertThat(properties.getProperty("jdk.lang.Process.launchMechanism")).isEqualTo(chosen);
    }
}
