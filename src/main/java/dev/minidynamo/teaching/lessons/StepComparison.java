package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.MessagePurpose;
import dev.minidynamo.teaching.recording.RecordedFacts;
import dev.minidynamo.teaching.recording.Recording.Difference;
import dev.minidynamo.teaching.recording.Recording.Difference.Kind;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares a step of a visitor's run with the same step of the usual run. Both runs must record the
 * same nodes and keys.
 *
 * @param key the key that the picture of the step shows
 */
record StepComparison(Span usual, Span changed, int key) {

    /** The cell for something that does not exist or happen in one of the runs. */
    private static final String NONE = "–";

    /** Any change makes later messages a little faster or slower, by less than this time. */
    private static final long JITTER_MICROS = 5_000;

    private static final List<MessagePurpose> REPAIRS =
            List.of(MessagePurpose.HINT_DELIVERY, MessagePurpose.READ_REPAIR, MessagePurpose.FETCH);

    /** The events of a run after {@code from}, up to and including {@code to}. */
    record Span(RecordedFacts facts, int from, int to) {

        List<Fact> actions() {
            List<Fact> actions = facts.happenings(from, to);
            actions.removeIf(
                    fact -> !(fact instanceof Fact.Action || fact instanceof Fact.RingUnchanged));
            return actions;
        }

        List<Fact.RequestEnd> answers() {
            List<Fact.RequestEnd> answers = new ArrayList<>();
            for (Fact fact : facts.happenings(from, to)) {
                if (fact instanceof Fact.RequestEnd end) {
                    answers.add(end);
                }
            }
            return answers;
        }
    }

    /** Whether the visitor's run has an action, an answer or a change of the picture. */
    boolean hasActivity() {
        RecordedFacts facts = changed.facts;
        return !changed.actions().isEmpty()
                || !changed.answers().isEmpty()
                || !facts.picture(changed.from, key).equals(facts.picture(changed.to, key));
    }

    /** Returns the table: first the causes, then the answers, and then the states at the end. */
    List<Difference> rows(boolean withEqualAnswers) {
        List<Difference> rows = new ArrayList<>();
        for (OptionalStoreFeature feature : OptionalStoreFeature.values()) {
            Fact.Feature on = new Fact.Feature(feature, true);
            addIfDifferent(rows, Kind.SETTING, feature.sentence(), on, "on", "off");
        }
        List<Fact> actions = changed.actions();
        usual.actions().forEach(actions::remove);
        for (Fact action : actions) {
            rows.add(new Difference(Kind.STATE, "Event", NONE, changed.facts.lineOf(action)));
        }
        addAnswers(rows, withEqualAnswers);
        for (int node = 0; node < changed.facts.nodeCount(); node++) {
            for (MessagePurpose repair : REPAIRS) {
                addIfDifferent(
                        rows,
                        Kind.STATE,
                        name(node) + nameOf(repair),
                        new Fact.Sends(node, repair),
                        "yes",
                        "no");
            }
        }
        rows.addAll(states(key));
        return rows;
    }

    private void addIfDifferent(
            List<Difference> rows, Kind kind, String subject, Fact fact, String yes, String no) {
        boolean holds = changed.facts.holds(fact, changed.from, changed.to);
        if (holds != usual.facts.holds(fact, usual.from, usual.to)) {
            rows.add(new Difference(kind, subject, holds ? no : yes, holds ? yes : no));
        }
    }

    private static String nameOf(MessagePurpose repair) {
        return switch (repair) {
            case HINT_DELIVERY -> " sends a hint to its owner";
            case READ_REPAIR -> " sends a read repair";
            default -> " fetches copies";
        };
    }

    // ---- answers

    private void addAnswers(List<Difference> rows, boolean withEqual) {
        List<Fact.RequestEnd> unpaired = usual.answers();
        for (Fact.RequestEnd end : changed.answers()) {
            String subject = subjectOf(end);
            Fact.RequestEnd other =
                    unpaired.stream()
                            .filter(one -> subjectOf(one).equals(subject))
                            .findFirst()
                            .orElse(null);
            unpaired.remove(other);
            if (withEqual || other == null || !isAlike(end, other)) {
                String before = other == null ? NONE : cellOf(other);
                Kind kind =
                        other != null && resultOf(other).equals(resultOf(end))
                                ? Kind.SAME_RESULT
                                : Kind.OTHER_RESULT;
                rows.add(new Difference(kind, subject, before, cellOf(end), end.request()));
            }
        }
        for (Fact.RequestEnd end : unpaired) {
            rows.add(new Difference(Kind.OTHER_RESULT, subjectOf(end), cellOf(end), NONE));
        }
    }

    /** Whether two answers are equal, and their times differ by less than the network's jitter. */
    private static boolean isAlike(Fact.RequestEnd one, Fact.RequestEnd other) {
        return one.answer().equals(other.answer())
                && Math.abs(one.micros() - other.micros()) < JITTER_MICROS;
    }

