package dev.minidynamo.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.LogStatus;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The figures of {@code /debug}. */
class DebugResponseBuilderTest {

    @Test
    void theSnapshotTickReportsTheConfiguredInterval() {
        StoreOptions options = StoreOptions.defaults("test", new NodeId("n1"));
        assertThat(DebugResponseBuilder.snapshotTick(options))
                .isEqualTo("every 67108864 bytes of log");
        assertThat(DebugResponseBuilder.snapshotTick(options.withSnapshotEvery(90_000)))
                .isEqualTo("every 67108864 bytes of log and every 90000 ms");
    }

    @Test
    void theHintsSayWhetherTheyAreSwitchedOff() {
        assertThat(DebugResponseBuilder.hints(new HintStatus(0, 0, 0, false, List.of(), 0, true)))
                .containsEntry("enabled", false);
        assertThat(DebugResponseBuilder.hints(new HintStatus(0, 0, 0, true, List.of(), 0, false)))
                .containsEntry("enabled", true);
    }

    @Test
    void theLogsFiguresKeepTheNamesByWhichTheyWereFirstSent() {
        LogStatus log = new LogStatus(1, 2, 3, 4, 5, 6, 7, 0, 0, false, false);
        assertThat(JsonMapping.MAPPER.writeValueAsString(log))
                .contains("\"forces\":5", "\"forceP50Nanos\":6", "\"forceP99Nanos\":7")
                .doesNotContain("sync");
    }
}
