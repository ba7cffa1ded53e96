package dev.minidynamo.store.tombstones;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

/** Promise P7. */
class TombstonePurgeRuleTest {

    @ParameterizedTest
    @CsvSource({
        "AGREES, AGREES, true",
        "AGREES, OBJECTS, false",
        "AGREES, SILENT, false",
        "SILENT, SILENT, false"
    })
    void aTombstoneIsForgottenOnceEveryNodeAgrees(
            TombstoneReply first, TombstoneReply second, boolean safe) {
        var answers = Map.of(new NodeId("n1"), first, new NodeId("n2"), second);
        assertThat(TombstonePurgeRule.isSafe(answers)).isEqualTo(safe);
    }
}
