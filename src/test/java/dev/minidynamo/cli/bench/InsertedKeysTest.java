package dev.minidynamo.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

class InsertedKeysTest {

    @Test
    void aKeyIsOfferedOnlyAfterItsOwnInsertIsAcknowledged() {
        InsertedKeys keys = new InsertedKeys(10);
        long slow = keys.reserve();
        long fast = keys.reserve();
        assertThat(keys.recent(0)).isEqualTo(9);

        keys.acknowledge(fast);
        assertThat(LongStream.range(0, 3).map(keys::recent)).containsExactly(11L, 9L, 9L);

        keys.acknowledge(slow);
        assertThat(LongStream.range(0, 3).map(keys::recent)).containsExactly(11L, 10L, 9L);
    }
}
