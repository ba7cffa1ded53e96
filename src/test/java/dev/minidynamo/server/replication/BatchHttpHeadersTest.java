package dev.minidynamo.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.ConditionSupport;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.RecordCountWatermark;

import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;

class BatchHttpHeadersTest {

    private static final BatchHeader DECODED =
            new BatchHeader(new NodeId("n1"), 1, 2, 3, RecordCountWatermark.NONE);

    @Test
    void aPeerSupportsOnlyWhatItsHeadersAnnounce() {
        BatchHeader current =
                DECODED.with(Horizon.LOST, DeadEntryCost.HIGH, true, ConditionSupport.SENDER, true);
        HttpFields.Mutable fields = HttpFields.build();
        BatchHttpHeaders.write(current, fields::add);
        assertThat(BatchHttpHeaders.read(DECODED, fields)).isEqualTo(current);

        BatchHeader beforeTurns = BatchHttpHeaders.read(DECODED, fields.remove("Dynamo-Turns"));
        assertThat(beforeTurns.knowsTurns()).isFalse();
        assertThat(beforeTurns.conditionSupport()).isEqualTo(ConditionSupport.SENDER);

        BatchHeader beforeConditions =
                BatchHttpHeaders.read(DECODED, fields.remove("Dynamo-Conditions"));
        assertThat(beforeConditions.conditionSupport()).isEqualTo(ConditionSupport.NONE);
    }
}
