package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TrainingRoomTest {

    private static final long GIB = 1L << 30;

    private static final String MEMINFO =
            """
            MemTotal:        8388608 kB
            MemFree:          102400 kB
            MemAvailable:    4194304 kB
            """;

    @Test
    void aTrainingNeedsAGibibyteOfDiskSpaceAndOfMemory() {
        assertThatCode(new TrainingRoom(GIB, GIB)::require).doesNotThrowAnyException();
        assertThatThrownBy(new TrainingRoom(GIB - 1, GIB)::require).hasMessageEndingWith("space");
        assertThatThrownBy(new TrainingRoom(GIB, GIB - 1)::require).hasMessageEndingWith("memory");
    }

    @Test
    void theCacheOfFilesCountsAsFreeMemory() {
        assertThat(TrainingRoom.availableOnLinux(MEMINFO, 8 * GIB, 100 << 20)).isEqualTo(4 * GIB);
    }

    @Test
    void theLimitOfAContainerCounts() {
        assertThat(TrainingRoom.availableOnLinux(MEMINFO, GIB, 100 << 20)).isEqualTo(100 << 20);
    }
}
