package dev.minidynamo.api;

import java.util.Locale;

/** Sizes as pages and commands show them. */
public final class ByteSize {

    private ByteSize() {}

    /** Formats a number of bytes: 812 B, 1.4 KiB, 3.0 MiB. */
    public static String format(long bytes) {
        if (bytes < 1024) {
            return bytes + " B";
        }
        double size = bytes / 1024.0;
        if (size < 1024) {
            return String.format(Locale.ROOT, "%.1f KiB", size);
        }
        return size < 1024 * 1024
                ? String.format(Locale.ROOT, "%.1f MiB", size / 1024)
                : String.format(Locale.ROOT, "%.1f GiB", size / 1024 / 1024);
    }
}
