package dev.minidynamo.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.IncarnationReport;
import dev.minidynamo.store.protocol.MalformedMessageException;
import dev.minidynamo.store.protocol.RecordCountWatermark;

import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class BatchHttpHeadersTest {

    private static final BatchHeader DECODED =
            new BatchHeader(new NodeId("n1"), 1, 2, 3, RecordCountWatermark.NONE);

    @ParameterizedTest
    @EnumSource
    void allFieldsTravel(ClusterClaim.Status status) throws MalformedMessageException {
        BatchHeader current =
                DECODED.with(
                        Horizon.LOST,
                        new ClusterClaim(new ClusterId(-2), status, new ClusterId(-3)),
                        new IncarnationReport(-4, List.of(5, -6)),
                        DeadEntryCost.HIGH,
                        true);
        HttpFields.Mutable fields = HttpFields.build();
        BatchHttpHeaders.write(current, fields::add);
        assertThat(BatchHttpHeaders.read(DECODED, fields)).isEqualTo(current);
    }

    @Test
    void aNodeWithoutAnIdHasToSaySo() throws MalformedMessageException {
        BatchHeader none =
                BatchHttpHeaders.read(DECODED, withHorizon().add("Dynamo-Cluster-Id", "none"));

        assertThat(none.claim()).isNull();
        assertThatThrownBy(() -> BatchHttpHeaders.read(DECODED, withHorizon()))
                .hasMessage("Dynamo-Cluster-Id is missing");
    }

    @Test
    void aNodeOfTheLastReleaseNamesNoIncarnations() throws MalformedMessageException {
        HttpFields fields = withHorizon().add("Dynamo-Cluster-Id", "1");

        assertThat(BatchHttpHeaders.read(DECODED, fields).incarnations())
                .isEqualTo(IncarnationReport.NONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Dynamo-Incarnation",
                "Dynamo-Replaced-Incarnations",
                "Dynamo-Cluster-Id-Drawn-From"
            })
    void anUnreadableNumberIsRefused(String name) {
        HttpFields fields = withHorizon().add("Dynamo-Cluster-Id", "1").add(name, "1,x");

        assertThatThrownBy(() -> BatchHttpHeaders.read(DECODED, fields))
                .isInstanceOf(MalformedMessageException.class);
    }

    private static HttpFields.Mutable withHorizon() {
        return HttpFields.build().add("Dynamo-Horizon", "0/0");
    }

    @Test
    void anUnreadableClusterIdIsNotTakenForAMissingOne() {
        HttpFields fields = withHorizon().add("Dynamo-Cluster-Id", "demo");

        assertThatThrownBy(() -> BatchHttpHeaders.read(DECODED, fields))
                .isInstanceOf(MalformedMessageException.class);
    }
}
