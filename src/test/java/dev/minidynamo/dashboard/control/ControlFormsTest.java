package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.client.QuorumChoice;

import org.junit.jupiter.api.Test;

class ControlFormsTest {

    @Test
    void theTrafficGetsTheChosenQuorumAndAnEmptyFieldChoosesTheDefault() {
        assertThat(new ControlForms.Traffic("true", "1", "3", "strict").quorum(3))
                .isEqualTo(new QuorumChoice(1, 3, "strict"));
        assertThat(new ControlForms.Traffic("true", "", null, "").quorum(3))
                .isEqualTo(QuorumChoice.DEFAULT);
    }
}
