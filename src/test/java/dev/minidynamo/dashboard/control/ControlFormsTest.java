package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.client.QuorumChoice;

import org.junit.jupiter.api.Test;

class ControlFormsTest {

    @Test
    void theTrafficGetsTheChosenQuorumAndAnEmptyFieldChoosesTheDefault() {
        assertThat(ControlForms.quorum(new ControlRequests.Quorum(1, 3, "strict"), 3))
                .isEqualTo(new QuorumChoice(1, 3, "strict"));
        assertThat(ControlForms.quorum(new ControlRequests.Quorum(null, null, ""), 3))
                .isEqualTo(QuorumChoice.DEFAULT);
    }
}
