package dev.minidynamo.client.files;

import dev.minidynamo.api.InvalidInputException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.Charset;

/**
 * How a file of records becomes keys. What is null is found out from the file.
 *
 * @param keyField the field or column that completes the key; null if the file is an export
 * @param prefix the beginning of every key
 * @param separator the character between the cells of a table
 * @param array the field of a JSON object that has the records
 */
public record ImportOptions(
        @Nullable String keyField,
        String prefix,
        @Nullable Charset charset,
        @Nullable Character separator,
        @Nullable String array) {

    public static final ImportOptions OF_EXPORT = new ImportOptions(null, "", null, null, null);

    /** Parses the options as a user gives them; throws an {@link InvalidInputException}. */
    public static ImportOptions parse(
            @Nullable String keyField,
            String prefix,
            @Nullable String charset,
            @Nullable String separator,
            @Nullable String array) {
        return new ImportOptions(
                keyField,
                prefix,
                charset == null ? null : charset(charset),
                separator == null ? null : separator(separator),
                array);
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    "the charset \""
                            + name
                            + "\" is unknown; usual ones are utf-8 and windows-1252.");
        }
    }

    private static Character separator(String text) {
        if (text.equalsIgnoreCase("tab") || text.equals("\\t")) {
            return '\t';
        }
        if (text.length() != 1 || "\"\r\n".contains(text)) {
            throw new InvalidInputException(
                    "the separator is \""
                            + text
                            + "\"; it must be one character, such as ; or the word tab.");
        }
        return text.charAt(0);
    }
}
