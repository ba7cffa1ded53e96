package dev.minidynamo.store.membership.catchup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.membership.catchup.NodeState.Event;
import dev.minidynamo.store.membership.catchup.PartitionState.Phase;
import dev.minidynamo.store.replica.ReadEligibility;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeStateTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # blank, synchronised, damaged, away too long, state
                    false,   true,         false,   false,         UNCHECKED
                    false,   true,         false,   true,          AWAY
                    false,   false,        false,   false,         AWAY
                    false,   true,         true,    false,         DAMAGED
                    false,   false,        true,    true,          DAMAGED
                    true,    false,        false,   false,         BLANK
                    true,    false,        true,    true,          BLANK
                    true,    true,         false,   false,         UNCHECKED
                    """)
    void theFolderDecidesTheFirstState(
            boolean blank, boolean synchronised, boolean damaged, boolean away, NodeState state) {
        assertThat(NodeState.atStart(new NodeState.Folder(blank, synchronised, damaged, away)))
                .isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # state,   is old,    is current, silent,    missed removal, compared all
                    UNCHECKED, AWAY,      CAUGHT_UP,  CUT_OFF,   AWAY,           UNCHECKED
                    CUT_OFF,   AWAY,      CAUGHT_UP,  CUT_OFF,   AWAY,           CUT_OFF
                    BLANK,     BLANK,     BLANK,      BLANK,     BLANK,          CAUGHT_UP
                    DAMAGED,   DAMAGED,   DAMAGED,    DAMAGED,   DAMAGED,        CAUGHT_UP
                    AWAY,      AWAY,      AWAY,       AWAY,      AWAY,           CAUGHT_UP
                    CAUGHT_UP, CAUGHT_UP, CAUGHT_UP,  CAUGHT_UP, AWAY,           CAUGHT_UP
                    """)
    void eachEventLeadsToTheNextState(
            NodeState state,
            NodeState old,
            NodeState current,
            NodeState silent,
            NodeState missedRemoval,
            NodeState comparedAll) {
        assertThat(state.after(Event.FOLDER_IS_OLD)).isEqualTo(old);
        assertThat(state.after(Event.FOLDER_IS_CURRENT)).isEqualTo(current);
        assertThat(state.after(Event.PEERS_ARE_SILENT)).isEqualTo(silent);
        assertThat(state.after(Event.MISSED_A_REMOVAL)).isEqualTo(missedRemoval);
        assertThat(state.after(Event.COMPARED_ALL)).isEqualTo(comparedAll);
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # node,    partition,           is new, eligibility
                    CAUGHT_UP, READY,               false,  YES
                    CAUGHT_UP, READY,               true,   YES
                    CAUGHT_UP, NOT_OWNED,           false,  YES
                    CAUGHT_UP, TO_COPY,             false,  FEWER_READS
                    CAUGHT_UP, TO_COPY,             true,   NOT_COMPARED
                    CAUGHT_UP, TO_COMPARE,          false,  NOT_COMPARED
                    CAUGHT_UP, TO_COMPARE_AND_COPY, false,  NOT_COMPARED
                    CUT_OFF,   READY,               false,  CUT_OFF
                    CUT_OFF,   TO_COPY,             false,  CUT_OFF
                    CUT_OFF,   TO_COPY,             true,   NOT_COMPARED
                    CUT_OFF,   TO_COMPARE,          false,  NOT_COMPARED
                    UNCHECKED, READY,               false,  UNCHECKED
                    UNCHECKED, TO_COMPARE,          false,  UNCHECKED
                    BLANK,     READY,               false,  BLANK
                    DAMAGED,   READY,               false,  DAMAGED
                    AWAY,      TO_COMPARE,          false,  AWAY
                    """)
    void theStricterOfNodeAndPartitionDecidesAboutARead(
            NodeState node, Phase phase, boolean isNew, ReadEligibility eligibility) {
        assertThat(node.eligibilityIn(new PartitionState(phase, isNew))).isEqualTo(eligibility);
    }
}
