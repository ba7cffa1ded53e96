package dev.minidynamo.store.extensions.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

class ConditionalWriteTest {

    @ParameterizedTest
    @CsvSource({
        "2, 2, 2, STRICT, false, null",
        "2, 2, 3, STRICT, false, null",
        "3, 1, 1, STRICT, false, null",
        "2, 2, 2, SLOPPY, false, SLOPPY_MODE",
        "2, 2, 2, STRICT, true, KEEPS_SIBLINGS",
        "1, 2, 3, STRICT, false, QUORUMS_DO_NOT_OVERLAP",
        "3, 2, 1, STRICT, false, W_TOO_LOW"
    })
    void onlyAStrictWriteCanHaveACondition(
            int r, int w, int requestedW, QuorumMode mode, boolean cart, String reason) {
        List<ClusterConfig.Member> members =
                Stream.of(1, 2, 3)
                        .map(i ->
                                new ClusterConfig.Member(
                                        new NodeId("n" + i), "127.0.0.1:" + i, "", null))
                        .toList();
        ClusterConfig cluster = new ClusterConfig("test", members, 8, 3, r, w, List.of());

        var refusal =
                ConditionalWrite.whyNotStrict(
                        OperationOptions.of(requestedW, mode, 1_000), cluster, cart);

        assertThat(String.valueOf(refusal)).contains(reason);
    }
}
