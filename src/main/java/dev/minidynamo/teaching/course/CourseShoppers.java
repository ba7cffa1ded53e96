package dev.minidynamo.teaching.course;

import static java.util.stream.Collectors.joining;

import dev.minidynamo.teaching.course.CourseRequestOrFault.Kind;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The two clients of step 7. Each writes the items of all siblings that it has read, and one more.
 */
final class CourseShoppers {

    private static final List<String> NAMES = List.of("Ann", "Bob");
    private static final String AND = " & ";

    private final Map<String, List<Shopper>> byKey = new HashMap<>();

    /** What a shopper knows about one cart. */
    static final class Shopper {
        final String name;

        /** The answer to the last read. */
        CheckedCartRequest.Reading reading = CheckedCartRequest.Reading.NONE;

        private boolean hasWrittenSinceReading;

        private Shopper(String name) {
            this.name = name;
        }

        void remember(CheckedCartRequest.Reading newReading) {
            reading = newReading;
            hasWrittenSinceReading = false;
        }
    }

    CheckedCartRequest read(CourseRequestOrFault action, CourseMachine machine, String key) {
        Shopper shopper = shopper(key, action.other());
        return new CheckedCartRequest(machine, key, null, shopper, shopper.name);
    }

    /**
     * Returns a shopper's write. A put adds the item to the cart, and a delete replaces all items
     * with it. If the chosen shopper has already written since the last read, the other shopper
     * writes instead, because two writes without a read between them are harder to follow.
     */
    CheckedCartRequest write(
            CourseRequestOrFault action, CourseMachine machine, String key, String item) {
        Shopper shopper = shopper(key, action.other());
        if (shopper.hasWrittenSinceReading) {
            shopper = shopper(key, action.other() + 1);
        }
        boolean adds = action.kind() == Kind.PUT;
        String subject =
                (adds ? "%s%s adds %s and" : "%s%s replaces all items with %s and")
                        .formatted(
                                shopper.name,
                                shopper.hasWrittenSinceReading ? ", without a new read," : "",
                                CourseValues.shown(item));
        shopper.hasWrittenSinceReading = true;
        Stream<String> kept =
                shopper.reading.siblings().stream()
                        .filter(_ -> adds)
                        .flatMap(sibling -> Stream.of(sibling.split(AND, -1)))
                        .filter(one -> !one.isEmpty());
        String value = Stream.concat(kept, Stream.of(item)).distinct().collect(joining(AND));
        return new CheckedCartRequest(machine, key, value, shopper, subject);
    }

    private Shopper shopper(String key, int number) {
        return byKey.computeIfAbsent(key, _ -> NAMES.stream().map(Shopper::new).toList())
                .get(number % NAMES.size());
    }
}
