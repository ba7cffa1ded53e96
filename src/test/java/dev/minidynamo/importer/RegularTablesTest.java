package dev.minidynamo.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.minidynamo.api.KeyLimits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Random tables by RFC 4180, with cells of any text. {@code -Dimport.seeds} sets their number, and
 * {@code -Dimport.firstSeed} chooses others.
 */
@Execution(ExecutionMode.CONCURRENT)
class RegularTablesTest {

    private static final List<String> PIECES =
            List.of(
                    "# ",
                    "#",
                    "\"",
                    "\\\"",
                    "\\",
                    ",",
                    ";",
                    "|",
                    "\t",
                    "\n",
                    "\r\n",
                    "\r",
                    " ",
                    "ID",
                    "id, name",
                    ";id;",
                    "(2 rows)",
                    "{",
                    "//",
                    "2021",
                    "7",
                    "oak",
                    "\uFEFF",
                    "\uFDD0",
                    "\uFFFD",
                    "🐀");

    /**
     * Matches a cell that has "id" next to a separator. A table of one column with such a cell is
     * ambiguous: it can also be read as a table with another separator, below the title "id".
     */
    private static final Pattern OTHER_HEADER = Pattern.compile("(?i)id\\W*[;|\t]|[;|\t]\\W*id");

    /**
     * The seed of a table that is separated by semicolons, but can also be read as a valid table
     * that is separated by commas.
     */
    private static final long TWO_GRIDS_SEED = 705376;

    private final List<Map<String, String>> records = new ArrayList<>();
    private final Map<String, Object> stored = new LinkedHashMap<>();
    private Random random;
    private String table;

    @Test
    void aRegularTableIsSimplyReadAndItsAdviceKeepsEveryRecord() throws IOException {
        long first = Long.getLong("import.firstSeed", 0);
        LongStream seeds = LongStream.range(first, first + Long.getLong("import.seeds", 200));
        for (long seed : LongStream.concat(LongStream.of(TWO_GRIDS_SEED), seeds).toArray()) {
            random = Random.from(new SplittableRandom(seed));
            generate();
            try {
                isReadWithItsKey();
                isAdvisedWithoutLoss();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "seed " + seed + ": " + JsonMapper.shared().writeValueAsString(table), e);
            }
        }
    }

    private void isReadWithItsKey() throws IOException {
        ImportOptions options = ImportOptions.NONE.with(ImportOption.KEY, "id");
        trials().check(
                        random.nextBoolean()
                                ? options
                                : options.with(ImportOption.SKIP_INVALID, ImportOptions.ON));
        Map<String, Object> expected = new LinkedHashMap<>();
        records.forEach(record -> expected.put(record.get("id").strip(), record));
        assertThat(stored).isEqualTo(expected);
    }

    private void isAdvisedWithoutLoss() throws IOException {
        ImportQuestion question =
                catchThrowableOfType(
                        ImportQuestion.class, () -> trials().check(ImportOptions.NONE));
        List<ImportQuestion.Answer> answers =
                ImportQuestion.answersOf(
                        ImportAdvice.tried(question, ImportOptions.NONE, trials()));
        assertThat(answers).isNotEmpty();
        for (ImportQuestion.Answer answer : answers) {
            trials().check(answer.options());
            assertThat(answer.action()).contains("records kept: " + stored.size() + " of ");
        }
        if (records.getFirst().size() == 1 && table.matches("(?s).*[;|\t].*")) {
            // Without a key, the file may be read as a wider table below a title. If records are
            // lost that way, the answer has to say so.
            if (stored.size() < records.size()) {
                assertThat(answers.getLast().action()).doesNotEndWith(" of " + stored.size() + ")");
            }
        } else if (answers.getLast().options().has(ImportOption.HEADER)) {
            assertThat(stored).as("%s", answers).hasSize(records.size() + 1);
        } else {
            assertThat(stored.values()).as("%s", answers).containsExactlyElementsOf(records);
        }
    }

    private ImportTrials trials() {
        return new ImportTrials(
                () -> new ByteArrayInputStream(table.getBytes(StandardCharsets.UTF_8)),
                KeyLimits.MAX_VALUE_BYTES,
                false,
                () -> {
                    stored.clear();
                    return (entry, _, _) ->
                            stored.put(
                                    new String(entry.key(), StandardCharsets.UTF_8),
                                    JsonMapper.shared()
                                            .readValue(
                                                    entry.values().getFirst().bytes(), Map.class));
                });
    }

    private void generate() {
        List<String> names =
                new ArrayList<>(
                        List.of("id", "name", "1990", "size, net")
                                .subList(0, random.nextInt(1, 5)));
        Collections.shuffle(names, random);
        String separator =
                names.size() == 1 ? "," : List.of(",", ",", ";", "|").get(random.nextInt(4));
        List<String> lines = new ArrayList<>(List.of(row(names, separator)));
        records.clear();
        for (int rows = random.nextInt(1, 9); records.size() < rows; ) {
            Map<String, String> record = new LinkedHashMap<>();
            for (String name : names) {
                boolean repeats = !records.isEmpty() && random.nextInt(4) == 0;
                record.put(name, repeats ? records.getLast().get(name) : anyText());
            }
            if (!record.get("id").isBlank()
                    && (names.size() > 1 || !OTHER_HEADER.matcher(record.get("id")).find())) {
                records.add(record);
                lines.add(row(List.copyOf(record.values()), separator));
            }
        }
        String end = random.nextBoolean() ? "\n" : "\r\n";
        table = String.join(end, lines) + (random.nextBoolean() ? end : "");
    }

    private String anyText() {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            text.append(
                    random.nextInt(5) > 0
                            ? PIECES.get(random.nextInt(PIECES.size()))
                            : Character.toString(
                                    random.nextInt(
                                            1,
                                            random.nextBoolean() ? 256 : Character.MIN_SURROGATE)));
        }
        return text.toString();
    }

    private String row(List<String> cells, String separator) {
        return cells.stream()
                .map(cell ->
                        cell.chars().anyMatch(c -> ("\"\r\n" + separator).indexOf(c) >= 0)
                                        || random.nextInt(5) == 0
                                ? '"' + cell.replace("\"", "\"\"") + '"'
                                : cell)
                .collect(Collectors.joining(separator));
    }
}
