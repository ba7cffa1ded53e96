package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.launch.UnpackedProgramLoader;
import dev.minidynamo.config.OperatingSystem;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class NodeCommandLineTest {

    @Test
    void aProgramThatCannotBeUnpackedLeavesTheOneThatRuns(@TempDir Path folder) throws IOException {
        String halfCopied = Files.write(folder.resolve("x.jar"), new byte[100]).toString();
        String own = Files.createFile(folder.resolve("own.jar")).toString();
        assertThat(NodeCommandLine.program(halfCopied, own)).containsExactly("-jar", own);
        assertThat(NodeCommandLine.program(halfCopied, "deleted.jar"))
                .containsExactly("-jar", halfCopied);
        assertThat(NodeCommandLine.program(halfCopied, "classes"))
                .containsExactly("-cp", "classes", UnpackedProgramLoader.class.getName());
    }

    @ParameterizedTest
    @CsvSource({"48m, 16", "2G, 32", "300000k, 32"})
    void newObjectsTakeAtMostAThirdOfTheHeapAnd32Mebibytes(String heap, long mebibytes) {
        assertThat(NodeCommandLine.jvmFlags(heap, 2))
                .contains("-XX:MaxNewSize=" + (mebibytes << 20), "-Xms" + (3 * mebibytes << 20));
    }

    /** If an option is given twice, Java obeys the last one. */
    @Test
    void theFirstHeapOfANodeOverridesThatOfTheFixedOptions() {
        assertThat(NodeCommandLine.jvmFlags("256m", 2))
                .filteredOn(flag -> flag.startsWith("-Xms"))
                .endsWith("-Xms" + (96 << 20));
    }

    /**
     * Java itself reads the file in the image, and takes each word outside a comment as an option.
     */
    @Test
    void aNodeGetsEachOptionThatJavaWouldReadFromTheFile() throws IOException {
        String file = Files.readString(Path.of("src/main/resources/java.options"));
        String[] options = file.replaceAll("#.*", "").strip().split("\\s+");

        assertThat(NodeCommandLine.jvmFlags("256m", 2))
                .containsSequence(options)
                .contains("-XX:Tier3DelayOn=0");
    }

    @Test
    void flagsKeepTheirQuotesOnTheWayToANode() {
        List<String> flags =
                List.of(
                        "--spring.application.json={\"a\":\"b c\"}",
                        "--a=\\\"",
                        "--data-dir=C:\\a b\\",
                        "--id=n1");

        String line = String.join(" ", NodeCommandLine.quoted(flags, OperatingSystem.WINDOWS));

        assertThat(WindowsArguments.split(line)).isEqualTo(flags);
        assertThat(NodeCommandLine.quoted(flags, OperatingSystem.LINUX)).isEqualTo(flags);
    }

    @Test
    void fewProcessorsGetTheSerialCollector() {
        assertThat(NodeCommandLine.jvmFlags("256m", 2)).contains("-Xmx256m", "-XX:+UseSerialGC");
        assertThat(NodeCommandLine.jvmFlags("1g", 16)).contains("-Xmx1g", "-XX:+UseG1GC");
    }

    @ParameterizedTest
    @CsvSource({"2, 256m", "8, 682m", "16, 1365m", "128, 2048m"})
    void aNodeHasMoreHeapWhereTheMachineHasMoreMemory(long gibibytes, String heap) {
        assertThat(NodeCommandLine.heapOn(gibibytes << 30)).isEqualTo(heap);
    }

    /**
     * Part of promise P12. This test checks that a node gets the flag, and {@code HeapIT} checks
     * what the flag does.
     */
    @Test
    void aNodeWhoseHeapIsExhaustedEnds() {
        assertThat(NodeCommandLine.jvmFlags("256m", 2)).contains("-XX:+ExitOnOutOfMemoryError");
    }

    @Test
    void noNodeGetsCompactObjectHeadersWhichCanCorruptCopiedBytes() {
        assertThat(NodeCommandLine.jvmFlags("256m", 2))
                .noneMatch(option -> option.contains("CompactObjectHeaders"));
    }
}
