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
 * @param options how to read the file. If the file is an export, the option {@code prefix} is the
 *     folder from which the user has started the import
 * @param folders the {@link FileFolders#idOf ids} of the chosen folders; null if the user has not
 *     chosen yet
 */
public record ImportForm(
        String upload,
        ImportOptions options,
        boolean keepsExisting,
        @Nullable List<String> folders) {

    /**
     * Reads the fields of a request. An option whose field is empty is left unset, so that it is
     * detected from the file. Only the prefix may be set to an empty text.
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
            // The form sends key-number as a hidden field. It applies only if the user has chosen
            // no other source for the keys.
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

    /**
     * Returns the parameter name of an option. The option {@code key} is sent as {@code field},
     * because on this page the parameter {@code key} opens a key in the editor.
     */
    private static String nameOf(ImportOption option) {
        return option == ImportOption.KEY ? "field" : option.word();
    }

    /** Returns the initial form for another uploaded file. Only the prefix is carried over. */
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

    /**
     * Returns the prefix; null if the user has not entered one and the page has not suggested one.
     */
    public @Nullable String prefix() {
        return options.has(ImportOption.PREFIX) ? options.text(ImportOption.PREFIX) : null;
    }

    /**
     * Returns the value of the option whose name is {@code word}; empty if the option is not set.
     */
    public String value(String word) {
        return Stream.of(ImportOption.values())
                .filter(option -> option.word().equals(word))
                .map(options::text)
                .collect(Collectors.joining());
    }

    /**
     * Whether an advanced option is set, which is any option except the key's fields, the key's
     * number and the prefix.
     */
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
