package dev.minidynamo.api;

import java.util.List;

/** The place of a key on the ring. The token is in hexadecimal. */
public record KeyPlacement(
        String key,
        String keyEncoded,
        String token,
        int partition,
        List<String> primaries,
        List<String> fallbacks) {

    @SuppressWarnings("NullAway") // Jackson passes null for a missing list
    public KeyPlacement {
        primaries = primaries == null ? List.of() : primaries;
    }
}
