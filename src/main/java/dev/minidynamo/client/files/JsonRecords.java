package dev.minidynamo.client.files;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.JsonCopy;
import dev.minidynamo.api.JsonLineReader;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads records in JSON: objects one after the other, arrays of them, or an object around an array.
 */
final class JsonRecords implements RecordReader {

    private static final JsonFactory JSON = new JsonFactory();

    /**
     * What the beginning of a file shows.
     *
     * @param array the field that has the records; null if no object is around them
     * @param firstNames the names of all fields at the top of the first record
     * @param fields the fields of the first record that can be a key
     */
    record Shape(@Nullable String array, Set<String> firstNames, List<String> fields) {}

    /** The fields of an object, as far as the beginning of the file has them. */
    private static final class Outline {

        final Set<String> names = new LinkedHashSet<>();
        final Set<String> scalars = new LinkedHashSet<>();

        /** The first element of each array of objects. */
        final Map<String, Outline> arrays = new LinkedHashMap<>();

        boolean has(@Nullable String field) {
            return field != null && RecordSource.find(field, scalars) != null;
        }

        Shape asShape(@Nullable String array) {
            return new Shape(array, names, List.copyOf(scalars));
        }

        void read(JsonParser parser, String path) {
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                JsonToken token = parser.nextToken();
                if (path.isEmpty()) {
                    names.add(name);
                }
                if (token == JsonToken.START_OBJECT) {
                    read(parser, path + name + ".");
                } else if (token == JsonToken.START_ARRAY) {
                    readArray(parser, path.isEmpty() ? name : null);
                } else {
                    scalars.add(path + name);
                }
            }
        }

        private void readArray(JsonParser parser, @Nullable String name) {
            JsonToken token = parser.nextToken();
            if (token == JsonToken.START_OBJECT && name != null) {
                arrays.computeIfAbsent(name, _ -> new Outline()).read(parser, "");
                token = parser.nextToken();
            }
            for (; token != JsonToken.END_ARRAY; token = parser.nextToken()) {
                parser.skipChildren();
            }
        }
    }

    /** Finds out where the records are; throws an {@link InvalidInputException} if that is open. */
    static Shape shapeOf(String head, ImportOptions options) {
        Outline first = new Outline();
        boolean alone = true;
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), head)) {
            JsonToken token = parser.nextToken();
            alone = token == JsonToken.START_OBJECT;
            if (alone || parser.nextToken() == JsonToken.START_OBJECT) {
                first.read(parser, "");
                alone &= parser.nextToken() == null;
            }
        } catch (JacksonException e) {
            // The beginning ends within the object, or the reader will report the error.
        }
        String array =
                options.array() == null
                        ? arrayOf(first, alone, options.keyField())
                        : options.array();
        return array == null
                ? first.asShape(null)
                : first.arrays.getOrDefault(array, new Outline()).asShape(array);
    }

    /**
     * Returns the field of the first object that has the records, or null if it is a record itself.
     */
    private static @Nullable String arrayOf(Outline first, boolean alone, @Nullable String key) {
        List<String> withKey =
                first.arrays.entrySet().stream()
                        .filter(array -> array.getValue().has(key))
                        .map(Map.Entry::getKey)
                        .toList();
        boolean isRecord =
                first.has(key) ? !alone || withKey.isEmpty() : !alone && withKey.isEmpty();
        boolean isExport = key == null && JsonLineReader.EXPORT_FIELDS.containsAll(first.names);
        if (isRecord || isExport || first.arrays.isEmpty()) {
            return null;
        }
        List<String> candidates = withKey.isEmpty() ? List.copyOf(first.arrays.keySet()) : withKey;
        if (candidates.size() > 1 || first.has(key)) {
            throw ambiguous(candidates);
        }
        return candidates.getFirst();
    }

    private static InvalidInputException ambiguous(List<String> arrays) {
        return new InvalidInputException(
                "it is not clear whether the records are in %s; name their field, as in --array=%s."
                        .formatted(
                                arrays.size() == 1
                                        ? RecordSource.names(arrays)
                                                + " or the object around it is one"
                                        : "one of the arrays " + RecordSource.names(arrays),
                                arrays.getFirst()));
    }

    private final FileText text;
    private final JsonParser parser;
    private final ImportOptions options;
    private final @Nullable String array;
    private boolean inWrapper;
    private boolean inArray;
    private boolean foundArray;
    private int line = 1;

    JsonRecords(FileText text, Shape shape, ImportOptions options) {
        this.text = text;
        this.parser = JSON.createParser(ObjectReadContext.empty(), text);
        this.options = options;
        this.array = shape.array;
    }

    @Override
    public int line() {
        return line;
    }

    @Override
    public @Nullable Item next() {
        try {
            text.beginRecord();
            return advance() ? read() : null;
        } catch (JacksonIOException e) {
            throw e;
        } catch (JacksonException e) {
            line = e.getLocation() == null ? line : e.getLocation().getLineNr();
            throw new InvalidInputException("invalid JSON: " + JsonLineReader.reasonOf(e) + ".");
        }
    }

    private Item read() {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw new InvalidInputException("a record must be an object, such as {\"id\":1}.");
        }
        Map<String, String> fields = new LinkedHashMap<>();
        return new Item(JsonCopy.of(parser, fields::put), fields);
    }

    /** Moves to the first token of the next record; returns false at the end of the file. */
    private boolean advance() {
        for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
            line = parser.currentTokenLocation().getLineNr();
            if (inArray && token == JsonToken.END_ARRAY) {
                inArray = false;
            } else if (inArray) {
                return true;
            } else if (inWrapper) {
                passFieldOfWrapper(token);
            } else if (token == JsonToken.START_ARRAY) {
                inArray = true;
            } else if (token == JsonToken.START_OBJECT && array != null) {
                inWrapper = true;
                foundArray = false;
            } else {
                return true;
            }
        }
        return false;
    }

    private void passFieldOfWrapper(JsonToken token) {
        if (token == JsonToken.END_OBJECT) {
            inWrapper = false;
            if (!foundArray) {
                throw new InvalidInputException("the object has no array \"" + array + "\".");
            }
            return;
        }
        String name = parser.currentName();
        if (parser.nextToken() == JsonToken.START_ARRAY && name.equals(array)) {
            inArray = true;
            foundArray = true;
        } else if (parser.currentToken() == JsonToken.START_ARRAY) {
            skipOtherArray(name);
        } else {
            parser.skipChildren();
        }
    }

    /** Success means that no records were left out, unless the user has chosen the array. */
    private void skipOtherArray(String name) {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            text.beginRecord();
            if (parser.currentToken() == JsonToken.START_OBJECT && options.array() == null) {
                if (RecordSource.find(String.valueOf(options.keyField()), read().fields().keySet())
                        != null) {
                    throw ambiguous(List.of(String.valueOf(array), name));
                }
            } else {
                parser.skipChildren();
            }
        }
    }
}
