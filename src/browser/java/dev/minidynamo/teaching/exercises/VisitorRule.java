package dev.minidynamo.teaching.exercises;

import dev.minidynamo.browser.RecordJsonWriter;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.lessons.VisitorAction;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.simulator.SimClock;

import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

import java.util.List;

/**
 * The rule of the store that a visitor of the lessons has replaced with a JavaScript function, if
 * any.
 */
public final class VisitorRule {

    /**
     * The visitor's function. It receives the facts for a decision as JSON, and returns the
     * decision as text.
     */
    @JSFunctor
    public interface Function extends JSObject {
        String decide(String facts);
    }

    /**
     * A node that takes part in a write. {@code standsInFor} is the owner for which it keeps a
     * hint, or null if the node stores its own copy.
     */
    public record Copy(String name, boolean stored, boolean up, String standsInFor) {}

    /**
     * Whether a node agrees that a tombstone is forgotten. If {@code up} is false, the node gave no
     * answer.
     */
    public record Opinion(String name, boolean up, boolean agrees) {}

    record VersionFacts(String value, int bytes, double time, String writer, boolean deleted) {}

    /**
     * One of two carts that are merged. {@code values} are the values in this cart. {@code seen}
     * are the values of both carts whose writes this cart has seen, even if it no longer has them.
     */
    record Cart(List<String> values, List<String> seen) {}

    private static String replaced = "";
    private static Function function;

    private VisitorRule() {}

    /**
     * Replaces the rule with this {@link RuleExercise#address} until the next call. If the address
     * is empty, all rules are the store's own.
     */
    public static void follow(String address, Function rule) {
        replaced = address;
        function = rule;
    }

    public static boolean replaces(RuleExercise rule) {
        return rule.address().equals(replaced);
    }

    private static String decide(Object facts) {
        return function.decide(RecordJsonWriter.of(facts));
    }

    public static boolean keepsFirst(Cell a, Cell b) {
        return decide(List.of(facts(a), facts(b))).equals("a");
    }

    private static VersionFacts facts(Cell cell) {
        Version version = cell.version();
        long since = version.timestamp() - Version.timestampOf(SimClock.START_MILLIS);
        return new VersionFacts(
                RecordedVersionTable.label(cell),
                cell.valueBytes(),
                since / (double) Version.timestampOf(1),
                version.writer().value(),
                !cell.hasValue());
    }

    public static int copies(List<Copy> nodes) {
        return Integer.parseInt(decide(nodes));
    }

    public static boolean mayForget(List<Opinion> nodes) {
        return decide(nodes).equals("true");
    }

    /**
     * Returns the values that the visitor's rule keeps when two carts are merged.
     *
     * @param all the values of both carts
     */
    public static List<Cell.Live> remaining(Siblings a, Siblings b, List<Cell.Live> all) {
        List<String> kept = VisitorAction.split(decide(List.of(facts(a, all), facts(b, all))), ",");
        return all.stream()
                .filter(value -> kept.contains(RecordedVersionTable.label(value)))
                .toList();
    }

    private static Cart facts(Siblings cart, List<Cell.Live> all) {
        return new Cart(
                cart.values().stream().map(RecordedVersionTable::label).toList(),
                all.stream()
                        .filter(value -> cart.hasSeen(value.version()))
                        .map(RecordedVersionTable::label)
                        .toList());
    }
}
