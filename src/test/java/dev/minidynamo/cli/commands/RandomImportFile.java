package dev.minidynamo.cli.commands;

import tools.jackson.databind.json.JsonMapper;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A random table or JSON file, with the irregularities that real files have, and the records that
 * an import should find in it.
 */
final class RandomImportFile {

    private static final List<String> WORDS =
            List.of(
                    "Saw",
                    "big saw",
                    "Zoë",
                    "12\"",
                    "\"Handy\" drill",
                    "a,b",
                    "a;b",
                    "x|y",
                    "C:\\tools",
                    "ID",
                    "");

    /**
     * The JSON of each record, by its id. If several records have the same id, the last is kept.
     */
    final Map<String, String> records = new LinkedHashMap<>();

    /** The number of lines in a table that are not blank, or the number of objects in JSON. */
    int units;

    /** Whether something is in the file that the summary has to mention. */
    boolean hasAdditions;

    /** Whether the user names the key; otherwise the command has to advise one. */
    final boolean keyIsGiven;

    final String text;

    private final RandomGenerator random;
    private final List<String> lines = new ArrayList<>();
    private char separator;
    private String quotes = "";

    RandomImportFile(long seed) {
        random = new SplittableRandom(seed);
        keyIsGiven = random.nextBoolean();
        text = sometimes(3) ? json() : table();
    }

    private boolean sometimes(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void addition(String line) {
        lines.add(line);
        hasAdditions = true;
    }

    private String idOf(int row) {
        boolean repeats = keyIsGiven && row > 1 && sometimes(15);
        hasAdditions |= repeats;
        return String.valueOf(100 + (repeats ? 1 : row));
    }

    // ---- tables

    private String table() {
        separator = any(List.of(',', ';', '\t', '|'));
        quotes = separator == '\t' && sometimes(2) ? "none" : sometimes(5) ? "backslash" : "double";
        boolean headerless = !keyIsGiven && sometimes(3);
        List<String> header =
                new ArrayList<>(
                        List.of("id", "name", "shelf", "note").subList(0, random.nextInt(3, 5)));
        if (!headerless && sometimes(4)) {
            addition(
                    any(
                            List.of(
                                    "Tools",
                                    "Stock of tools, May",
                                    "# exported by hand",
                                    "Tools"
                                            + String.valueOf(separator)
                                                    .repeat(header.size() - 1))));
            lines.addAll(sometimes(2) ? List.of("") : List.of());
        }
        if (!headerless) {
            lines.add(row(header));
        }
        int rows = random.nextInt(4, 14);
        for (int i = 1; i <= rows; i++) {
            addRecord(idOf(i), header, headerless, i > 2);
            if (i > 2 && sometimes(12)) {
                String other =
                        any(
                                List.of(
                                        "",
                                        "# checked in May",
                                        headerless ? "" : row(header),
                                        keyIsGiven ? row(List.of("", "Total", "7")) : ""));
                lines.add(other);
                hasAdditions |= !other.isEmpty();
            }
        }
        String end = any(List.of("\n", "\r\n"));
        // Without a header, a row of one cell is a record.
        String last =
                sometimes(6)
                        ? any(
                                List.of(
                                        headerless ? "" : "(" + rows + " rows)" + end,
                                        "999" + separator + "Sa"))
                        : "";
        hasAdditions |= !last.isEmpty();
        String table = String.join(end, lines) + end + last;
        units = (int) table.lines().count();
        return table;
    }

    private void addRecord(String id, List<String> header, boolean headerless, boolean mayBeOdd) {
        List<String> cells = new ArrayList<>(List.of(id));
        while (cells.size() < header.size()) {
            cells.add(cells.size() == 2 ? "S" + random.nextInt(9) : any(WORDS));
        }
        if (mayBeOdd && !quotes.equals("none") && sometimes(15)) {
            cells.set(1, "two\nlines");
            hasAdditions = true;
        }
        Map<String, String> record = new LinkedHashMap<>();
        for (int i = 0; i < cells.size(); i++) {
            record.put(headerless ? "column " + (i + 1) : header.get(i), cells.get(i));
        }
        records.put(id, JsonMapper.shared().writeValueAsString(record));
        lines.add(row(cells));
    }

    private String row(List<String> cells) {
        return cells.stream()
                .map(this::quoted)
                .collect(Collectors.joining(String.valueOf(separator)));
    }

    private String quoted(String cell) {
        if (quotes.equals("none")
                || cell.chars().noneMatch(c -> c == separator || c == '"' || c == '\n')) {
            return cell;
        }
        return '"' + cell.replace("\"", quotes.equals("double") ? "\"\"" : "\\\"") + '"';
    }

    // ---- JSON

    private String json() {
        boolean byName = !keyIsGiven && sometimes(3);
        for (int i = random.nextInt(3, 9); i > 0; i--) {
            String id = idOf(i);
            String parts = sometimes(4) ? ",\"parts\":[{\"size\":1}]" : "";
            String record =
                    "{%s\"name\":%s,\"price\":1.50%s}"
                            .formatted(
                                    byName ? "" : "\"id\":" + id + ",",
                                    JsonMapper.shared().writeValueAsString(any(WORDS)),
                                    parts);
            records.put(id, record);
            lines.add(byName ? "\"" + id + "\":" + record : record);
            if (keyIsGiven && sometimes(10)) {
                addition("{\"name\":\"no id\"}");
            }
        }
        units = lines.size();
        String array = "[\n" + String.join(",\n", lines) + "\n]";
        if (byName) {
            return "{\n" + String.join(",\n", lines) + "\n}";
        }
        return switch (random.nextInt(6)) {
            case 0 -> String.join("\n", lines);
            case 1 -> array;
            case 2 -> "{\"count\":3,\"items\":" + array + "}";
            case 3 -> "{\"status\":\"ok\",\"data\":{\"total\":3,\"items\":" + array + "}}";
            case 4 -> "{\"id\":\"page 1\",\"items\":" + array + "}";
            default -> {
                units++;
                hasAdditions = true;
                yield "{\"items\":" + array + ",\"links\":[{\"next\":2}]}";
            }
        };
    }
}
