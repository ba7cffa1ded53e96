package dev.minidynamo.dashboard.keys.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.client.bulk.KeyDeletion;
import dev.minidynamo.dashboard.keys.KeyLocks;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.KeysService;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Supplier;

class FolderDeletionTest {

    @Test
    void aFolderIsNotDeletedWithoutItsTurn() {
        KeyLocks busy =
                new KeyLocks() {
                    @Override
                    public <T> T withFolder(EncodedKey prefix, Supplier<T> deletion) {
                        throw new KeysException("No turn for " + prefix.visible() + ".");
                    }
                };

        KeyJob job =
                new FolderDeletion(mock(KeysService.class), new KeyJobs(), busy)
                        .start(
                                "1",
                                KeysAddress.parse("prefix=shop/"),
                                new KeyDeletion.Count(1, 1),
                                List.of());

        await().until(() -> job.result() != null);
        assertThat(job.result()).isEqualTo(new KeyJob.Result(false, "No turn for shop/."));
    }
}
