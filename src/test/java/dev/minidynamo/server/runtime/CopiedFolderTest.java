package dev.minidynamo.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.storage.state.ClusterIdFile;
import dev.minidynamo.store.storage.state.FolderIdentity;
import dev.minidynamo.store.storage.state.OriginFile;
import dev.minidynamo.store.storage.wal.ChecksummedFile;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** The marker of a data folder on a real file system. */
class CopiedFolderTest {

    private static final FolderIdentity IDENTITY =
            new FolderIdentity(new ClusterClaim(new ClusterId(-7), ClusterClaim.Status.NEW), true);

    @TempDir Path root;
    private Path folder;

    @BeforeEach
    void startOnce() throws IOException {
        folder = root.resolve("n1");
        start();
    }

    private void start() throws IOException {
        try (FileDisk disk = FileDisk.open(folder)) {
            disk.createDirectories("kv");
            new OriginFile(disk, "kv").write(IDENTITY);
        }
        // The times of files advance in steps, which can be longer than this test.
        Path probe = root.resolve("probe");
        var written = Files.getLastModifiedTime(folder.resolve("kv/origin"));
        await().until(() ->
                Files.getLastModifiedTime(Files.writeString(probe, "x")).compareTo(written) > 0);
    }

    private static boolean isOriginal(Path path) throws IOException {
        OriginFile origin = new OriginFile(new ReadOnlyFileDisk(path), "kv");
        OriginFile.Content recorded = OriginFile.decode(origin.file().read().body());
        assertThat(recorded.identity()).isEqualTo(IDENTITY);
        return origin.hasMarkerOf(recorded);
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
