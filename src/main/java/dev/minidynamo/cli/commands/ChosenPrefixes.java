package dev.minidynamo.cli.commands;

import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.model.Key;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Selects the keys for {@code --only}. For a prefix that matches no key, it collects the folders
 * that the file has instead, so that a warning can list them.
 */
final class ChosenPrefixes implements Predicate<byte[]> {

    private static final int MAX_FOLDERS_SHOWN = 20;

    private static final class Prefix {

        private final byte[] bytes;
        private final Set<byte[]> folders = new TreeSet<>(Arrays::compareUnsigned);
        private boolean found;

        Prefix(String text) {
            bytes = AbstractKeyCommand.utf8(text);
        }

        /**
         * Whether a key has this prefix. As long as no key has matched, records the folder in which
         * each key departs from the prefix. For the prefix shop/ue/, the key shop/eu/1 is recorded
         * as shop/eu/, and bank/eu/1 as bank/.
         */
        boolean select(byte[] key) {
            boolean matches = Key.of(key).startsWith(bytes);
            found |= matches;
            if (!found && folders.size() <= MAX_FOLDERS_SHOWN) {
                int end = Arrays.mismatch(bytes, key);
                while (end < key.length && key[end] != '/') {
                    end++;
                }
                // If no further slash follows, the folder that contains the key is recorded.
                while (end >= 0 && (end == key.length || key[end] != '/')) {
                    end--;
                }
                if (end >= 0) {
                    folders.add(Arrays.copyOf(key, end + 1));
                }
            }
            return matches;
        }

        String warning() {
            String names =
                    folders.stream()
                            .limit(MAX_FOLDERS_SHOWN)
                            .map(Prefix::shown)
                            .collect(Collectors.joining(", "));
            return "no key begins with %s. The file has %s%s."
                    .formatted(
                            shown(bytes),
                            names.isEmpty() ? "no folders" : "the folders " + names,
                            folders.size() > MAX_FOLDERS_SHOWN ? " and more" : "");
        }

        private static String shown(byte[] name) {
            return '"'
                    + ValueTextDecoder.truncate(new String(name, StandardCharsets.UTF_8), 100)
                    + '"';
        }
    }

    private final List<Prefix> prefixes;

    /** Selects the keys that have one of these prefixes, or every key if the list is empty. */
    ChosenPrefixes(List<String> texts) {
        prefixes = texts.stream().map(Prefix::new).toList();
    }

    @Override
    public boolean test(byte[] key) {
        boolean chosen = prefixes.isEmpty();
        for (Prefix prefix : prefixes) {
            chosen |= prefix.select(key);
        }
        return chosen;
    }

    List<String> warnings() {
        return prefixes.stream().filter(prefix -> !prefix.found).map(Prefix::warning).toList();
    }
}
