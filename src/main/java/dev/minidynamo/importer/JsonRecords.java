package dev.minidynamo.importer;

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

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the records at a path of a file of JSON. The path leads through objects, and through each
 * element of the arrays on its way.
 */
final class JsonRecords implements RecordReader {

    static final JsonFactory JSON = new JsonFactory();

    /** The path with which a user says that the records are at the top. */
    static final String TOP = ".";

    private static final String NO_OBJECT = "a record must be an object, such as {\"id\":1}.";

    /** An object or an array that the parser is in. */
    private record Level(String path, boolean isArray) {}

    private final FileText text;
    private final JsonParser parser;
    private final String path;
    private final ImportOptions options;
    private final boolean byName;

    /**
     * Whether the path was guessed, and not chosen by the user. If the key's field then also occurs
     * in another place, the user is asked.
     */
    private final boolean guessed;

    private final LineLedger ledger;
    private final Deque<Level> levels = new ArrayDeque<>();

    /** Whether the path has been found in the top-level value that is being read. */
    private boolean found;

    private int line = 1;

    JsonRecords(FileText text, String path, ImportOptions options, LineLedger ledger) {
        this.text = text;
        this.parser = JSON.createParser(ObjectReadContext.empty(), text);
        this.path = path.equals(TOP) ? "" : path;
        this.options = options;
        this.byName = options.has(ImportOption.KEY_NAMES);
        this.guessed = options.has(ImportOption.KEY) && !options.has(ImportOption.ARRAY);
        this.ledger = ledger;
    }

    /**
     * Whether these bytes contain a complete JSON object, followed by the beginning of a second
     * object.
     */
    static boolean hasSecondObject(byte[] head, int length) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), head, 0, length)) {
            return parser.nextToken() == JsonToken.START_OBJECT
                    && parser.skipChildren().nextToken() == JsonToken.START_OBJECT;
        } catch (JacksonException notYet) {
            return false;
        }
    }

    static String below(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    @Override
    public int line() {
        return line;
    }

    @Override
    public @Nullable Item next() {
        try {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                text.beginRecord();
                line = parser.currentTokenLocation().getLineNr();
                Item item =
                        switch (token) {
                            case PROPERTY_NAME -> null;
                            case END_ARRAY, END_OBJECT -> leave();
                            default -> enter(token);
                        };
                if (item != null) {
                    return item;
                }
            }
            return null;
        } catch (JacksonIOException e) {
            throw e;
        } catch (JacksonException e) {
            line = e.getLocation() == null ? line : e.getLocation().getLineNr();
            throw new InvalidInputException(JsonLineReader.sentenceOf(e));
        }
    }

    private @Nullable Item leave() {
        levels.pop();
        if (!levels.isEmpty() || found || path.isEmpty()) {
            return null;
        }
        return Item.withFlaw(
                "the object has no %s \"%s\".".formatted(byName ? "object" : "array", path));
    }

    /**
     * Handles the JSON value that begins at this token. Returns the value as a record if it lies
     * where the records are, and otherwise returns null.
     */
    private @Nullable Item enter(JsonToken token) {
        Level parent = levels.peek();
        if (parent == null) {
            found = false;
            boolean isRecord =
                    token.isScalarValue()
                            || (path.isEmpty() && !byName && token == JsonToken.START_OBJECT);
            return isRecord ? record() : descend("", token);
        }
        if (!parent.isArray) {
            return byName && parent.path.equals(path)
                    ? member()
                    : descend(below(parent.path, parser.currentName()), token);
        }
        if (parent.path.equals(path) && !(byName && token == JsonToken.START_OBJECT)) {
            return record();
        }
        boolean onTheWay = parent.path.isEmpty() || (path + ".").startsWith(parent.path + ".");
        if (onTheWay || token != JsonToken.START_OBJECT) {
            return descend(parent.path, token);
        }
        if (!guessed) {
            parser.skipChildren();
        } else if (RecordSource.hasKey(record().fields().keySet(), options)) {
            throw JsonLayout.whichOf(List.of(path, parent.path), options);
        }
        ledger.add(LineLedger.Reason.OTHER_ARRAY, line, 1);
        return null;
    }

    /** Enters a value that is not a record, because it may contain records. */
    private @Nullable Item descend(String at, JsonToken token) {
        found |=
                at.equals(path)
                        && token == (byName ? JsonToken.START_OBJECT : JsonToken.START_ARRAY);
        if (token.isStructStart()) {
            levels.push(new Level(at, token == JsonToken.START_ARRAY));
        } else if (guessed && levels.size() == 1 && RecordSource.hasKey(List.of(at), options)) {
            throw JsonLayout.whichOf(List.of(path, ""), options);
        }
        return null;
    }

    private Item record() {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            parser.skipChildren();
            return Item.withFlaw(NO_OBJECT);
        }
        Map<String, String> fields = new LinkedHashMap<>();
        return new Item(JsonCopy.of(parser, fields::put), fields, null, false, null);
    }

    private Item member() {
        String name = parser.currentName();
        byte[] json = JsonCopy.of(parser, (_, _) -> {});
        return name.isEmpty()
                ? Item.withFlaw("a record has an empty name.")
                : new Item(json, Map.of(), name, false, null);
    }
}
