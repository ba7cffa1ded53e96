package dev.minidynamo.dashboard.keys.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The limits of what the page Keys keeps and runs. */
class UploadsAndJobsTest {

    private final Uploads uploads = new Uploads(10);
    private final KeyJobs jobs = new KeyJobs();

    private String add(String text) {
        return uploads.add("a.csv", Body.of("text/csv", text)).id();
    }

    @Test
    void aJobWhoseWritesMayStillWinIsNoSuccess() {
        KeyJob.Result deleted = new KeyJob.Result(true, "Deleted 2 keys.");

        assertThat(deleted.withWarning("")).isEqualTo(deleted);
        assertThat(deleted.withWarning("n1 did not answer a write."))
                .isEqualTo(new KeyJob.Result(false, "Deleted 2 keys. n1 did not answer a write."));
    }

    @Test
    void aFileIsPutTogetherFromItsPartsUpToItsLimit() throws IOException {
        String id = add("01234");
        uploads.append(id, 5, "56789".getBytes(StandardCharsets.UTF_8));

        assertThat(uploads.get(id).body().bytes()).asString().isEqualTo("0123456789");
        assertThatThrownBy(() -> uploads.append(id, 10, new byte[1]))
                .hasMessageContaining("larger than 10 B");
        assertThatThrownBy(() -> uploads.get(id)).hasMessageContaining("Choose it again");
        assertThatThrownBy(() -> uploads.append(add("0"), 2, new byte[1]))
                .hasMessageContaining("missing");
    }

    @ParameterizedTest
    @CsvSource({"0123456789, 2", "0, 16"})
    void theFileThatHasWaitedLongestMakesRoom(String text, int fitting) {
        List<String> ids = Stream.generate(() -> add(text)).limit(fitting + 1).toList();

        assertThatThrownBy(() -> uploads.get(ids.getFirst())).isInstanceOf(KeysException.class);
        assertThat(ids.subList(1, ids.size()))
                .allMatch(id -> uploads.get(id).size() == text.length());
    }

    @Test
    void aFileIsKeptForAnHour() {
        String id = add("0");

        uploads.dropOld(System.nanoTime() + Duration.ofMinutes(59).toNanos());
        assertThat(uploads.get(id).size()).isOne();
        uploads.dropOld(System.nanoTime() + Duration.ofMinutes(61).toNanos());
        assertThatThrownBy(() -> uploads.get(id)).isInstanceOf(KeysException.class);
    }

    private KeyJob start(String id, CompletableFuture<KeyJob.Result> end) {
        return jobs.start(id, id, KeysAddress.ALL_KEYS, _ -> end::join);
    }

    @Test
    void twoJobsRunAtATimeAndAFormThatIsSentTwiceStartsOne() {
        CompletableFuture<KeyJob.Result> end = new CompletableFuture<>();
        KeyJob first = start("a", end);

        assertThat(start("a", end)).isSameAs(first);
        start("b", end);
        assertThatThrownBy(() -> start("c", end)).hasMessageContaining("2 imports or deletions");

        end.complete(new KeyJob.Result(true, "Done."));
        for (int i = 0; i < KeyJobs.MAX_KEPT; i++) {
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> jobs.running().isEmpty());
            start("later" + i, end);
        }
        assertThat(first.result().text()).isEqualTo("Done.");
        assertThat(jobs.find("a")).isNull();
        assertThat(jobs.find("later0")).isNotNull();
    }

    @Test
    void aResultIsShownUntilItIsDismissedAndOutlastsThoseThatAre() {
        CompletableFuture<KeyJob.Result> end = new CompletableFuture<>();
        KeyJob unread = start("unread", end);
        unread.dismiss();
        end.complete(new KeyJob.Result(false, "Failed."));

        for (int i = 0; i < 2 * KeyJobs.MAX_KEPT; i++) {
            KeyJob job = start("read" + i, end);
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> jobs.running().isEmpty());
            job.dismiss();
        }

        assertThat(jobs.shown()).containsExactly(unread);
    }
}
