package dev.minidynamo.importer;

import dev.minidynamo.api.JsonLineReader;
import dev.minidynamo.importer.ImportQuestion.Answer;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The place of the records in a JSON file: at the top level, in an array, or as the members of an
 * object.
 */
final class JsonLayout implements RecordLayout {

    /**
     * The maximum number of paths or names that a question offers. More would not fit into a
     * message.
     */
    private static final int MAX_ANSWERS = 3;

    /** The name of the array that has the records of a GeoJSON layer. */
    private static final String FEATURES = "features";

    private final ImportOptions options;

    /** The names of the top-level fields of the first object. */
    private final Set<String> names = new LinkedHashSet<>();

    /** The names of those top-level fields whose values are objects. */
    private final Set<String> objects = new LinkedHashSet<>();

    /**
     * The field names of the first object in each array, by the path of the array. The empty path
     * has the field names of the first object of the file.
     */
    private final Map<String, Set<String>> fieldsByPath = new LinkedHashMap<>();

    /** Whether the file is one object, as far as its beginning shows. */
    private boolean alone = true;

    /** The path of the records; empty if they are at the top. */
    private final String path;

    JsonLayout(String head, ImportOptions options) {
        this.options = options;
        try (JsonParser parser = JsonRecords.JSON.createParser(ObjectReadContext.empty(), head)) {
            alone = parser.nextToken() == JsonToken.START_OBJECT;
            if (alone || parser.nextToken() == JsonToken.START_OBJECT) {
                outline(parser, "", "");
                alone &= parser.nextToken() == null;
            }
        } catch (JacksonException e) {
            // Either the beginning of the file ends within the object, or the JSON is invalid,
            // which the reader of the records reports later.
        }
        List<String> withKey = arraysWithKey();
        boolean wrapped =
                !hasKey("")
                        && withKey.size() == 1
                        && names.contains(withKey.getFirst())
                        && head.stripLeading().startsWith("{");
        this.path =
                options.has(ImportOption.ARRAY) || !wrapped
                        ? options.text(ImportOption.ARRAY)
                        : withKey.getFirst();
    }

