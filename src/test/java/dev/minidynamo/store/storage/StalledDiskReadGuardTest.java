package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

@DisplayName("P12: a disk that hangs holds up no event loop")
@Execution(ExecutionMode.CONCURRENT)
class StalledDiskReadGuardTest {

    private static final long NOW = Version.timestampOf(1_700_000_000_000L);

    @TempDir Path directory;

    /** Reads a key as a replica does: its value, or that the disk does not answer. */
    private static String read(RealStoreFixture fixture, int key) {
        return fixture.await((Consumer<String> answer) ->
                fixture.store.onceReadable(
                        RealStoreFixture.key(key).token(),
                        () ->
                                answer.accept(
                                        fixture.store.read(RealStoreFixture.key(key)).toString()),
                        () -> answer.accept("given up")));
    }

    private static boolean isReadWithoutWaiting(RealStoreFixture fixture, int key) {
        return fixture.ask(store -> store.readWithoutWaiting(RealStoreFixture.key(key)) != null);
    }

    @Test
    void readsAreGivenUpWhileTheDiskHangsAndGoOnAfterwards() throws IOException {
        StoreOptions options = StoreOptions.defaults("test", RealStoreFixture.NODE);
        try (RealStoreFixture fixture = new RealStoreFixture(directory, options, sentence -> {})) {
            fixture.write(10, 1, i -> RealStoreFixture.cell(i, NOW));
            assertThat(read(fixture, 1)).startsWith("Found");
            assertThat(isReadWithoutWaiting(fixture, 1)).isTrue();
            assertThat(isReadWithoutWaiting(fixture, 99)).isFalse();

            fixture.disk.hang();
            fixture.ask(store -> {
                store.files().clock().persist(NOW, 0, () -> {}); // as a node does twice a second
                return true;
            });
            await().until(() -> fixture.ask(store -> store.readGuard.isDiskSlow()));
            assertThat(isReadWithoutWaiting(fixture, 1)).isFalse();
            assertThat(read(fixture, 1)).isEqualTo("given up");
            assertThat(read(fixture, 2)).isEqualTo("given up");
            assertThat(read(fixture, 99)).startsWith("Missing");

            fixture.disk.goOn();
            await().until(() -> read(fixture, 1).startsWith("Found"));
        }
    }
}
