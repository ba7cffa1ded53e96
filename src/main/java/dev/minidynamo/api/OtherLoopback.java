package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * The name {@code localhost} stands for both 127.0.0.1 and ::1, and a server may listen on either.
 * Java connects only to the address that it resolves first, so callers have to try the other one.
 */
public final class OtherLoopback {

    private OtherLoopback() {}

    /**
     * If {@code host} is {@code localhost}, returns the loopback address that Java does not try, in
     * the form that a URL needs. Returns null for any other host.
     */
    public static @Nullable String of(@Nullable String host) {
        if (!"localhost".equalsIgnoreCase(host)) {
            return null;
        }
        try {
            return InetAddress.getByName(host) instanceof Inet6Address ? "127.0.0.1" : "[::1]";
        } catch (UnknownHostException e) {
            return "127.0.0.1";
        }
    }
}