    /**
     * Records the field names of the object that the parser is in, and of the objects and arrays
     * inside it.
     *
     * @param array the path of the array that contains this object
     * @param within the path from the array's element to this object, with a final dot
     */
    private void outline(JsonParser parser, String array, String within) {
        Set<String> fields = fieldsByPath.computeIfAbsent(array, _ -> new LinkedHashSet<>());
        boolean top = array.isEmpty() && within.isEmpty();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            JsonToken token = parser.nextToken();
            if (top) {
                names.add(name);
            }
            if (top && token == JsonToken.START_OBJECT) {
                objects.add(name);
            }
            if (token == JsonToken.START_OBJECT) {
                outline(parser, array, within + name + ".");
            } else if (token == JsonToken.START_ARRAY) {
                token = parser.nextToken();
                if (token == JsonToken.START_OBJECT) {
                    outline(parser, JsonRecords.below(array, within + name), "");
                    token = parser.nextToken();
                }
                for (; token != JsonToken.END_ARRAY; token = parser.nextToken()) {
                    parser.skipChildren();
                }
            } else {
                fields.add(within + name);
            }
        }
    }

    boolean isExport() {
        return JsonLineReader.EXPORT_FIELDS.containsAll(names);
    }

    /**
     * Whether the file has one record after the other at its top level, so that no later record can
     * change the layout.
     */
    boolean isSequence() {
        return !alone && path.isEmpty();
    }

    private List<String> fieldsAt(String array) {
        return List.copyOf(
                fieldsByPath.getOrDefault(array.equals(JsonRecords.TOP) ? "" : array, Set.of()));
    }

    private boolean hasKey(String array) {
        return RecordSource.hasKey(fieldsAt(array), options);
    }

    private Stream<String> arrays() {
        return fieldsByPath.keySet().stream().filter(array -> !array.isEmpty());
    }

    private List<String> arraysWithKey() {
        return arrays().filter(this::hasKey).toList();
    }

    // ---- questions

    @Override
    public @Nullable ImportQuestion question() {
        if (options.has(ImportOption.KEY_NAMES)
                || (options.choosesKeys() && options.has(ImportOption.ARRAY))) {
            return null;
        }
        if (options.has(ImportOption.KEY_NUMBER)) {
            return candidates().isEmpty() && (names.isEmpty() || !looksLikeNames())
                    ? null
                    : new ImportQuestion(
                            "it is one object, and it is not clear where the records are.",
                            suggestions(options));
        }
        List<String> withKey = arraysWithKey();
        if (options.has(ImportOption.KEY) && withKey.isEmpty() && isGeoJsonLayer()) {
            return aboutLayer();
        }
        if (!withKey.isEmpty() && path.isEmpty() && (alone || !hasKey(""))) {
            List<String> places = new ArrayList<>(withKey.stream().limit(MAX_ANSWERS).toList());
            places.addAll(hasKey("") ? List.of("") : List.of());
            return whichOf(places, options);
        }
        // There is nothing to ask here. If a record lacks the key, or if the JSON is invalid, the
        // reader of the records reports that later.
        if (options.has(ImportOption.KEY) && (!alone || hasKey(path) || names.isEmpty())) {
            return null;
        }
        String lacking =
                options.has(ImportOption.KEY)
                        ? "the first record has no field "
                                + RecordSource.names(options.keyFields())
                                + "; "
                        : "";
        String has =
                looksLikeNames() && path.isEmpty()
                        ? "it is one object, with names such as "
                                + RecordSource.names(names.stream().limit(MAX_ANSWERS).toList())
                        : "it has the fields "
                                + RecordSource.names(
                                        fieldsAt(candidates().stream().findFirst().orElse(path)));
        return new ImportQuestion(lacking + has + ".", suggestions(options.withoutKey()));
    }

    private boolean isGeoJsonLayer() {
        return alone
                && fieldsAt(FEATURES).stream()
                        .anyMatch(field ->
                                field.startsWith("geometry.") || field.startsWith("properties."));
    }

    /**
     * Asks what to store of a GeoJSON layer. The layer itself often has a field such as "name",
     * while the user means the property of the same name in each of its features.
     */
    private ImportQuestion aboutLayer() {
        ImportOptions features = options.with(ImportOption.ARRAY, FEATURES);
        ImportOptions byProperty =
                features.with(
                        ImportOption.KEY,
                        options.keyFields().stream().map(field -> "properties." + field).toList());
        List<Answer> answers = new ArrayList<>();
        if (hasKey("")) {
            answers.add(
                    new Answer(
                            "store the whole layer as one value",
                            options.with(ImportOption.ARRAY, JsonRecords.TOP)));
        }
        answers.add(new Answer("store each feature", features.withoutKey()));
        if (RecordSource.hasKey(fieldsAt(FEATURES), byProperty)) {
            answers.add(new Answer("store each feature", byProperty));
        }
        return new ImportQuestion(
                "it is a layer of GeoJSON, whose features have the fields "
                        + RecordSource.names(fieldsAt(FEATURES))
                        + ".",
                answers);
    }

    /** Asks at which of these paths the records are. The first is the likeliest. */
    static ImportQuestion whichOf(List<String> paths, ImportOptions options) {
        List<String> places = new ArrayList<>();
        List<Answer> answers = new ArrayList<>();
        for (String one : paths) {
            places.add(one.isEmpty() ? "at the top" : "in \"" + one + "\"");
            answers.addFirst(
                    new Answer(
                            "store the objects " + places.getLast(),
                            options.with(
                                    ImportOption.ARRAY, one.isEmpty() ? JsonRecords.TOP : one)));
        }
        return new ImportQuestion(
                "it is not clear where the records are. The key's field is in the objects "
                        + String.join(", and ", places)
                        + ".",
                answers);
    }

    /** Returns the outermost arrays of a file that is one object. */
    private List<String> candidates() {
        return options.has(ImportOption.ARRAY) || !alone
                ? List.of()
                : arrays().filter(
                                array -> arrays().noneMatch(outer -> array.startsWith(outer + ".")))
                        .limit(MAX_ANSWERS)
                        .toList();
    }

    /**
     * Whether the records seem to be the members of an object, each under its name. This is assumed
     * if the members resemble each other, or if the file has no other likely place for records.
     */
    private boolean looksLikeNames() {
        if (options.has(ImportOption.ARRAY)) {
            return fieldsAt(path).isEmpty();
        }
        if (arrays().findAny().isEmpty()) {
            return alone
                    && (objects.size() == names.size()
                            || names.stream().noneMatch(KeySuggestion::isUsualName));
        }
        List<String> inner =
                Stream.concat(fieldsAt("").stream(), arrays())
                        .map(field -> field.substring(field.indexOf('.') + 1))
                        .toList();
        return alone
                && objects.size() > 1
                && objects.size() == names.size()
                && inner.stream().distinct().count() * 3 <= inner.size() * 2L;
    }

    static Answer byNames(ImportOptions chosen) {
        return new Answer(
                "store each member of the object under its name",
                chosen.withoutKey().with(ImportOption.KEY_NAMES, ImportOptions.ON));
    }

    private List<Answer> suggestions(ImportOptions chosen) {
        if (looksLikeNames()) {
            return List.of(byNames(chosen));
        }
        if (candidates().isEmpty()) {
            return List.of(new Answer("store each record", chosen));
        }
        return candidates().reversed().stream()
                .map(array ->
                        new Answer(
                                "store each record in \"" + array + "\"",
                                chosen.with(ImportOption.ARRAY, array)))
                .toList();
    }

    @Override
    public boolean lacksOnlyKey() {
        return !options.choosesKeys() && suggestions(options).size() == 1;
    }

    // ---- reading

    @Override
    public String description() {
        String where = options.has(ImportOption.KEY_NAMES) ? "object" : "array";
        return "records in JSON"
                + (path.isEmpty() || path.equals(JsonRecords.TOP)
                        ? ""
                        : ", in the " + where + " \"" + path + "\"");
    }

    @Override
    public String noun() {
        return "field";
    }

    @Override
    public List<String> fields() {
        return fieldsAt(path);
    }

    @Override
    public RecordReader open(FileText text, LineLedger ledger) {
        return new JsonRecords(text, path, options, ledger);
    }
}
