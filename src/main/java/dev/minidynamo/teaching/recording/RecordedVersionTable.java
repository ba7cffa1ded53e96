package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.teaching.simulator.PlanStep;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbers all versions that appear in a recording, and stores their values if they are known. */
public final class RecordedVersionTable {

    /** The maximum length of a value in the picture, in characters. */
    private static final int MAX_LENGTH_IN_PICTURE = 12;

    /** The maximum length of a value in a sentence, in characters. */
    public static final int MAX_LENGTH_IN_TEXT = 60;

    /**
     * Words that the player shows in the place of a value, such as "deleted" for a tombstone. A
     * real value with the same text is shown in quotes.
     */
    private static final List<String> RESERVED =
            List.of(
                    "deleted",
                    "delete",
                    "nothing",
                    "no",
                    "done",
                    "perhaps",
                    "silence",
                    "same",
                    "412",
                    "ballot",
                    "proposal",
                    "cleared",
                    "?",
                    "–",
                    "✓",
                    "✕");

    private final List<Copy> copies = new ArrayList<>();
    private final Map<Copy, Integer> numbers = new HashMap<>();
    private final Map<Version, Cell> cells = new HashMap<>();
    private final Map<Version, Cell.Live> siblingValues = new HashMap<>();
    private final Map<Version, Key> keys = new HashMap<>();

    /**
     * The cells of proposals. They are kept separately from {@link #cells}, because a ballot, its
     * proposal and the new value all have the same version.
     */
    private final Map<Version, Cell> proposals = new HashMap<>();

    /** The time from which timestamps are counted; null if they are not shown. */
    private @Nullable Long timestampsSinceMillis;

    /** Distinguishes the cell of a hidden key from other cells with the same version. */
    private record Hidden(Key key, String label, boolean cleared, HeldValue value) {}

    /**
     * The identity of a copy. It includes the siblings, because two nodes can hold different
     * siblings with the same version.
     */
    private record Copy(Version version, @Nullable Siblings siblings, @Nullable Hidden hidden) {

        boolean hasSeen(Version write) {
            return siblings == null ? !write.isNewerThan(version) : siblings.hasSeen(write);
        }

        /** Returns the hidden key if this copy is a ballot; otherwise null. */
        @Nullable Key ballotKey() {
            return hidden != null
                            && !hidden.cleared
                            && HiddenKey.roleOf(hidden.key) == HiddenKey.BALLOT
                    ? hidden.key
                    : null;
        }

        /**
         * Returns the versions in the copy's version vector or, if it has none, the copy's own
         * version.
         */
        Stream<Version> writes() {
            return siblings == null || siblings.seen().isEmpty()
                    ? Stream.of(version)
                    : siblings.seen().stream();
        }
    }

    public int numberOf(Version version) {
        return numberOf(new Copy(version, null, null));
    }

    public int numberOf(Siblings siblings) {
        return numberOf(new Copy(siblings.version(), siblings, null));
    }

    /** Returns the number of a copy of any key. */
    public int numberOf(Key key, Cell cell) {
        if (key.isHidden()) {
            return numberOfHidden(key, cell.version(), cell);
        }
        return cell instanceof Siblings siblings ? numberOf(siblings) : numberOf(cell.version());
    }

    /**
     * Returns the number of a hint without siblings. The hint of a hidden key does not show its
     * content.
     */
    public int numberOfHint(Key key, Version version) {
        return key.isHidden() ? numberOfHidden(key, version, null) : numberOf(version);
    }

    /**
     * Returns the number that identifies a copy of a {@link HiddenKey}, which is a ballot or a
     * proposal. An index entry contains no value, so the label of a proposal shows its value only
     * if {@link #learn(Key, Cell)} has seen the cell.
     */
    int numberOfHidden(IndexEntry entry) {
        Version version = entry.version();
        return numberOfHidden(
                entry.key(),
                version,
                entry.tombstone() ? new Cell.Tombstone(version) : proposals.get(version));
    }

    private int numberOfHidden(Key key, Version version, @Nullable Cell cell) {
        String label = HiddenCellText.label(key, version, cell);
        Proposal proposal = HiddenCellText.proposalIn(key, cell);
        HeldValue value = proposal == null ? HeldValue.of(label) : valueOf(proposal.cell());
        Hidden hidden = new Hidden(key, label, cell instanceof Cell.Tombstone, value);
        return numberOf(new Copy(version, null, hidden));
    }

    private int numberOf(Copy copy) {
        Integer known = numbers.putIfAbsent(copy, copies.size());
        if (known == null) {
            copies.add(copy);
            return copies.size() - 1;
        }
        return known;
    }

