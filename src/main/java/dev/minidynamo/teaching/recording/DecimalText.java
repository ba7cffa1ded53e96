package dev.minidynamo.teaching.recording;

/**
 * Writes a number with a decimal point. {@link Double#toString} would add 10 KB of tables to the
 * program for browsers.
 */
public final class DecimalText {

    private static final long BILLION = 1_000_000_000;

    private DecimalText() {}

    /** Returns a finite number with one to nine decimal places, such as "1.0" or "0.25". */
    public static String of(double number) {
        double size = Math.abs(number);
        long billionths = Math.round((size - (long) size) * BILLION);
        long whole = (long) size + billionths / BILLION;
        String places = Long.toString(BILLION + billionths % BILLION).substring(1);
        int end = places.length();
        while (end > 1 && places.charAt(end - 1) == '0') {
            end--;
        }
        return (number < 0 ? "-" : "") + whole + "." + places.substring(0, end);
    }
}
