package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DurationParser;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** {@code put KEY [VALUE|-]}: stores a value. */
@Command(
        name = "put",
        description =
                "Stores a value. Without VALUE, or with \"-\", reads the value from the standard"
                        + " input.")
public final class PutCommand extends AbstractKeyCommand {

    @Option(
            names = "--w",
            paramLabel = "W",
            description =
                    "The number of replicas that must store the value, or one, quorum or all.")
    private @Nullable String w;

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description =
                    "The time until the value expires, such as 30m, or a number of seconds"
                            + " (default: never).")
    private @Nullable String ttl;

    @Option(
            names = "--expires",
            paramLabel = "MILLIS",
            description =
                    "Instead of --ttl, the time at which the value expires, in milliseconds since"
                            + " 1970. get --json prints it as expiresAtMillis.")
    private @Nullable String expires;

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            defaultValue = "application/octet-stream",
            description = "The media type of the value (default: ${DEFAULT-VALUE}).")
    private String contentType = "";

    @Option(
            names = "--context",
            paramLabel = "CONTEXT",
            description =
                    "The context that get printed. The write replaces exactly the values that were"
                            + " read.")
    private @Nullable String context;

    @Option(
            names = "--if-match",
            paramLabel = "TAG",
            description =
                    "Store only if the key's value has this version, which get --json prints; *"
                            + " means any value. Otherwise the exit status is 4.")
    private @Nullable String ifMatch;

    @Option(
            names = "--if-absent",
            description = "Store only if the key has no value. Otherwise the exit status is 4.")
    private boolean ifAbsent;

    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value.")
    private @Nullable String value;

    @Override
    int run() {
        ConditionHeader condition = condition();
        String seconds = ttl == null ? null : secondsOf(ttl);
        KeyLine put = KeyLine.put(keyToWrite(key), body(), contentType).replacing(context);
        return reportWrite(
                send(put, KeyQuery.NONE.w(w).ttl(seconds).expires(expires), condition), "stored");
    }

    /** A node takes whole seconds, so a part of a second is rounded up. */
    private static String secondsOf(String time) {
        if (time.matches("\\d+")) {
            return time;
        }
        try {
            Duration duration = DurationParser.parse(time);
            return String.valueOf(duration.toSeconds() + (duration.toNanosPart() > 0 ? 1 : 0));
        } catch (IllegalArgumentException e) {
            throw CommandException.invalidValue(
                    "ttl", time, "a number of seconds, or " + DurationParser.ACCEPTED);
        }
    }

    private @Nullable ConditionHeader condition() {
        if (ifMatch == null) {
            return ifAbsent ? ConditionHeader.IF_ABSENT : null;
        }
        if (ifAbsent) {
            throw new CommandException(
                    "--if-match and --if-absent exclude each other; leave out one of them.");
        }
        return ConditionHeader.ifMatch(ifMatch);
    }

    private byte[] body() {
        if (value != null && !value.equals("-")) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
        try {
            byte[] bytes = System.in.readNBytes(KeyLimits.MAX_VALUE_BYTES + 1);
            if (bytes.length <= KeyLimits.MAX_VALUE_BYTES) {
                return bytes;
            }
        } catch (IOException e) {
            throw reportRefusal("cannot be read: " + e.getMessage());
        }
        throw reportRefusal(
                "is longer than "
                        + KeyLimits.MAX_VALUE_BYTES
                        + " bytes, the greatest size that a node accepts");
    }

    private static CommandException reportRefusal(String why) {
        return new CommandException("the standard input " + why + ".");
    }
}
