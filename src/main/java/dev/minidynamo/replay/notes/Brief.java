package dev.minidynamo.replay.notes;

import dev.minidynamo.model.Cell;
import dev.minidynamo.model.Key;
import dev.minidynamo.model.Siblings;
import dev.minidynamo.model.protocol.Reply;
import dev.minidynamo.model.protocol.Request;
import dev.minidynamo.simulator.recording.VersionBook;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Shortens values, so that notes need little memory and a replay can show them. */
final class Brief {

    private static final int MOST_BYTES_READ = 4 * VersionBook.LONGEST_IN_TEXT;
    private static final int NOTE_BYTES = 200;
    private static final int VERSION_BYTES = 60;
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private Brief() {}

    /** Returns the beginning of a value as text, or its size if it is not text. */
    static String text(byte[] value) {
        if (value.length == 0) {
            return "(empty)";
        }
        boolean cut = value.length > MOST_BYTES_READ;
        byte[] read = cut ? Arrays.copyOf(value, MOST_BYTES_READ) : value;
        String text = SPACES.matcher(new String(read, StandardCharsets.UTF_8)).replaceAll(" ");
        String whole = cut && text.endsWith("\uFFFD") ? text.substring(0, text.length() - 1) : text;
        if (whole.chars().anyMatch(c -> Character.isISOControl(c) || c == 0xFFFD)) {
            return value.length + " bytes";
        }
        return VersionBook.shortened(cut ? whole + "…" : whole, VersionBook.LONGEST_IN_TEXT);
    }

    static Cell of(Cell cell) {
        return switch (cell) {
            case Cell.Live live -> of(live);
            case Cell.Tombstone tombstone -> tombstone;
            case Siblings siblings -> of(siblings);
        };
    }

    static Cell.Live of(Cell.Live live) {
        byte[] text = text(live.value()).getBytes(StandardCharsets.UTF_8);
        return new Cell.Live(live.version(), text, "", Cell.NEVER);
    }

    static Siblings of(Siblings siblings) {
        return new Siblings(
                siblings.floor(),
                siblings.seen(),
                siblings.values().stream().map(Brief::of).toList());
    }

    static Request of(Request request) {
        return switch (request) {
            case Request.Write(var key, var cell, var cause, var hintFor) ->
                    new Request.Write(key, of(cell), cause, hintFor);
            case Request.Update(var key, var change) -> new Request.Update(key, of(change));
            default -> request;
        };
    }

    static Reply of(Reply reply) {
        return reply instanceof Reply.Found(Cell cell) ? new Reply.Found(of(cell)) : reply;
    }

    /** Returns the key of a request for one key, or null for all other requests. */
    static @Nullable Key keyOf(Request request) {
        return switch (request) {
            case Request.Write write -> write.key();
            case Request.Update update -> update.key();
            case Request.Read read -> read.key();
            default -> null;
        };
    }

    /** Returns about how many bytes a note needs in memory. */
    static int weight(Note note) {
        Key key = note.key();
        Cell cell =
                switch (note) {
                    case Note.Sent(_, _, _, Request.Write write) -> write.cell();
                    case Note.Received(_, _, _, Request.Write write) -> write.cell();
                    case Note.Heard(_, _, Reply.Found(Cell found)) -> found;
                    case Note.Replied(_, _, Reply.Found(Cell found)) -> found;
                    case Note.Copied copied -> copied.cell();
                    case Note.Holds holds -> holds.copy();
                    default -> null;
                };
        int versions =
                cell instanceof Siblings siblings
                        ? siblings.seen().size() + 2 * siblings.values().size()
                        : 1;
        return NOTE_BYTES + (key == null ? 0 : key.bytes().length) + VERSION_BYTES * versions;
    }
}
