package dev.minidynamo.cli.launch;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.OperatingSystem;
import dev.minidynamo.process.jvm.WindowsArguments;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Restores characters that the locale does not support. For example, the locale {@code C} supports
 * only ASCII; it is usual under cron, under systemd and in many containers.
 *
 * <p>In such a locale, Java replaces each byte of these characters with a question mark, in
 * arguments and in output. Different keys could then become the same key. For Windows, see {@link
 * WindowsArguments}.
 */
public final class ArgumentCharsetDecoder {

    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    private ArgumentCharsetDecoder() {}

    /** Returns the arguments as they were typed. */
    public static String[] typed(String... arguments) {
        Charset locale =
                Charset.forName(System.getProperty("sun.jnu.encoding"), StandardCharsets.UTF_8);
        if (OperatingSystem.CURRENT == OperatingSystem.WINDOWS && arguments.length > 0) {
            return WindowsArguments.typed(WindowsArguments.commandLine(), locale, arguments);
        }
        return typed(commandLine(), locale, arguments);
    }

    /**
     * Returns the arguments as they were typed. {@code commandLine} is the command line of the
     * process, with one character for each byte; it ends with the arguments.
     */
    static String[] typed(List<String> commandLine, Charset locale, String... arguments) {
        String[] typed = arguments.clone();
        int before = commandLine.size() - arguments.length;
        for (int i = 0; i < typed.length; i++) {
            boolean unclear = !locale.equals(StandardCharsets.UTF_8) && arguments[i].contains("?");
            if (unclear || arguments[i].indexOf(REPLACEMENT_CHARACTER) >= 0) {
                String raw = before < 0 ? "" : commandLine.get(before + i);
                typed[i] = typed(arguments[i], raw.getBytes(StandardCharsets.ISO_8859_1), locale);
            }
        }
        return typed;
    }

    private static String typed(String argument, byte[] raw, Charset locale) {
        if (!marked(new String(raw, locale)).equals(marked(argument))) {
            if (!argument.contains("??") && argument.indexOf(REPLACEMENT_CHARACTER) < 0) {
                return argument; // the user typed a question mark
            }
        } else {
            for (Charset charset : List.of(locale, StandardCharsets.UTF_8)) {
                try {
                    return charset.newDecoder().decode(ByteBuffer.wrap(raw)).toString();
                } catch (CharacterCodingException e) {
                    // try the next encoding
                }
            }
        }
        String advice =
                locale.equals(StandardCharsets.UTF_8)
                        ? "set the terminal or the script to this encoding"
                        : "use a UTF-8 locale, such as LC_ALL=C.UTF-8";
        throw new CommandException(
                "the argument \"%s\" is not valid in the locale's encoding, %s; %s."
                        .formatted(marked(argument), locale, advice));
    }

    private static String marked(String text) {
        return text.replace(REPLACEMENT_CHARACTER, '?');
    }

    /** Returns the command line of this process; empty if it is unknown. */
    private static List<String> commandLine() {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc/self/cmdline"));
            String[] parts = new String(line, StandardCharsets.ISO_8859_1).split("\0", -1);
            return List.of(parts).subList(0, parts.length - 1);
        } catch (IOException e) {
            return List.of(); // only Linux has this file
        }
    }

    /** Returns a writer in the locale's encoding, or in UTF-8 if the locale's encoding is ASCII. */
    public static PrintWriter writer(PrintStream stream) {
        Charset charset = stream.charset();
        boolean plain = charset.equals(StandardCharsets.US_ASCII);
        return new PrintWriter(
                new OutputStreamWriter(stream, plain ? StandardCharsets.UTF_8 : charset), true);
    }
}
