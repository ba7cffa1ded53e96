package dev.minidynamo.store.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.storage.wal.ReserveState.Event;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReserveStateTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # state,  short, started,  full,     urgent,   room,     no room
                    HAS_ROOM, false, CREATING, FULL,     RELEASED, HAS_ROOM, FULL
                    CREATING, false, CREATING, FULL,     RELEASED, HAS_ROOM, FULL
                    FULL,     true,  FULL,     FULL,     RELEASED, HAS_ROOM, FULL
                    RELEASED, true,  RELEASED, RELEASED, RELEASED, HAS_ROOM, RELEASED
                    """)
    void eachEventLeadsToTheNextState(
            ReserveState state,
            boolean isShort,
            ReserveState started,
            ReserveState full,
            ReserveState urgent,
            ReserveState room,
            ReserveState noRoom) {
        assertThat(state.isShort()).isEqualTo(isShort);
        assertThat(state.after(Event.STARTED)).isEqualTo(started);
        assertThat(state.after(Event.DISK_FULL)).isEqualTo(full);
        assertThat(state.after(Event.URGENT_WRITE_REFUSED)).isEqualTo(urgent);
        assertThat(state.after(Event.FOUND_ROOM)).isEqualTo(room);
        assertThat(state.after(Event.FOUND_NO_ROOM)).isEqualTo(noRoom);
    }
}
