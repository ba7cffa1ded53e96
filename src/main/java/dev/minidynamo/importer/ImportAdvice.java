package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.importer.ImportQuestion.Answer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tries each answer to an {@link ImportQuestion} on the file, so that the user sees only answers
 * that work, with the number of records that they keep.
 *
 * <p>An answer may lead to a further question. For example, "read the file as windows-1252" may
 * reveal an invalid record, to which "skip such records" is an answer. The user then sees both
 * answers combined into one.
 */
public final class ImportAdvice {

    /**
     * How many further questions may follow one answer. This allows one each about the charset, the
     * separator, the header, the quotes and invalid records.
     */
    private static final int MAX_FURTHER_QUESTIONS = 5;

    /**
     * An answer, combined with the answers to all further questions, with which the file can be
     * imported.
     *
     * @param action what the answers do, such as "skip such records"
     * @param furtherQuestions the sentences of the further questions
     */
    private record Solution(String action, String furtherQuestions, ImportTrials.Result result) {

        boolean leavesOutMostRecords() {
            return result.ledger().count(LineLedger.Reason.OTHER_ARRAY) > result.check().keys();
        }
    }

    private final ImportTrials trials;

    /** Says why the first failed answer did not work. It is shown only if no answer works. */
    private String failure = "";

    private ImportAdvice(ImportTrials trials) {
        this.trials = trials;
    }

    /**
     * Returns the question with only the answers that work, the best one last.
     *
     * @param asked the options with which the import raised the question
     */
    public static ImportQuestion tried(
            ImportQuestion question, ImportOptions asked, ImportTrials trials) throws IOException {
        ImportAdvice advice = new ImportAdvice(trials);
        List<Solution> solutions = advice.solveEach(ImportQuestion.answersOf(question), asked);
        if (solutions.isEmpty()) {
            return new ImportQuestion(question.sentence() + advice.failure);
        }
        advice.offerAllArrays(solutions, asked);
        return new ImportQuestion(
                question.sentence() + solutions.getFirst().furtherQuestions,
                solutions.reversed().stream().map(solution -> toAnswer(solution, asked)).toList());
    }

    /** Returns the different solutions to which the answers lead, the best one first. */
    private List<Solution> solveEach(List<Answer> answers, ImportOptions asked) throws IOException {
        List<Solution> solutions = new ArrayList<>();
        Set<ImportOptions> seen = new HashSet<>();
        for (Answer answer : answers.reversed()) { // the likeliest first
            Solution solution = solve(answer, asked, MAX_FURTHER_QUESTIONS);
            if (solution != null && seen.add(solution.result.options())) {
                boolean best = solutions.isEmpty() || beats(solution, solutions.getFirst(), asked);
                solutions.add(best ? 0 : solutions.size(), solution);
            }
        }
        return solutions;
    }

    /**
     * Checks the file with an answer. If that raises a further question, calls itself for the
     * answers to that question, and keeps the best solution. Returns null if there is none.
     */
    private @Nullable Solution solve(Answer answer, ImportOptions asked, int questionsLeft)
            throws IOException {
        ImportOptions options = answer.options();
        String action = answer.action() + charsetSample(options, asked);
        InvalidInputException question;
        try {
            return new Solution(action, "", check(options));
        } catch (InvalidInputException e) {
            question = e;
        }
        // An answer to the further question must keep the options that were already chosen. Only
        // the key may change.
        List<Answer> furtherAnswers =
                ImportQuestion.answersOf(question).stream()
                        .filter(further -> further.options().includes(options.withoutKey()))
                        .toList();
        if (furtherAnswers.isEmpty() || questionsLeft == 0) {
            if (failure.isEmpty()) {
                failure = " It does not help to %s: %s".formatted(action, question.sentence());
            }
            return null;
        }
        Solution best = null;
        for (Answer further : furtherAnswers.reversed()) {
            if (best == null || mayBeat(further.options(), best, options)) {
                Solution solution = solve(further, options, questionsLeft - 1);
                if (solution != null && (best == null || beats(solution, best, options))) {
                    best = solution;
                }
            }
        }
        return best == null
                ? null
                : new Solution(
                        action + ", and " + best.action,
                        " Also, " + question.sentence() + best.furtherQuestions,
                        best.result);
    }

