package dev.minidynamo.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.ports.FileTimes;
import dev.minidynamo.store.storage.state.ClusterIdFile;
import dev.minidynamo.store.storage.state.FolderIdentity;
import dev.minidynamo.store.storage.state.NodeIdentityFile;
import dev.minidynamo.store.storage.state.OriginFile;
import dev.minidynamo.store.storage.wal.ChecksummedFile;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** The marker of a data folder on a real file system. */
class CopiedFolderTest {

    private static final FolderIdentity IDENTITY =
            new FolderIdentity(
                    new ClusterClaim(new ClusterId(-7), ClusterClaim.Status.NEW, new ClusterId(-8)),
                    FolderIdentity.Kind.COPY_OF_WHOLE_CLUSTER);

    @TempDir Path root;
    private Path folder;

    @BeforeEach
    void startOnce() throws IOException {
        folder = root.resolve("n1");
        start();
    }

    private void start() throws IOException {
        start(1);
    }

    private void start(int incarnation) throws IOException {
        try (FileDisk disk = FileDisk.open(folder)) {
            disk.createDirectories("kv");
            NodeIdentityFile.of("demo", "n1", incarnation).write(disk);
            new OriginFile(disk, "kv").write(IDENTITY);
        }
        // The times of files advance in steps, which can be longer than this test.
        Path probe = root.resolve("probe");
        var written = Files.getLastModifiedTime(folder.resolve("kv/origin"));
        await().until(() ->
                Files.getLastModifiedTime(Files.writeString(probe, "x")).compareTo(written) > 0);
    }

    private static boolean isOriginal(Path path) throws IOException {
        try (FileDisk disk = FileDisk.open(path)) {
            OriginFile origin = new OriginFile(disk, "kv");
            OriginFile.Content recorded = origin.read();
            assertThat(recorded.identity()).isEqualTo(IDENTITY);
            return origin.isOriginalOf(recorded);
        }
    }

    /** Copies the folder, and keeps both times of the marker by a hard link. */
    private Path duplicate() throws IOException {
        Path duplicate = root.resolve("duplicate");
        FileSystemUtils.copyRecursively(folder, duplicate);
        Files.delete(duplicate.resolve("kv/marker.1"));
        Files.createLink(duplicate.resolve("kv/marker.1"), folder.resolve("kv/marker.1"));
        return duplicate;
    }

    @Test
    void aDuplicateThatKeepsAllTimesFindsItsOriginal() throws IOException {
        Path duplicate = duplicate();
        assertThat(isOriginal(duplicate)).isFalse();
        assertThat(isOriginal(folder)).isTrue();

        start();
        assertThat(isOriginal(duplicate)).as("after the original has run again").isFalse();
    }

    @Test
    void aRenamedFolderIgnoresANewNodeAtItsOldPath() throws IOException {
        Path renamed = Files.move(folder, root.resolve("renamed"));
        start(2);

        assertThat(isOriginal(renamed)).isTrue();
    }

    @Test
    void aRenamedFolderIgnoresItsCopyAtItsOldPath() throws IOException {
        Path renamed = Files.move(folder, root.resolve("renamed"));
        FileSystemUtils.copyRecursively(renamed, folder);
        assertThat(isOriginal(renamed)).isTrue();

        Files.writeString(folder.resolve("kv/origin"), "damaged");
        assertThat(isOriginal(renamed)).isTrue();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aSymbolicLinkAtTheOldPathLeadsToTheOriginal() throws IOException {
        Path renamed = Files.move(folder, root.resolve("renamed"));
        Files.createSymbolicLink(folder, renamed);

        assertThat(isOriginal(renamed)).isTrue();
        assertThat(isOriginal(folder)).isTrue();
    }

    @Test
    void aRecordOfTheLastReleaseHasNoPath() {
        String marker = "0000000000000003" + "0000000000000004" + "0000000000000005";
        ClusterClaim claim = new ClusterClaim(new ClusterId(6), ClusterClaim.Status.HELD);

        assertThat(OriginFile.decode(HexFormat.of().parseHex(marker + "0000000000000006" + "0101")))
                .isEqualTo(
                        new OriginFile.Content(
                                3,
                                new FileTimes(4, 5),
                                new FolderIdentity(claim, FolderIdentity.Kind.COPY),
                                ""));
    }

    @Test
    void aRenamedFolderWithOtherPermissionsIsTheOriginal() throws IOException {
        Path renamed = Files.move(folder, root.resolve("renamed"));
        renamed.resolve("kv/marker.1").toFile().setReadable(true, /* ownerOnly= */ false);

        assertThat(isOriginal(renamed)).isTrue();
    }

    @Test
    void aCopyIsNoticed() throws IOException {
        FileSystemUtils.copyRecursively(folder, root.resolve("copy"));

        assertThat(isOriginal(root.resolve("copy"))).isFalse();
        assertThat(isOriginal(folder)).isTrue();
    }

    @Test
    void aCopyThatIsWrittenBackOverTheFolderIsNoticed() throws IOException {
        FileSystemUtils.copyRecursively(folder, root.resolve("copy"));
        start();
        FileSystemUtils.copyRecursively(root.resolve("copy"), folder);

        assertThat(isOriginal(folder)).isFalse();
        start();
        assertThat(FileDisk.namesIn(folder.resolve("kv"))).containsExactly("marker.3", "origin");
    }

    @Test
    void aLargeDamagedFileIsNamedWithoutBeingRead() throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(folder.resolve(ClusterIdFile.NAME).toFile(), "rw")) {
            file.setLength(64 << 20);
        }
        ChecksummedFile damaged = ClusterIdFile.file(new ReadOnlyFileDisk(folder));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThatThrownBy(damaged::read).hasMessageStartingWith(ClusterIdFile.NAME);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(32 << 20);
    }
}
