package dev.minidynamo.store.membership.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.membership.catchup.PartitionState.Event;
import dev.minidynamo.store.membership.catchup.PartitionState.Phase;
import dev.minidynamo.store.ring.PartitionSets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;

class PartitionStateTest {

    /** All transitions except GIVEN_UP. The last column says what becomes of {@code isNew}. */
    private static final String TRANSITIONS =
            """
            NOT_OWNED            GAINED                TO_COPY              set
            READY                DATA_LOST             TO_COMPARE           kept
            READY                COPY_NEEDED           TO_COPY              kept
            TO_COPY              COPIED                READY                cleared
            TO_COPY              COPY_NOT_NEEDED       READY                kept
            TO_COPY              DATA_LOST             TO_COMPARE_AND_COPY  kept
            TO_COMPARE           COMPARED_WITH_ENOUGH  READY                cleared
            TO_COMPARE           COMPARED_WITH_FEW     READY                cleared
            TO_COMPARE           COPY_NEEDED           TO_COMPARE_AND_COPY  kept
            TO_COMPARE_AND_COPY  COMPARED_WITH_ENOUGH  READY                cleared
            TO_COMPARE_AND_COPY  COMPARED_WITH_FEW     TO_COPY              kept
            TO_COMPARE_AND_COPY  COPIED                TO_COMPARE           kept
            TO_COMPARE_AND_COPY  COPY_NOT_NEEDED       TO_COMPARE           kept
            """;

    @ParameterizedTest
    @EnumSource(Event.class)
    void anEventCausesTheListedTransitionsAndNoOthers(Event event) {
        for (Phase phase : Phase.values()) {
            for (boolean isNew : List.of(false, true)) {
                PartitionState state = new PartitionState(phase, isNew);

                assertThat(state.after(event)).as("%s", state).isEqualTo(expected(state, event));
            }
        }
    }

    private static PartitionState expected(PartitionState state, Event event) {
        if (event == Event.GIVEN_UP) {
            return PartitionState.NOT_OWNED;
        }
        for (String line : TRANSITIONS.lines().toList()) {
            String[] row = line.split(" +");
            if (Phase.valueOf(row[0]) == state.phase() && Event.valueOf(row[1]) == event) {
                boolean isNew = row[3].equals("kept") ? state.isNew() : row[3].equals("set");
                return new PartitionState(Phase.valueOf(row[2]), isNew);
            }
        }
        return state;
    }

    @Test
    void theTableAppliesAnEventToEachGivenPartitionInItsOwnState() {
        PartitionStateTable table = new PartitionStateTable(PartitionSets.range(0, 4));
        table.apply(Event.GAINED, PartitionSets.range(4, 6));

        table.apply(Event.DATA_LOST, PartitionSets.range(3, 5));

        assertThat(table.stateOf(2)).isEqualTo(PartitionState.READY);
        assertThat(table.stateOf(3)).isEqualTo(new PartitionState(Phase.TO_COMPARE, false));
        assertThat(table.stateOf(4)).isEqualTo(new PartitionState(Phase.TO_COMPARE_AND_COPY, true));
        assertThat(table.stateOf(5)).isEqualTo(new PartitionState(Phase.TO_COPY, true));
        assertThat(table.stateOf(6)).isEqualTo(PartitionState.NOT_OWNED);
        assertThat(table.where(PartitionState::isPending)).isEqualTo(PartitionSets.range(3, 6));
    }
}
