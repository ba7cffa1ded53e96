package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.recording.HiddenCellText;
import dev.minidynamo.teaching.recording.RecordedVersionTable;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Shortens values, so that notes need little memory and a replay can show them. */
final class ReplayValueTruncator {

    /**
     * The number of bytes of a value that are decoded. They are enough for the longest text that is
     * shown, because a character has at most four bytes in UTF-8.
     */
    private static final int MAX_BYTES_READ = 4 * RecordedVersionTable.MAX_LENGTH_IN_TEXT;

    /** Estimates of the memory for a note, and for each of its versions. */
    private static final int NOTE_BYTES = 200;

    private static final int VERSION_BYTES = 60;
    private static final Pattern SPACES = Pattern.compile("\\s+");

    /**
     * A byte order mark, and the Unicode controls that would change the writing direction of the
     * sentence around a value.
     */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\uFEFF\\u202A-\\u202E\\u2066-\\u2069]");

    /** Texts that cannot be seen, or look like the description of another value. */
    private static final Pattern MISTAKABLE = Pattern.compile(" ?|\\(empty\\)|\\d+ bytes?");

    private ReplayValueTruncator() {}

    /** Returns the beginning of a value as text, or its size if it is not text in its charset. */
    static String text(byte[] value, String contentType) {
        if (value.length == 0) {
            return "(empty)";
        }
        String decoded = beginning(value, charset(contentType));
        String visible = decoded == null ? "" : INVISIBLE.matcher(decoded).replaceAll("");
        String text = SPACES.matcher(visible).replaceAll(" ");
        if (decoded == null || text.chars().anyMatch(Character::isISOControl)) {
            return value.length == 1 ? "1 byte" : value.length + " bytes";
        }
        String whole = value.length > MAX_BYTES_READ ? text + "…" : text;
        return MISTAKABLE.matcher(whole).matches()
                ? "“" + whole + "”"
                : RecordedVersionTable.shortened(whole, RecordedVersionTable.MAX_LENGTH_IN_TEXT);
    }

    /** Decodes the first bytes; returns null if they are not valid in the charset. */
    private static @Nullable String beginning(byte[] value, Charset charset) {
        ByteBuffer bytes = ByteBuffer.wrap(value, 0, Math.min(value.length, MAX_BYTES_READ));
        CharBuffer text = CharBuffer.allocate(2 * MAX_BYTES_READ);
        boolean whole = value.length <= MAX_BYTES_READ;
        return charset.newDecoder().decode(bytes, text, whole).isError()
                ? null
                : text.flip().toString();
    }

    /** Returns the charset of a content type; UTF-8 if it has none that Java knows. */
    private static Charset charset(String contentType) {
        try {
            return ValueTextDecoder.charsetOf(contentType);
        } catch (IllegalArgumentException unknown) {
            return StandardCharsets.UTF_8;
        }
    }

    /** Shortens a cell of any key. A proposal stays a proposal, whose value is shortened. */
    static Cell of(Key key, Cell cell) {
        Proposal proposal = HiddenCellText.proposalIn(key, cell);
        return proposal == null
                ? of(cell)
                : new Proposal(proposal.ballot(), of(proposal.cell())).toCell();
    }

    private static Cell of(Cell cell) {
        return switch (cell) {
            case Cell.Live live -> of(live);
            case Cell.Tombstone tombstone -> tombstone;
            case Siblings siblings -> of(siblings);
        };
    }

    static Cell.Live of(Cell.Live live) {
        byte[] text = text(live.value(), live.contentType()).getBytes(StandardCharsets.UTF_8);
        return new Cell.Live(live.version(), text, "", Cell.NEVER);
    }

    static Siblings of(Siblings siblings) {
        return new Siblings(
                siblings.floor(),
                siblings.seen(),
                siblings.values().stream().map(ReplayValueTruncator::of).toList());
    }

    static Request of(Request request) {
        return request instanceof Request.Write(var key, var cell, var cause, var hintFor)
                ? new Request.Write(key, of(key, cell), cause, hintFor)
                : request;
    }

    static Reply of(Key key, Reply reply) {
        return reply instanceof Reply.Found(Cell cell) ? new Reply.Found(of(key, cell)) : reply;
    }

    /** Returns the key of a request for one key, or null for all other requests. */
    static @Nullable Key keyOf(Request request) {
        return switch (request) {
            case Request.Write write -> write.key();
            case Request.Read read -> read.key();
            default -> null;
        };
    }

    /** Returns about how many bytes a note needs in memory. */
    static int estimatedBytes(Note note) {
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
        int versions = versions(cell);
        if (note instanceof Note.Holds holds) {
            versions += holds.hints().stream().mapToInt(hint -> versions(hint.siblings())).sum();
        }
        if (note instanceof Note.Told told && told.answer().report() != null) {
            versions += versions(told.answer().report());
        }
        return NOTE_BYTES + (key == null ? 0 : key.bytes().length) + VERSION_BYTES * versions;
    }

    /** The answer of a replica takes about as much memory as a version. */
    private static int versions(ReplicaAnswersReport report) {
        List<ReplicaAnswer> answers = new ArrayList<>(report.asked().replicas());
        answers.addAll(report.stored().replicas());
        report.steps().forEach(step -> answers.addAll(step.round().replicas()));
        return answers.stream()
                .mapToInt(one -> 1 + (one.siblings() == null ? 0 : one.siblings().size()))
                .sum();
    }

    private static int versions(@Nullable Cell cell) {
        return cell instanceof Siblings siblings
                ? siblings.seen().size() + 2 * siblings.values().size()
                : 1;
    }
}
