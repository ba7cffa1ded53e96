package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.process.jvm.JvmClassCache.Content;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What happens before a training. {@code JvmClassCacheIT} has the trainings themselves. */
class ClassCacheBuilderTest {

    @TempDir Path folder;

    /**
     * A missing jar imitates a full disk, because Java reports no free space for a file that does
     * not exist, except on Windows.
     */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void withoutRoomNothingIsRecordedButAnInterruptedTrainingIsDeleted() throws IOException {
        Files.createDirectories(folder.resolve("training/data"));
        ClassCacheBuilder recorder = new ClassCacheBuilder(List.of(), Content.CLASSES, _ -> {});

        assertThatThrownBy(() -> recorder.recordIfMissing(folder.resolve("missing.jar"), _ -> {}))
                .isInstanceOf(FreeDiskAndMemory.TooSmallException.class);

        assertThat(folder.resolve("training")).doesNotExist();
    }

    @Test
    void theCacheOfAnotherJavaStaysUntilThatJavaIsUpdated() throws IOException {
        Path jar = folder.resolve(ProgramUnpacker.JAR);
        Path java = Files.createDirectory(folder.resolve("java"));
        Files.writeString(java.resolve("release"), "25.0.1");
        Path cache =
                Files.createFile(
                        folder.resolve("profiles" + JvmClassCache.suffixFor(java.toString())));
        Files.writeString(Path.of(cache + ".home"), java.toString());

        JvmClassCache.deleteObsolete(jar);
        assertThat(cache).exists();

        Files.writeString(java.resolve("release"), "25.0.2");
        JvmClassCache.deleteObsolete(jar);
        assertThat(cache).doesNotExist();
    }
}
