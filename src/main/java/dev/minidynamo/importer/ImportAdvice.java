package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.importer.ImportQuestion.Answer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tries the answers to a question before the user sees them. It completes each by the key and the
 * further options that the file needs, says how many records it keeps, and drops those that fail.
 */
public final class ImportAdvice {

    /** Enough for the charset, the separator, the header, the quotes and invalid records. */
    private static final int MAX_STEPS = 6;

    /**
     * An answer with which the check passes.
     *
     * @param obstacles the further questions that it settles, as sentences
     */
    private record Way(String action, String obstacles, ImportTrials.Result result) {}

    private final ImportTrials trials;

    /** The sentence about the first answer that has failed. */
    private String failure = "";

    private ImportAdvice(ImportTrials trials) {
        this.trials = trials;
    }

    /** Returns the question with tried answers; {@code asked} are the options that raised it. */
    public static ImportQuestion tried(
            ImportQuestion question, ImportOptions asked, ImportTrials trials) throws IOException {
        ImportAdvice advice = new ImportAdvice(trials);
        List<Way> ways =
                advice.withAllArrays(
                        advice.ways(ImportQuestion.answersOf(question), asked, 1), asked);
        return new ImportQuestion(
                question.sentence() + (ways.isEmpty() ? advice.failure : ways.getFirst().obstacles),
                ways.reversed().stream().map(way -> toAnswer(way, asked)).toList());
    }

    /**
     * Adds the answer that stores each member of the object under its name, if the best answer so
     * far leaves other arrays out. If those have most of the records, as in an object with an array
     * for each group, the new answer is the best. Answers that lose most records are then shown
     * only to a user who has chosen their key.
     */
    private List<Way> withAllArrays(List<Way> ways, ImportOptions asked) throws IOException {
        if (ways.isEmpty()
                || asked.has(ImportOption.ARRAY)
                || !ways.getFirst().result.ledger().has(LineLedger.Reason.OTHER_ARRAY)) {
            return ways;
        }
        Way all = follow(JsonLayout.byNames(asked), asked, MAX_STEPS);
        if (all == null || all.result.harmed() > 0) {
            return ways;
        }
        if (!leavesOutMost(ways.getFirst())) {
            return Stream.concat(ways.stream(), Stream.of(all)).toList();
        }
        Stream<Way> others =
                ways.stream().filter(way -> asked.choosesKeys() || !leavesOutMost(way));
        return Stream.concat(Stream.of(all), others).toList();
    }

    private static boolean leavesOutMost(Way way) {
        return way.result.ledger().count(LineLedger.Reason.OTHER_ARRAY) > way.result.check().keys();
    }

    /** Returns the answers that work, the best first. */
    private List<Way> ways(List<Answer> answers, ImportOptions asked, int step) throws IOException {
        List<Way> ways = new ArrayList<>();
        for (Answer answer : answers.reversed()) {
            // Of a further question, only the best answer is shown.
            if (step > 1
                    && !ways.isEmpty()
                    && !mayReplace(answer.options(), ways.getFirst(), asked)) {
                continue;
            }
            Way way = follow(answer, asked, step);
            if (way != null
                    && ways.stream()
                            .noneMatch(
                                    other -> other.result.options().equals(way.result.options()))) {
                boolean better =
                        !ways.isEmpty()
                                && mayReplace(way.result.options(), ways.getFirst(), asked)
                                && way.result.harmed() < ways.getFirst().result.harmed();
                ways.add(better ? 0 : ways.size(), way);
            }
        }
        return ways;
    }

    /**
     * Whether the counts may decide against a likelier answer. They cannot show where the records
     * are: without a header, every row fits, and so does each fragment that wrong quotes leave. Nor
     * do they overrule the key that the user has chosen.
     */
    private static boolean mayReplace(ImportOptions other, Way likelier, ImportOptions asked) {
        ImportOptions own = likelier.result.options();
        return likelier.result.harmed() > 0
                && other.agreesOn(own, ImportOption.HEADER, ImportOption.ARRAY)
                && (!own.isHeaderless() || other.agreesOn(own, ImportOption.QUOTES))
                && (other.agreesOnKey(asked) || !own.agreesOnKey(asked));
    }

    private @Nullable Way follow(Answer answer, ImportOptions asked, int step) throws IOException {
        ImportOptions options = answer.options();
        String action = answer.action();
        if (!options.agreesOn(asked, ImportOption.CHARSET)) {
            String sample = trials.sampleBeyondAscii(options);
            action += sample.isEmpty() ? "" : ", which gives \"" + sample + "\"";
        }
        try {
            ImportTrials.Result result =
                    options.choosesKeys()
                            ? trials.check(options)
                            : KeySuggestion.best(options, trials);
            if (result.check().keys() == 0) {
                throw new InvalidInputException("no record would be stored.");
            }
            return new Way(action, "", result);
        } catch (InvalidInputException obstacle) {
            List<Answer> further =
                    ImportQuestion.answersOf(obstacle).stream()
                            .filter(next ->
                                    step < MAX_STEPS
                                            && next.options().includes(options.withoutKey()))
                            .toList();
            if (further.isEmpty() && failure.isEmpty()) {
                failure = " It does not help to %s: %s".formatted(action, obstacle.sentence());
            }
            List<Way> ways = ways(further, options, step + 1);
            if (ways.isEmpty()) {
                return null;
            }
            Way rest = ways.getFirst();
            return new Way(
                    action + ", and " + rest.action,
                    " Also, " + obstacle.sentence() + rest.obstacles,
                    rest.result);
        }
    }

    private static Answer toAnswer(Way way, ImportOptions asked) {
        ImportOptions options = way.result.options();
        String key =
                options.has(ImportOption.KEY)
                        ? RecordSource.names(options.keyFields())
                        : "the record's number";
        boolean namesKey = !options.agreesOnKey(asked) && !options.has(ImportOption.KEY_NAMES);
        return new Answer(
                way.action
                        + (namesKey ? ", with " + key + " as the key" : "")
                        + " ("
                        + way.result.effect()
                        + ")",
                options);
    }
}