    private String subjectOf(Fact.RequestEnd end) {
        Fact.Answer answer = end.answer();
        String whose =
                end.byVisitor()
                        ? "Your"
                        : answer.client().isEmpty() ? "The" : answer.client() + "'s";
        String what =
                !answer.write()
                        ? " read"
                        : answer.value().deleted()
                                ? " delete"
                                : " write of " + answer.value().label();
        return whose + what + inBrackets(answer.key());
    }

    private static String resultOf(Fact.RequestEnd end) {
        Fact.Answer answer = end.answer();
        return switch (answer.outcome()) {
            case SUCCESS -> answer.write() ? "done" : cellOf(answer.value());
            case REFUSAL -> "rejected";
            case UNCERTAIN -> "perhaps written";
            case CONDITION_FAILED -> "412";
            case SILENCE -> "no answer";
        };
    }

    private String cellOf(Fact.RequestEnd end) {
        long tenths = (end.micros() + 50) / 100;
        return resultOf(end)
                + " ("
                + name(end.answer().node())
                + ", "
                + tenths / 10
                + "."
                + tenths % 10
                + "\u00a0ms)";
    }

    // ---- states

    /** Returns the rows for what the pictures of a key show at the end of the step. */
    List<Difference> states(int shownKey) {
        List<Difference> rows = new ArrayList<>();
        for (Fact.State state : changed.facts.picture(changed.to, shownKey)) {
            Fact.State other = usual.facts.actual(state, usual.to);
            if (state.equals(other)) {
                continue;
            }
            Cell before = cellOf(other);
            Cell now = cellOf(state);
            // A node that is not running has no opinions and no memory. Its condition has a row.
            if (!before.text.isEmpty() && !now.text.isEmpty() && !before.equals(now)) {
                rows.add(new Difference(Kind.STATE, now.subject, before.text, now.text));
            }
        }
        return rows;
    }

    private record Cell(String subject, String text) {}

    private Cell cellOf(Fact.State state) {
        return switch (state) {
            case Fact.Condition fact -> new Cell(name(fact.node()), fact.condition().toString());
            case Fact.Copy fact ->
                    new Cell(
                            "Copy on " + name(fact.node()) + inBrackets(fact.key()),
                            cellOf(fact.value()));
            case Fact.Hint fact ->
                    new Cell(
                            "Hint on " + name(fact.node()) + " for " + name(fact.target()),
                            cellOf(fact.value()));
            case Fact.Link fact ->
                    new Cell(
                            "Link " + name(fact.node()) + "–" + name(fact.other()),
                            fact.cut() ? "cut" : "connected");
            case Fact.Clock fact -> new Cell("Clock of " + name(fact.node()), fact.error());
            case Fact.Belief fact ->
                    new Cell(
                            name(fact.node()) + " thinks that " + name(fact.peer()) + " is",
                            fact.liveness() == null
                                    ? ""
                                    : fact.liveness().name().toLowerCase(Locale.ROOT));
            case Fact.Member fact ->
                    new Cell(name(fact.node()) + " is on the ring", fact.member() ? "yes" : "no");
            case Fact.Owners fact ->
                    new Cell(
                            "Owners",
                            String.join(", ", fact.nodes().stream().map(this::name).toList()));
            case Fact.Compared fact ->
                    new Cell(
                            "Last comparison of trees",
                            fact.asker() < 0
                                    ? ""
                                    : fact.differences() == 0
                                            ? "no difference"
                                            : name(fact.asker())
                                                    + " finds "
                                                    + MessageLabel.count(
                                                            fact.differences(), "difference")
                                                    + " at level "
                                                    + fact.level());
            case Fact.LogEnd fact ->
                    new Cell(
                            "Last record of " + name(fact.node()),
                            fact.torn()
                                    ? "torn"
                                    : cellOf(fact.value()) + (fact.synced() ? "" : ", not synced"));
            case Fact.LogSize fact ->
                    new Cell(
                            "Log of " + name(fact.node()),
                            MessageLabel.count(fact.records(), "record")
                                    + (fact.inSnapshot() > 0
                                            ? ", " + fact.inSnapshot() + " covered"
                                            : ""));
            case Fact.Replayed fact ->
                    new Cell(
                            "Replayed by " + name(fact.node()),
                            fact.records() < 0
                                    ? ""
                                    : MessageLabel.count(fact.records(), "record")
                                            + (fact.droppedTorn() ? ", torn one cut off" : ""));
            default -> new Cell("", "");
        };
    }

    private static String cellOf(HeldValue value) {
        return value.equals(HeldValue.NOTHING) ? "nothing" : value.label();
    }

    private String inBrackets(int otherKey) {
        return otherKey == 0 ? "" : " (" + changed.facts.keyName(otherKey) + ")";
    }

    private String name(int node) {
        return changed.facts.nodeName(node);
    }
}
