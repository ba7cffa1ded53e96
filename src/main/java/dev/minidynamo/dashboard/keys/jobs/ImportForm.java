package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.importer.ImportOption;
import dev.minidynamo.importer.ImportOptions;

import org.jspecify.annotations.Nullable;
import org.springframework.util.MultiValueMap;
import org.springframework.util.StringUtils;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The choices for an import on the page.
 *
 * @param upload the id of the file in {@link Uploads}
 * @param options for an export, their prefix is the folder in which the user has begun
 * @param folders the {@link FileFolders#idOf ids} of the chosen folders; null if the user has not
 *     chosen yet
 */
public record ImportForm(
        String upload,
        ImportOptions options,
        boolean keepsExisting,
        @Nullable List<String> folders) {

    /**
     * Reads the fields of a request. An empty one is found out from the file, except the prefix.
     */
    public static ImportForm parse(MultiValueMap<String, String> fields) {
        ImportOptions options = ImportOptions.NONE;
        for (ImportOption option : ImportOption.values()) {
            options =
                    options.with(
                            option,
                            fields.getOrDefault(nameOf(option), List.of()).stream()
                                    .filter(value ->
                                            !value.isEmpty() || option == ImportOption.PREFIX)
                                    .toList());
        }
        if (options.has(ImportOption.KEY_NUMBER)) {
            // The form always sends it; it counts if the first list names no field.
            boolean hasOtherKey =
                    StringUtils.hasLength(fields.getFirst(nameOf(ImportOption.KEY)))
                            || options.has(ImportOption.KEY_NAMES);
            options = options.without(hasOtherKey ? ImportOption.KEY_NUMBER : ImportOption.KEY);
        }
        return new ImportForm(
                Objects.requireNonNullElse(fields.getFirst("upload"), ""),
                options,
                "keep".equals(fields.getFirst("existing")),
                fields.containsKey("folder")
                        ? fields.get("folder").stream().filter(id -> !id.isEmpty()).toList()
                        : null);
    }

    /** The parameter {@code key} would open a key. */
    private static String nameOf(ImportOption option) {
        return option == ImportOption.KEY ? "field" : option.word();
    }

    /** Returns the first choices for another file, which keep only the prefix. */
    public ImportForm ofFile(String id) {
        return new ImportForm(
                id,
                prefix() == null
                        ? ImportOptions.NONE
                        : ImportOptions.NONE.with(
                                ImportOption.PREFIX, options.text(ImportOption.PREFIX)),
                false,
                null);
    }

    public ImportForm with(ImportOptions other) {
        return new ImportForm(upload, other, keepsExisting, folders);
    }

    /** Returns this form with all of these folders chosen, or with none. */
    public ImportForm choosing(List<PageImport.Folder> offered, boolean all) {
        return new ImportForm(
                upload,
                options,
                keepsExisting,
                all ? offered.stream().map(PageImport.Folder::id).toList() : List.of());
    }

    /** Returns null if neither the user nor the page has chosen one. */
    public @Nullable String prefix() {
        return options.has(ImportOption.PREFIX) ? options.text(ImportOption.PREFIX) : null;
    }

    /** Returns the value of the option with this word, or an empty text. */
    public String value(String word) {
        return Stream.of(ImportOption.values())
                .filter(option -> option.word().equals(word))
                .map(options::text)
                .collect(Collectors.joining());
    }

    /** Whether any option is set beyond the key's fields or number and the prefix. */
    public boolean readsInOwnWay() {
        return !options.without(ImportOption.KEY)
                .without(ImportOption.KEY_NUMBER)
                .without(ImportOption.PREFIX)
                .given()
                .isEmpty();
    }

    /** Returns a text that is equal for two forms if they read the file in the same way. */
    public String reading() {
        return new ImportForm(upload, options.without(ImportOption.PREFIX), false, null).address();
    }

    /** Returns the address of the preview, relative to the dashboard. */
    public String address() {
        StringBuilder address =
                new StringBuilder("keys?import&upload=" + EncodedKey.encode(upload));
        BiConsumer<String, String> add =
                (name, value) ->
                        address.append('&')
                                .append(name)
                                .append('=')
                                .append(EncodedKey.encode(value));
        options.given()
                .forEach((option, values) ->
                        values.forEach(value -> add.accept(nameOf(option), value)));
        if (keepsExisting) {
            add.accept("existing", "keep");
        }
        if (folders != null) {
            add.accept("folder", "");
            folders.forEach(id -> add.accept("folder", id));
        }
        return address.toString();
    }
}