    public boolean knows(Version version) {
        return cells.containsKey(version);
    }

    public void learn(Cell cell) {
        cells.put(cell.version(), cell);
        if (cell instanceof Siblings siblings) {
            siblings.values().forEach(value -> siblingValues.put(value.version(), value));
        }
    }

    /**
     * Remembers a cell and its key. The key is needed so that a vector clock counts only the writes
     * of that key.
     */
    public void learn(Key key, Cell cell) {
        if (!key.isHidden()) {
            learn(cell);
            keys.put(cell.version(), key);
        } else if (HiddenCellText.proposalIn(key, cell) != null) {
            proposals.put(cell.version(), cell);
        }
    }

    /** Returns the content of a copy, which may be {@link RecordedNodeState#NOTHING}. */
    HeldValue valueOf(int number) {
        if (number == RecordedNodeState.NOTHING) {
            return HeldValue.NOTHING;
        }
        Copy copy = copies.get(number);
        if (copy.hidden != null) {
            return copy.hidden.value;
        }
        Cell cell = copy.siblings == null ? cells.get(copy.version) : copy.siblings;
        return cell == null ? HeldValue.of("?") : valueOf(cell);
    }

    /**
     * Returns the content of a copy that a replica has reported, or null if it is unknown.
     *
     * @param siblings the versions of its values; null if the key keeps no siblings
     */
    @Nullable HeldValue valueOf(Version version, @Nullable List<Version> siblings) {
        if (siblings == null) {
            Cell cell = cells.get(version);
            return cell == null ? null : valueOf(cell);
        }
        List<Cell.Live> values = siblings.stream().map(siblingValues::get).toList();
        if (values.contains(null)) {
            return null;
        }
        return values.isEmpty() ? HeldValue.TOMBSTONE : valueOf(values);
    }

    public static HeldValue valueOf(Cell cell) {
        return switch (cell) {
            case Cell.Live live -> valueOf(List.of(live));
            case Siblings siblings when siblings.hasValue() -> valueOf(siblings.values());
            default -> HeldValue.TOMBSTONE;
        };
    }

    public static HeldValue valueOf(List<Cell.Live> values) {
        return new HeldValue(values.stream().map(RecordedVersionTable::label).toList(), false);
    }

    /** Returns a writer's counter in the vector clock of a copy; 0 unless it has exactly one. */
    int counterOf(int number, String writer) {
        Siblings copy = number == RecordedNodeState.NOTHING ? null : copies.get(number).siblings;
        List<Version> own =
                copy == null
                        ? List.of()
                        : copy.seen().stream()
                                .filter(seen -> seen.writer().value().equals(writer))
                                .toList();
        return own.size() == 1 ? count(own.getFirst(), ofSameKey(own.getFirst(), allWrites())) : 0;
    }

    /** Whether a copy is the ballot with this number, which {@code writer} has opened. */
    boolean isBallot(int number, String writer, int ballot) {
        Copy copy = copies.get(number);
        return copy.version.writer().value().equals(writer) && ballotNumber(copy) == ballot;
    }

    void showTimestampsSince(long millis) {
        timestampsSinceMillis = millis;
    }

    Recording.@Nullable Timestamp timestampOf(Version version) {
        if (timestampsSinceMillis == null) {
            return null;
        }
        long millis = version.wallMillis();
        int counter = (int) (version.timestamp() - Version.timestampOf(millis));
        return new Recording.Timestamp(millis - timestampsSinceMillis, counter);
    }

    public String labelOf(int number) {
        return labelOf(copies.get(number));
    }

    /** Returns a short text for the value of a copy, or "?" if the value is unknown. */
    private String labelOf(Copy copy) {
        if (copy.hidden != null) {
            return copy.hidden.label;
        }
        Cell cell = copy.siblings == null ? cells.get(copy.version) : copy.siblings;
        return cell == null ? "?" : label(cell);
    }

    /**
     * Returns a short text for the value of a cell, for the picture. A printable value is
     * shortened. Any other value comes from a random scenario and begins with the id of the request
     * that wrote it, which is returned instead.
     */
    public static String label(Cell cell) {
        return label(cell, MAX_LENGTH_IN_PICTURE);
    }

    /** Returns a text like {@link #label(Cell)} for a sentence, which has more room. */
    public static String text(Cell cell) {
        return label(cell, MAX_LENGTH_IN_TEXT);
    }

    /** Returns a value as the picture shows it. */
    public static String label(String value) {
        return shown(value, MAX_LENGTH_IN_PICTURE);
    }

