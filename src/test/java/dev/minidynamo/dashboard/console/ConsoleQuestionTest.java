package dev.minidynamo.dashboard.console;

import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.copies.SampleCopies;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class ConsoleQuestionTest {

    private final ClusterSnapshot cluster =
            new SampleCopies()
                    .copy("stored", "soup", 9_000, "n3")
                    .hint("hinted", "fish", 9_000, "n1", "n2")
                    .copy("deleted", "soup", 9_000, "n1")
                    .copy("deleted", null, 5_000, "n2", "n3")
                    .in(healthy(3));

    @ParameterizedTest
    @CsvSource({"stored, true", "hinted, true", "deleted, false", "new, false"})
    void aPutIsAskedAboutOnlyIfItMayReplaceAValue(String key, boolean asks) {
        ConsoleFields put =
                ConsoleForms.fields(Map.of("operation", "put", "key", key, "filledKey", key));

        assertThat(ConsoleQuestion.about(put, cluster) != null).isEqualTo(asks);
    }
}
