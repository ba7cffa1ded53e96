package dev.minidynamo.web;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/** The credentials in an {@code Authorization} header (RFC 9110, §11.6.2). */
public final class AuthorizationHeader {

    private AuthorizationHeader() {}

    /** Returns the credentials after {@code scheme}, or null if the header has another scheme. */
    public static @Nullable String of(@Nullable String header, String scheme) {
        int length = scheme.length() + 1;
        return header != null && header.regionMatches(true, 0, scheme + " ", 0, length)
                ? header.substring(length).strip()
                : null;
    }

    /** Whether the credentials are one of the secrets; see {@link #match(String, String)}. */
    public static boolean match(List<String> secrets, @Nullable String credentials) {
        return secrets.stream().anyMatch(secret -> match(secret, credentials));
    }

    /**
     * Whether the credentials are the secret, compared in constant time. Spaces at both ends are
     * ignored, because the value of a header cannot begin or end with them.
     */
    public static boolean match(@Nullable String secret, @Nullable String credentials) {
        return secret != null
                && credentials != null
                && MessageDigest.isEqual(
                        secret.strip().getBytes(StandardCharsets.UTF_8),
                        credentials.strip().getBytes(StandardCharsets.UTF_8));
    }
}
