package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.process.jvm.WindowsArguments;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

class LauncherTest {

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
    void theProgramStartsAgainInTheWayInWhichItWasStarted() {
        assertThat(Launcher.programOptions("my dir/x.jar", "my dir/x.jar get k"))
                .containsExactly("-jar", "my dir/x.jar");
        assertThat(Launcher.programOptions("x.jar", "x.jar")).containsExactly("-jar", "x.jar");
        assertThat(Launcher.programOptions("x.jar", "dev.Main x.jar"))
                .containsExactly("-cp", "x.jar", "dev.Main");
        assertThat(Launcher.programOptions("dev", "dev.Main"))
                .containsExactly("-cp", "dev", "dev.Main");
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

    /** A process for the test to kill. It ends by itself if the test fails before that. */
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
