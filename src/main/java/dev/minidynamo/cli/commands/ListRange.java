package dev.minidynamo.cli.commands;

import static dev.minidynamo.cli.commands.AbstractKeyCommand.utf8;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * The prefix and the bounds of {@code list} as bytes. An empty bound is no bound.
 *
 * <p>Users can write the prefix and the bounds in the form in which {@code list} prints keys, for
 * example with {@code \x09} for a tab. A key can also contain these four characters literally. As
 * with {@code get}, the literal meaning applies if a stored key matches it.
 */
record ListRange(byte[] prefix, byte[] start, byte[] end) {

    /**
     * Reads the options. Refuses bounds that a node accepts, but that give no keys or have no
     * effect.
     *
     * @param firstKey returns the first stored key with a prefix; called only for ambiguous texts
     */
    static ListRange of(
            String prefixText,
            @Nullable String start,
            @Nullable String end,
            Function<byte[], Optional<byte[]>> firstKey) {
        Function<byte[], Optional<byte[]>> first =
                text -> text.length > Key.MAX_BYTES ? Optional.empty() : firstKey.apply(text);
        byte[] unprintable = TerminalText.unprintableKey(prefixText);
        byte[] prefix =
                unprintable == null || first.apply(utf8(prefixText)).isPresent()
                        ? utf8(prefixText)
                        : unprintable;
        ListRange range =
                new ListRange(
                        prefix,
                        bound("--start", start, prefix, first),
                        bound("--end", end, prefix, first));
        if (range.end.length > 0 && Arrays.compareUnsigned(range.start, range.end) > 0) {
            throw new CommandException(
                    "--start comes after --end, so no key lies between them. Swap them: --start is"
                            + " the lower bound, also with --reverse.");
        }
        return range;
    }

    /** Whether both bounds are the same key, so that no key lies in the range. */
    boolean hasEqualBounds() {
        return end.length > 0 && Arrays.equals(start, end);
    }

    private static byte[] bound(
            String option,
            @Nullable String text,
            byte[] prefix,
            Function<byte[], Optional<byte[]>> firstKey) {
        if (text == null || text.isEmpty()) {
            return new byte[0];
        }
        byte[] literal = utf8(text);
        byte[] unprintable = TerminalText.unprintableKey(text);
        if (unprintable != null
                && startsWith(unprintable, prefix)
                && !(startsWith(literal, prefix) && isStored(literal, firstKey))) {
            return unprintable;
        }
        if (!startsWith(literal, prefix)) {
            throw outsideOfPrefix(option, unprintable == null ? literal : unprintable, prefix);
        }
        return literal;
    }

    private static boolean isStored(byte[] key, Function<byte[], Optional<byte[]>> firstKey) {
        return firstKey.apply(key).filter(first -> Arrays.equals(first, key)).isPresent();
    }

    private static CommandException outsideOfPrefix(String option, byte[] bound, byte[] prefix) {
        String rule = option + " is a whole key, so it must begin with the prefix";
        // A bound such as "log" or "log0" for the prefix "log/" was meant as a whole key, so the
        // message does not suggest putting the prefix in front of it.
        boolean meantAsWholeKey = Arrays.mismatch(bound, prefix) >= Math.max(1, prefix.length - 1);
        if (meantAsWholeKey || prefix.length + bound.length > Key.MAX_BYTES) {
            return new CommandException(
                    rule + ". The prefix already limits the list, so you can omit " + option + ".");
        }
        byte[] whole =
                ByteBuffer.allocate(prefix.length + bound.length).put(prefix).put(bound).array();
        return new CommandException(rule + ", as in \"" + TerminalText.ofKey(whole) + "\".");
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
