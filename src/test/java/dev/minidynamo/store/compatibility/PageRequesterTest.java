package dev.minidynamo.store.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;

class PageRequesterTest {

    @Test
    void anOlderReleaseIsAskedForTheKeysAfterTheLastOneBeforeTheStart() {
        assertThat(PageRequester.lastKeyBefore(new byte[0])).isNull();
        assertThat(PageRequester.lastKeyBefore(new byte[] {0})).isNull();
        assertThat(PageRequester.lastKeyBefore(new byte[] {'a', 0})).hasToString("a");
        assertThat(PageRequester.lastKeyBefore(new byte[] {'b'}))
                .hasToString("a" + "\\xff".repeat(Key.MAX_BYTES - 1));
    }
}
