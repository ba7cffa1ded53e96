package dev.minidynamo.dashboard.keys;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.client.files.ImportOptions;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * The choices for an import on the page. An empty one is found out from the file.
 *
 * @param upload the id of the file in {@link Uploads}
 * @param prefix null if the user has not chosen one yet
 * @param existing {@code keep} if keys that exist keep their values
 */
public record ImportForm(
        String upload,
        @Nullable String prefix,
        String field,
        String charset,
        String separator,
        String array,
        String existing) {

    public ImportForm {
        upload = Objects.requireNonNullElse(upload, "");
        field = Objects.requireNonNullElse(field, "");
        charset = Objects.requireNonNullElse(charset, "").strip();
        separator = Objects.requireNonNullElse(separator, "");
        array = Objects.requireNonNullElse(array, "");
        existing = "keep".equals(existing) ? "keep" : "replace";
    }

    public static ImportForm of(String upload, @Nullable String prefix) {
        return new ImportForm(upload, prefix, "", "", "", "", "");
    }

    ImportForm with(String chosenPrefix, String chosenField) {
        return new ImportForm(
                upload, chosenPrefix, chosenField, charset, separator, array, existing);
    }

    public boolean keepsExisting() {
        return existing.equals("keep");
    }

    /** Throws an {@link InvalidInputException} if a choice is not valid. */
    ImportOptions options() {
        return ImportOptions.parse(
                given(field),
                Objects.requireNonNullElse(prefix, ""),
                given(charset),
                given(separator),
                given(array));
    }

    private static @Nullable String given(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Returns the address of the preview, relative to the dashboard. */
    public String address() {
        StringBuilder address = new StringBuilder("keys?import");
        BiConsumer<String, @Nullable String> add =
                (name, value) ->
                        address.append(
                                value == null ? "" : "&" + name + "=" + EncodedKey.encode(value));
        add.accept("upload", upload);
        add.accept("prefix", prefix);
        add.accept("field", given(field));
        add.accept("charset", given(charset));
        add.accept("separator", given(separator));
        add.accept("array", given(array));
        add.accept("existing", keepsExisting() ? existing : null);
        return address.toString();
    }
}
