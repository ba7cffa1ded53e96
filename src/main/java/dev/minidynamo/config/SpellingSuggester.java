package dev.minidynamo.config;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the name that a user has probably mistyped. */
public final class SpellingSuggester {

    /**
     * A typed name may have one wrong letter for every this many letters of its length. If more
     * letters are wrong, the user has probably meant another word.
     */
    private static final int LETTERS_PER_TYPO = 3;

    private SpellingSuggester() {}

    /** Returns the most similar name; nothing if each differs in many letters. */
    public static Optional<String> nearest(String typed, Collection<String> names) {
        int maxDistance =
                Math.min(Math.max(2, typed.length() / LETTERS_PER_TYPO), typed.length() - 1);
        return names.stream()
                .filter(name -> distance(typed, name) <= maxDistance)
                .min(
                        Comparator.<String>comparingInt(name -> distance(typed, name))
                                .thenComparing(name -> name.charAt(0) != typed.charAt(0)));
    }

    /** Whether a word differs from a name in one letter, or in the order of two letters. */
    static boolean isTypoOf(String typed, String name) {
        int distance = distance(typed, name);
        return distance == 1
                || (distance == 2
                        && Arrays.equals(
                                typed.chars().sorted().toArray(), name.chars().sorted().toArray()));
    }

    /** Returns how many letters must be inserted, deleted or replaced (Levenshtein distance). */
    private static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            int diagonal = i - 1;
            for (int j = 0; j <= to.length(); j++) {
                int above = row[j];
                if (i == 0 || j == 0) {
                    row[j] = i + j;
                } else {
                    int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                    row[j] = Math.min(replaced, Math.min(above, row[j - 1]) + 1);
                }
                diagonal = above;
            }
        }
        return row[to.length()];
    }
}
