package dev.minidynamo.cli.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

import picocli.CommandLine.Option;

/** The flag {@code --encoded}, and the keys that a typed text can mean. */
final class KeySpelling {

    @Option(
            names = "--encoded",
            description = "The key is percent-encoded, as in a%%09b for a key with a tab.")
    private boolean encoded;

    /** Returns the key with these bytes. Fails with a sentence if they are no valid key. */
    static Key keyOf(byte[] bytes) {
        try {
            return Key.of(bytes);
        } catch (IllegalArgumentException invalid) {
            throw new CommandException(invalid.getMessage() + ".");
        }
    }

    /** Returns the key that {@code list} prints as this text, if that is another key; else null. */
    byte @Nullable [] unprintable(String text) {
        return encoded ? null : TerminalText.unprintableKey(text);
    }

    byte[] literal(String text) {
        if (!encoded) {
            return text.getBytes(UTF_8);
        }
        try {
            // In ISO 8859-1, each character is one byte.
            return UriUtils.decode(new String(text.getBytes(UTF_8), ISO_8859_1), ISO_8859_1)
                    .getBytes(ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    "with --encoded, each % must be followed by two hexadecimal digits; write a"
                            + " percent sign as %25.");
        }
    }
}
