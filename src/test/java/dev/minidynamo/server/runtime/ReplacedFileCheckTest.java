package dev.minidynamo.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.ports.DiskFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;

/** The check on a file system like FAT on macOS, which numbers a file by its first cluster. */
class ReplacedFileCheckTest {

    private static final class FatFile implements ReplacedFileCheck.Probe {

        long size;
        long sizeAtPath;
        int firstCluster;
        int looks;

        /**
         * The modification time of the folder. It lies in the future, so that the folder counts as
         * just changed however slowly the test runs.
         */
        Instant folderChanged = Instant.now().plusSeconds(3_600);

        void fill(int cluster) {
            size = 100;
            sizeAtPath = 100;
            firstCluster = cluster;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public BasicFileAttributes atPath() {
            looks++;
            return (BasicFileAttributes)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {BasicFileAttributes.class},
                            (_, method, _) ->
                                    method.getName().equals("size")
                                            ? (Object) sizeAtPath
                                            : (Object) firstCluster);
        }

        @Override
        public FileTime folderChanged() {
            return FileTime.from(folderChanged);
        }
    }

    private final FatFile file = new FatFile();

    @Test
    void aFileMayGetAnotherNumberWheneverItGetsItsFirstByte(@TempDir Path folder)
            throws IOException {
        Path path = Files.createFile(folder.resolve("log"));
        FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE);
        try (DiskFile open =
                new FileDisk.OpenFile(path, channel, new ReplacedFileCheck(file), () -> {})) {
            open.sync();
            file.fill(7);
            open.sync();

            open.truncate(0);
            file.fill(8);
            open.sync();

            file.fill(9);
            assertThatThrownBy(open::sync).hasMessageContaining("was deleted or replaced");
        }
    }

    @Test
    void aFileThatWasReplacedWhileItWasEmptyIsNoticed() throws IOException {
        ReplacedFileCheck check = new ReplacedFileCheck(file);
        file.size = 100;

        assertThat(check.isInPlace()).isFalse();
    }

    @Test
    void aReplacementIsNoticedEvenIfTheFolderKeepsItsCoarseTimestamp() throws IOException {
        file.fill(7);
        ReplacedFileCheck check = new ReplacedFileCheck(file);
        assertThat(check.isInPlace()).isTrue();

        file.fill(8);

        assertThat(check.isInPlace()).isFalse();
    }

    @Test
    void theFileIsNotLookedAtWhileItsFolderStaysUnchanged() throws IOException {
        file.fill(7);
        file.folderChanged = Instant.now().minusSeconds(60);
        ReplacedFileCheck check = new ReplacedFileCheck(file);
        assertThat(check.isInPlace()).isTrue();
        int looks = file.looks;

        assertThat(check.isInPlace()).isTrue();

        assertThat(file.looks).isEqualTo(looks);
    }
}
