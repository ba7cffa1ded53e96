package dev.minidynamo.teaching.course;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Records the requests of one run, and decides which values are older than others.
 *
 * <p>It does not rely on the student's timestamps. A value is older than a write only if the write
 * of the value had succeeded before the other write began. If several writes have the same value,
 * the newest of them counts. The value null stands for a key that has not been written yet, and for
 * every delete.
 */
final class CourseRequestHistory {

    final List<CheckedCourseRequest> requests = new ArrayList<>();
    private final Map<String, List<CheckedCourseRequest>> writesByKey = new LinkedHashMap<>();
    private long moment;

    void add(CheckedCourseRequest request) {
        requests.add(request);
        if (request.isWrite) {
            writesByKey.computeIfAbsent(request.key, _ -> new ArrayList<>()).add(request);
        }
    }

    /** Returns a number that is higher than all earlier ones, even within one millisecond. */
    long nextMoment() {
        return ++moment;
    }

    List<String> writtenKeys() {
        return List.copyOf(writesByKey.keySet());
    }

    /** Returns whether a client has sent a write of this value. Null always counts as real. */
    boolean isReal(String key, @Nullable String value) {
        return value == null || writesOf(key, value).findAny().isPresent();
    }

    /** Returns whether a client has asked this machine for a write of the key. */
    boolean hasCoordinated(CourseMachine machine, String key) {
        return writesOf(key).stream().anyMatch(write -> write.coordinator == machine);
    }

    /**
     * Returns whether each write of the key has succeeded, and its coordinator has had time to
     * store the hints.
     */
    boolean allWritesAreComplete(String key) {
        return writesOf(key).stream().allMatch(CheckedCourseRequest::isComplete);
    }

    boolean isOlder(@Nullable String value, CheckedCourseRequest write) {
        return writesOf(write.key, value).allMatch(own -> own.succeededBefore(write));
    }

    boolean isOlder(String key, @Nullable String value, @Nullable String other) {
        List<CheckedCourseRequest> others = writesOf(key, other).toList();
        return !others.isEmpty() && others.stream().allMatch(write -> isOlder(value, write));
    }

    /**
     * Returns the last write that is newer than {@code value} and so should have replaced it.
     * Considers only the writes that {@code chosen} accepts.
     */
    Optional<CheckedCourseRequest> missedWrite(
            String key, @Nullable String value, Predicate<CheckedCourseRequest> chosen) {
        return writesOf(key).stream()
                .filter(chosen)
                .filter(write -> isOlder(value, write))
                .reduce((_, later) -> later);
    }

    /** Returns the last request that a client has sent to a machine after a moment. */
    Optional<CheckedCourseRequest> lastRequestSince(long since, CourseMachine machine) {
        return requests.reversed().stream()
                .filter(request -> request.coordinator == machine && request.began > since)
                .findFirst();
    }

    Stream<CheckedCourseRequest> writesOf(String key, @Nullable String value) {
        return writesOf(key).stream().filter(write -> Objects.equals(write.value, value));
    }

    List<CheckedCourseRequest> writesOf(String key) {
        return writesByKey.getOrDefault(key, List.of());
    }
}
