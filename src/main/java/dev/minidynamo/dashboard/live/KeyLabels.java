package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.dashboard.cluster.DisplayFormat;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Shortens keys that are shown together, so that different keys keep different labels. */
public final class KeyLabels {

    /** The number of characters that fit into two lines of the table's first column. */
    static final int MAX_LENGTH = 26;

    /** The number of characters that are kept at the beginning of a key. */
    private static final int HEAD = 8;

    /**
     * The number of characters that are kept before the place where two keys differ. A few
     * characters on each side let a reader find this place in the key.
     */
    private static final int BEFORE_DIFFERENCE = 4;

    private static final int FROM_DIFFERENCE = 4;

    private KeyLabels() {}

    /**
     * Returns the label of a key. A long key is shortened in the middle. If another of {@code keys}
     * would then have the same label, the label keeps the beginning and the places where these keys
     * differ. The key of a scenario is shown without the prefix of its run, unless another key
     * would then look the same.
     */
    public static String of(String key, List<String> keys) {
        return shortened(
                ScenarioKeyNames.nameAmong(key, keys),
                keys.stream().map(other -> ScenarioKeyNames.nameAmong(other, keys)).toList());
    }

    private static String shortened(String key, List<String> keys) {
        if (!isAmbiguous(key, keys)) {
            return DisplayFormat.shortened(key, MAX_LENGTH);
        }
        List<int[]> ambiguous =
                keys.stream()
                        .distinct()
                        .filter(other -> isAmbiguous(other, keys))
                        .map(other -> other.codePoints().toArray())
                        .toList();
        return excerpt(key.codePoints().toArray(), differences(ambiguous));
    }

    private static boolean isAmbiguous(String key, List<String> keys) {
        String label = DisplayFormat.shortened(key, MAX_LENGTH);
        return keys.stream()
                .filter(other -> !other.equals(key))
                .anyMatch(other -> DisplayFormat.shortened(other, MAX_LENGTH).equals(label));
    }

    /** Returns the positions to keep: the beginning, and the first difference of each two keys. */
    private static BitSet differences(List<int[]> keys) {
        BitSet kept = new BitSet();
        kept.set(0, HEAD);
        for (int i = 0; i < keys.size(); i++) {
            for (int[] earlier : keys.subList(0, i)) {
                int position = Arrays.mismatch(keys.get(i), earlier);
                kept.set(Math.max(0, position - BEFORE_DIFFERENCE), position + FROM_DIFFERENCE);
            }
        }
        return kept;
    }

    private static String excerpt(int[] key, BitSet kept) {
        StringBuilder label = new StringBuilder();
        for (int i = 0; i < key.length; i++) {
            if (kept.get(i)) {
                label.appendCodePoint(key[i]);
            } else if (kept.get(i - 1)) {
                label.append('…');
            }
        }
        return label.toString();
    }
}
