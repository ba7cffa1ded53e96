package dev.minidynamo.store.model;

/**
 * Formats numbers with leading zeros. It does not use the JDK's formatter, because browsers would
 * have to load its code, which is large.
 */
public final class NumberPadding {

    private NumberPadding() {}

    /** Formats a number in decimal, with at least {@code digits} digits. */
    public static String decimal(long value, int digits) {
        return padded(Long.toString(value), digits);
    }

    /** Formats an unsigned number in hexadecimal, with at least {@code digits} digits. */
    public static String hex(long bits, int digits) {
        return padded(Long.toHexString(bits), digits);
    }

    private static String padded(String number, int digits) {
        return "0".repeat(Math.max(0, digits - number.length())) + number;
    }
}
