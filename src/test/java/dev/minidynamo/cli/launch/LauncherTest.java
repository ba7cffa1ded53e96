package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

        assertThat(Launcher.firstNewEnough(Stream.of(none, eight, seventeen, later, exact)))
                .contains(later);
        assertThat(Launcher.firstNewEnough(Stream.of(none, eight, seventeen))).isEmpty();
    }

    @Test
    void theErrorNamesTheNeededJavaAndTheSearchedFolders() {
        assertThat(Launcher.noSuitableJava())
                .startsWith("Mini Dynamo needs Java 25 or newer, but this is Java ")
                .contains("JAVA_HOME", "/usr/lib/jvm");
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
        Path home = Files.createDirectory(folder.resolve(name));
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
}
