package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.importer.ImportQuestion.Answer;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds a key with which no record is lost. Fields that are unique in the first records are the
 * candidates, and each candidate is checked against the whole file. If none passes, the number of
 * the record is the key, which is always unique.
 */
public final class KeySuggestion {

    private static final Pattern USUAL_NAME = Pattern.compile("(?i)id|key|code|pk");

    /** The maximum number of fields in a suggested key. A key with more fields is not useful. */
    private static final int MAX_FIELDS = 4;

    /**
     * The maximum number of fields that are considered for the key. It limits the work for a very
     * wide table.
     */
    private static final int MAX_CANDIDATES = 100;

    /** The maximum number of keys that are tried. Each trial can cost a pass over the file. */
    private static final int MAX_TRIALS = 5;

    /** Matches a text that is useful as a key: it has one line, and is not too long. */
    private static final Pattern USEFUL_TEXT = Pattern.compile("\\P{Cc}{1,200}");

    /** Thrown to end the trial of a candidate key as soon as two records have the same key. */
    private static final class RepeatedKeyException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private KeySuggestion() {}

    /**
     * Finds the best key for options that choose none, and returns the result of checking the file
     * with this key.
     *
     * @throws ImportQuestion if something else has to be settled first
     */
    public static ImportTrials.Result best(ImportOptions options, ImportTrials trials)
            throws IOException {
        ImportOptions numbered = options.with(ImportOption.KEY_NUMBER, ImportOptions.ON);
        try {
            ImportTrials.Result all = null;
            for (List<String> fields : candidates(trials.firstRecords(numbered))) {
                ImportTrials.Result result = null;
                try {
                    result =
                            trials.check(
                                    options.with(ImportOption.KEY, fields),
                                    (_, _, isNew) -> {
                                        if (!isNew) {
                                            throw new RepeatedKeyException();
                                        }
                                    });
                    if (result.lost() == 0) {
                        return result;
                    }
                } catch (RepeatedKeyException e) {
                    continue;
                } catch (InvalidInputException e) {
                    // The check below, with the record's number as the key, shows whether this key
                    // or the file is at fault.
                }
                all = all == null ? trials.check(numbered) : all;
                if (result != null && result.lost() == all.lost()) {
                    return result;
                }
            }
            return all == null ? trials.check(numbered) : all;
        } catch (ImportQuestion question) {
            throw new ImportQuestion(
                    question.sentence(),
                    ImportQuestion.answersOf(question).stream()
                            .map(answer ->
                                    new Answer(
                                            answer.action(),
                                            answer.options().without(ImportOption.KEY_NUMBER)))
                            .toList());
        }
    }

    private static List<List<String>> candidates(List<Map<String, String>> records) {
        List<String> filled =
                records.stream()
                        .limit(1)
                        .flatMap(first -> first.keySet().stream())
                        .sorted(Comparator.comparing(name -> !isUsualName(name)))
                        .limit(MAX_CANDIDATES)
                        .filter(name -> USEFUL_TEXT.matcher(name).matches())
                        .filter(name ->
                                records.stream()
                                        .map(record -> record.getOrDefault(name, "").strip())
                                        .allMatch(USEFUL_TEXT.asMatchPredicate()))
                        .toList();
        Stream<List<String>> single = filled.stream().map(List::of);
        Stream<List<String>> leading =
                IntStream.rangeClosed(2, Math.min(MAX_FIELDS, filled.size()))
                        .mapToObj(count -> filled.subList(0, count));
        return Stream.concat(single, leading)
                .filter(fields -> isUnique(fields, records))
                .limit(MAX_TRIALS)
                .toList();
    }

    static boolean isUsualName(String name) {
        return USUAL_NAME.matcher(name).matches();
    }

    private static boolean isUnique(List<String> fields, List<Map<String, String>> records) {
        Set<List<String>> seen = new HashSet<>();
        return records.stream()
                .allMatch(record ->
                        seen.add(
                                fields.stream()
                                        .map(name -> record.getOrDefault(name, "").strip())
                                        .toList()));
    }
}
