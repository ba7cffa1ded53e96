package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;

class KeyPathHandlerMappingTest {

    @Test
    void aRouteThatTheKeysWouldHideEndsTheStart() {
        RequestMappingInfo route = RequestMappingInfo.paths("/kv/_stats").build();

        assertThatIllegalStateException()
                .isThrownBy(() ->
                        new KeyPathHandlerMapping()
                                .registerMapping(route, this, Object.class.getMethod("toString")))
                .withMessageContaining("every path below /kv/ names a key");
    }
}