    /** Checks the whole file. If the options choose no key, finds the best one. */
    private ImportTrials.Result check(ImportOptions options) throws IOException {
        ImportTrials.Result result =
                options.choosesKeys() ? trials.check(options) : KeySuggestion.best(options, trials);
        if (result.check().keys() == 0) {
            throw new InvalidInputException("no record would be stored.");
        }
        return result;
    }

    /** Returns a sample of the text if an answer changes the charset, so the user can judge it. */
    private String charsetSample(ImportOptions options, ImportOptions asked) throws IOException {
        boolean same = options.agreesOn(asked, ImportOption.CHARSET);
        String sample = same ? "" : trials.sampleBeyondAscii(options);
        return sample.isEmpty() ? "" : ", which gives \"" + sample + "\"";
    }

    /**
     * Whether a solution should be preferred to a likelier one, because fewer records are lost or
     * incomplete with it.
     */
    private static boolean beats(Solution solution, Solution likelier, ImportOptions asked) {
        return mayBeat(solution.result.options(), likelier, asked)
                && solution.result.harmed() < likelier.result.harmed();
    }

    /**
     * Whether a solution with these options would be preferred to the likelier one, provided that
     * fewer records are lost or incomplete with it.
     *
     * <p>The numbers are comparable only if both solutions treat the same parts of the file as
     * records. A table without a header, for example, accepts every row, and even the fragments
     * that wrong quotes produce. A lower number is also no reason to replace a key that was chosen.
     */
    private static boolean mayBeat(ImportOptions options, Solution likelier, ImportOptions asked) {
        ImportOptions other = likelier.result.options();
        boolean sameRecords =
                options.agreesOn(other, ImportOption.HEADER, ImportOption.ARRAY)
                        && (!other.isHeaderless() || options.agreesOn(other, ImportOption.QUOTES));
        boolean replacesKey = other.agreesOnKey(asked) && !options.agreesOnKey(asked);
        return likelier.result.harmed() > 0 && sameRecords && !replacesKey;
    }

    /**
     * If the best solution takes one array of a JSON object and leaves others out, adds a solution
     * that stores each member of the object under its name.
     *
     * <p>The new solution becomes the best if the other arrays hold most of the records. The
     * solutions that leave out most records are then removed, unless the user has chosen a key.
     */
    private void offerAllArrays(List<Solution> solutions, ImportOptions asked) throws IOException {
        Solution best = solutions.getFirst();
        if (asked.has(ImportOption.ARRAY)
                || !best.result.ledger().has(LineLedger.Reason.OTHER_ARRAY)) {
            return;
        }
        Solution all = solve(JsonLayout.byNames(asked), asked, /* questionsLeft= */ 0);
        if (all == null || all.result.harmed() > 0) {
            return;
        }
        if (best.leavesOutMostRecords()) {
            solutions.removeIf(other -> !asked.choosesKeys() && other.leavesOutMostRecords());
            solutions.addFirst(all);
        } else {
            solutions.addLast(all);
        }
    }

    private static Answer toAnswer(Solution solution, ImportOptions asked) {
        ImportOptions options = solution.result.options();
        String key =
                options.has(ImportOption.KEY)
                        ? RecordSource.names(options.keyFields())
                        : "the record's number";
        boolean namesKey = !options.agreesOnKey(asked) && !options.has(ImportOption.KEY_NAMES);
        return new Answer(
                solution.action
                        + (namesKey ? ", with " + key + " as the key" : "")
                        + " ("
                        + solution.result.effect()
                        + ")",
                options);
    }
}
