package dev.minidynamo.process.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FreeDiskAndMemoryTest {

    private static final long GIB = 1L << 30;

    private static final String MEMINFO =
            """
            MemTotal:        8388608 kB
            MemFree:          102400 kB
            MemAvailable:    4194304 kB
            """;

    @Test
    void aTrainingNeedsAGibibyteOfDiskSpaceAndOfMemory() {
        assertThatCode(new FreeDiskAndMemory(GIB, GIB)::requireEnoughForTraining)
                .doesNotThrowAnyException();
        assertThatThrownBy(new FreeDiskAndMemory(GIB - 1, GIB)::requireEnoughForTraining)
                .hasMessageEndingWith("space");
        assertThatThrownBy(new FreeDiskAndMemory(GIB, GIB - 1)::requireEnoughForTraining)
                .hasMessageEndingWith("memory");
    }

    @Test
    void theCacheOfFilesCountsAsFreeMemory() {
        assertThat(FreeDiskAndMemory.availableOnLinux(MEMINFO, 8 * GIB, 100 << 20))
                .isEqualTo(4 * GIB);
    }

    @Test
    void theLimitOfAContainerCounts() {
        assertThat(FreeDiskAndMemory.availableOnLinux(MEMINFO, GIB, 100 << 20))
                .isEqualTo(100 << 20);
    }
}
