package dev.minidynamo.store.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.minidynamo.store.protocol.SiblingsCodec;
import dev.minidynamo.store.version.CellMerge;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Dynamo §4.4: both of two concurrent writes are kept, and each goes once a write has seen it. */
@Execution(ExecutionMode.CONCURRENT)
class SiblingsTest {

    private static final int REPLICAS = 3;

    private final SplittableRandom random = new SplittableRandom(7);
    private final Cell[] replicas = new Cell[REPLICAS];
    private long now;

    private static Siblings value(String text) {
        return seen(Siblings.NOTHING, List.of(), text);
    }

    private static Siblings seen(Version floor, List<Version> seen, String text) {
        Version asked = new Version(0, new NodeId("client"), 0);
        Cell.Live value = new Cell.Live(asked, text.getBytes(), "a/b", Cell.NEVER);
        return new Siblings(floor, seen, List.of(value));
    }

    private static Siblings after(Siblings context, String text) {
        return seen(context.floor(), context.seen(), text);
    }

    private static List<String> texts(Cell cell) {
        return Siblings.of(cell).values().stream().map(v -> new String(v.value())).toList();
    }

    /** A write that one replica has stored. Each begins a chain. */
    private void write(int replica, Siblings change) {
        Version write = new Version(++now, new NodeId("n" + replica), (int) now);
        Siblings sent = change.context().including(write);
        for (Cell.Live value : change.values()) {
            sent = sent.adding(new Cell.Live(write, value.value(), "a/b", Cell.NEVER));
        }
        replicas[replica] = joined(replicas[replica], sent);
    }

    @Test
    void bothSidesOfASplitSurviveUntilAClientHasSeenBoth() {
        write(0, value("milk"));
        write(1, value("bread"));
        Cell healed = CellMerge.join(replicas[0], replicas[1]);
        assertThat(texts(healed)).containsExactly("milk", "bread");

        replicas[2] = healed;
        write(2, after(Siblings.of(healed), "milk, bread"));
        assertThat(CellMerge.join(replicas[0], replicas[2])).isSameAs(replicas[2]);
        assertThat(texts(replicas[2])).containsExactly("milk, bread");
    }

    @Test
    void equalValuesAreKeptUntilEachHasBeenReplacedButShownOnce() {
        for (int i = 0; i < 50; i++) {
            write(0, value("milk"));
        }
        Siblings held = Siblings.of(replicas[0]);
        assertThat(held.shownAt(now)).hasSize(1);
        Version last = held.values().getLast().version();
        write(0, after(Siblings.NONE.including(last), "bread"));
        assertThat(texts(replicas[0])).hasSize(50).contains("milk", "bread");
    }

    /** Releases up to 269a168b wrote such entries for repeated writes. */
    @Test
    void aStoredMarkStillReplacesOneWriteAndNoOtherOfItsWriter() {
        Version milk = new Version(12, new NodeId("n2"), 111);
        Version tea = new Version(11, new NodeId("n2"), 111);
        Siblings onN2 = stored(List.of(milk), tea, milk);
        Siblings onN3 = stored(List.of(mark(12, "n2"), new Version(20, new NodeId("n3"), 333)));
        Siblings afterALostDisk = stored(List.of(new Version(30, new NodeId("n2"), 222)));
        Cell a = CellMerge.join(CellMerge.join(onN3, afterALostDisk), onN2);
        Cell b = CellMerge.join(CellMerge.join(onN3, onN2), afterALostDisk);
        assertThat(a).isEqualTo(b);
        assertThat(Siblings.of(a).values()).extracting(Cell.Live::version).containsExactly(tea);
    }

    private static Version mark(long timestamp, String writer) {
        int incarnation = (int) ((timestamp * 0x9E3779B97F4A7C15L) >>> 32);
        return new Version(timestamp, new NodeId(writer), incarnation);
    }

