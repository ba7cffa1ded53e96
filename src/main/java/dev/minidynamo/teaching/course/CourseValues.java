package dev.minidynamo.teaching.course;

import java.util.Collection;
import java.util.List;

/** The values that clients write, and how a story shows them. */
final class CourseValues {

    /**
     * Values that a student's node could mistake for one of its own markers or separators, or could
     * alter, for example by trimming them.
     */
    static final List<String> UNUSUAL =
            List.of(
                    "",
                    "",
                    " ",
                    "null",
                    "deleted",
                    "DELETED",
                    "TOMBSTONE",
                    "0",
                    " Pizza ",
                    "a!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~z",
                    "two\nlines\t\0",
                    "crème 🍕");

    private static final List<String> DISHES = List.of("pizza", "soup", "rice", "pasta", "salad");
    private static final List<String> ITEMS = List.of("milk", "eggs", "tea", "jam", "figs");

    private CourseValues() {}

    /**
     * Returns the plain word with this number. Numbers start at 0, and each has a different word.
     */
    static String plain(CourseStep step, int number) {
        List<String> words = step == CourseStep.CARTS ? ITEMS : DISHES;
        int round = number / words.size();
        return words.get(number % words.size()) + (round == 0 ? "" : round + 1);
    }

    /** Returns a plain word as it is, and any other value as a string literal. */
    static String shown(String value) {
        boolean plain = value.matches("[a-z]+\\d*") && !UNUSUAL.contains(value);
        return plain ? value : JavaRecordFieldReader.json(value);
    }

    static String shown(Collection<String> values) {
        return values.stream().map(CourseValues::shown).toList().toString();
    }
}
