package dev.minidynamo.client.files;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Suggests the fields of the key, from the first records of a file. */
final class KeySuggestion {

    private static final Pattern USUAL_NAME = Pattern.compile("(?i)id|key|code|pk");

    /** A key of more fields is not useful. */
    private static final int MAX_FIELDS = 4;

    /** Bounds the work for a very wide table. */
    private static final int MAX_CANDIDATES = 100;

    private KeySuggestion() {}

    /**
     * Returns the answer that stores each record under fields that are filled and unique, if there
     * are such; none if the records have no field.
     */
    static List<ImportQuestion.Answer> answers(
            List<String> names,
            List<Map<String, String>> records,
            ImportOptions options,
            String how) {
        if (names.isEmpty()) {
            return List.of();
        }
        List<String> fields = fields(names, records);
        ImportOptions chosen =
                options.without(ImportOption.KEY_NAMES).with(ImportOption.KEY, fields);
        return List.of(
                new ImportQuestion.Answer(how + " under " + RecordSource.names(fields), chosen));
    }

    private static List<String> fields(List<String> names, List<Map<String, String>> records) {
        List<String> candidates =
                names.stream()
                        .sorted(Comparator.comparing(name -> !isUsualName(name)))
                        .limit(MAX_CANDIDATES)
                        .toList();
        List<String> filled =
                candidates.stream()
                        .filter(name ->
                                records.stream()
                                        .noneMatch(
                                                record -> record.getOrDefault(name, "").isBlank()))
                        .toList();
        Stream<List<String>> single = filled.stream().map(List::of);
        Stream<List<String>> leading =
                IntStream.rangeClosed(2, Math.min(MAX_FIELDS, filled.size()))
                        .mapToObj(count -> filled.subList(0, count));
        return Stream.concat(single, leading)
                .filter(fields -> isUnique(fields, records))
                .findFirst()
                .orElseGet(() -> List.of((filled.isEmpty() ? candidates : filled).getFirst()));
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