    private static Siblings stored(List<Version> seen, Version... values) {
        return new Siblings(
                Siblings.NOTHING,
                seen.stream().sorted(Version.BY_WRITER).toList(),
                Stream.of(values)
                        .map(write -> new Cell.Live(write, new byte[1], "a/b", Cell.NEVER))
                        .toList());
    }

    @Test
    void anOrdinaryWriteReplacesWhatIsOlder() {
        write(0, value("milk"));
        write(1, value("bread"));
        Version between = new Version(1, new NodeId("z"), 0);
        Cell joined = CellMerge.join(CellMerge.join(replicas[0], replicas[1]), live(between));
        assertThat(texts(joined)).containsExactly("ordinary", "bread");
        Cell last = live(new Version(9, new NodeId("z"), 0));
        assertThat(CellMerge.join(joined, last)).isSameAs(last);
    }

    private static Cell live(Version version) {
        return new Cell.Live(version, "ordinary".getBytes(), "a/b", Cell.NEVER);
    }

    /** What replicas may hold after writes, deletes and exchanges in any order. */
    private List<Cell> reachable(int steps) {
        List<Cell> cells = new ArrayList<>();
        for (int i = 0; i < steps; i++) {
            int at = random.nextInt(REPLICAS);
            Cell other = replicas[random.nextInt(REPLICAS)];
            switch (random.nextInt(8)) {
                case 0 -> write(at, value("blind " + i));
                case 1, 2 -> write(at, after(known(other), "merged " + i));
                case 3 -> write(at, known(other).context());
                case 5 -> write(at, after(failed(other), "repeated " + i));
                case 4 -> replicas[at] = joined(replicas[at], ordinary());
                default -> replicas[at] = joined(replicas[at], other);
            }
            if (replicas[at] != null) {
                cells.add(replicas[at]);
            }
        }
        return cells;
    }

    /** What a client has seen that was answered a 503 to the newest write of a copy. */
    private static Siblings failed(Cell cell) {
        List<Cell.Live> values = known(cell).values();
        return values.isEmpty()
                ? Siblings.NONE
                : Siblings.NONE.including(values.getLast().version());
    }

    private static Siblings known(Cell cell) {
        return cell == null
                ? new Siblings(Siblings.NOTHING, List.of(), List.of())
                : Siblings.of(cell);
    }

    private Cell ordinary() {
        Version version = new Version(++now, new NodeId("old"), 0);
        return random.nextBoolean() ? live(version) : new Cell.Tombstone(version);
    }

    private static Cell joined(Cell a, Cell b) {
        return a == null || b == null ? (a == null ? b : a) : CellMerge.join(a, b);
    }

    @Test
    @Tag("slow")
    void joinIsCommutativeAssociativeAndIdempotentAndNeverForgets() {
        for (int run = 0; run < 40; run++) {
            Arrays.fill(replicas, null);
            List<Cell> cells = reachable(14);
            for (Cell a : cells) {
                assertThat(CellMerge.join(a, a)).isSameAs(a);
                for (Cell b : cells) {
                    Cell ab = CellMerge.join(a, b);
                    assertThat(ab).isEqualTo(CellMerge.join(b, a));
                    assertThat(CellMerge.includes(ab, a) && CellMerge.includes(ab, b)).isTrue();
                    assertThat(ab.version()).isGreaterThanOrEqualTo(a.version());
                    for (Cell c : cells) {
                        assertThat(CellMerge.join(ab, c))
                                .isEqualTo(CellMerge.join(a, CellMerge.join(b, c)));
                    }
                }
            }
        }
    }

    @Test
    void theBinaryFormHoldsAllAndNothingElseIsTakenForIt() {
        for (Cell cell : reachable(200)) {
            byte[] form = SiblingsCodec.encode(Siblings.of(cell));
            assertThat(SiblingsCodec.decode(form)).isEqualTo(Siblings.of(cell));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> SiblingsCodec.decode(Arrays.copyOf(form, form.length - 1)));
        }
    }
}