    /** Returns a value as a sentence shows it. */
    public static String text(String value) {
        return shown(value, MAX_LENGTH_IN_TEXT);
    }

    /**
     * Shortens a value, and quotes it if it could be mistaken for something else, such as a
     * tombstone or two siblings. Siblings are separated by " + ", so a space before a plus sign in
     * a quoted value becomes a non-breaking space.
     */
    private static String shown(String value, int longest) {
        String text = shortened(value, longest);
        boolean mistakable = RESERVED.contains(text) || (" " + text + " ").contains(" + ");
        return mistakable ? "“" + text.replace(" +", "\u00a0+") + "”" : text;
    }

    public static String shortened(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int end = longest - 1;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end)
                + "…";
    }

    private static String label(Cell cell, int longest) {
        return switch (cell) {
            case Cell.Live live -> label(live.value(), longest);
            case Cell.Tombstone _ -> "deleted";
            case Siblings siblings ->
                    siblings.values().isEmpty()
                            ? "deleted"
                            : siblings.values().stream()
                                    .map(live -> label(live.value(), longest))
                                    .collect(Collectors.joining(" + "));
        };
    }

    private static String label(byte[] value, int longest) {
        String text = new String(value, StandardCharsets.UTF_8);
        boolean valid = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), value);
        if (valid && text.chars().noneMatch(Character::isISOControl)) {
            return shown(text, longest);
        }
        return value.length < Integer.BYTES ? "…" : numbered(ByteBuffer.wrap(value).getInt());
    }

    /**
     * Returns the text for the value that a request of a scenario writes, such as "#12", or "s12"
     * if the request must succeed.
     */
    public static String numbered(int id) {
        return id < PlanStep.Request.SERVED ? "#" + id : "s" + id % PlanStep.Request.SERVED;
    }

    public List<Recording.Version> list() {
        List<Version> all = allWrites();
        return copies.stream().map(copy -> describe(copy, ofSameKey(copy.version, all))).toList();
    }

    private List<Version> allWrites() {
        List<Version> writes =
                copies.stream()
                        .filter(copy -> copy.hidden == null)
                        .flatMap(Copy::writes)
                        .sorted()
                        .toList();
        return List.copyOf(new LinkedHashSet<>(writes));
    }

    private List<Version> ofSameKey(Version version, List<Version> writes) {
        Key key = keys.get(version);
        return writes.stream()
                .filter(write -> key == null || key.equals(keys.getOrDefault(write, key)))
                .toList();
    }

    private Recording.Version describe(Copy copy, List<Version> writes) {
        String label = labelOf(copy);
        return new Recording.Version(
                label,
                copy.hidden == null ? label.equals("deleted") : copy.hidden.cleared,
                copy.version.writer().value(),
                (int) writes.stream().filter(copy::hasSeen).count(),
                copy.siblings == null ? "" : clock(copy.siblings, writes),
                ballotNumber(copy),
                timestampOf(copy.version));
    }

    /**
     * Returns the number of a ballot among the ballots of its key, counted from 1 in the order of
     * their versions; 0 if the copy is no ballot. The page shows this number, because a version is
     * too long.
     */
    private int ballotNumber(Copy copy) {
        Key key = copy.ballotKey();
        return key == null
                ? 0
                : (int)
                        copies.stream()
                                .filter(other ->
                                        Objects.equals(key, other.ballotKey())
                                                && copy.hasSeen(other.version))
                                .count();
    }

    /** Returns the vector clock of a copy as in the paper, such as "n1 2, n3 1". */
    private static String clock(Siblings copy, List<Version> writes) {
        return copy.seen().stream()
                .map(latest -> counter(latest, writes))
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns one entry of a vector clock: the name of a writer, and the number of its writes up to
     * {@code latest}. Each incarnation of a node is a separate writer. The first incarnation of n1
     * is called n1, the second n1′, the third n1′′, and later ones n1′4, n1′5 and so on.
     */
    private static String counter(Version latest, List<Version> writes) {
        List<Integer> chains = new ArrayList<>();
        for (Version write : writes) {
            if (write.writer().equals(latest.writer()) && !chains.contains(write.incarnation())) {
                chains.add(write.incarnation());
            }
        }
        int chain = chains.indexOf(latest.incarnation());
        return latest.writer()
                + (chain < 3 ? "′".repeat(chain) : "′" + (chain + 1))
                + " "
                + count(latest, writes);
    }

    private static int count(Version latest, List<Version> writes) {
        return (int)
                writes.stream()
                        .filter(write -> write.isOfSameWriter(latest) && !write.isNewerThan(latest))
                        .count();
    }
}
