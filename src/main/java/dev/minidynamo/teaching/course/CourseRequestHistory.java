package dev.minidynamo.teaching.course;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The requests of one run, and which values are older than others.
 *
 * <p>It trusts no timestamp of the student: a value is older than a write only if its own write had
 * succeeded before that one began. Each put has a value of its own. Null stands for the empty key
 * at the beginning, and for every delete.
 */
final class CourseRequestHistory {

    final List<CheckedCourseRequest> requests = new ArrayList<>();
    private long moment;

    /** Returns a number that is higher than all earlier ones, even within one millisecond. */
    long nextMoment() {
        return ++moment;
    }

    List<String> writtenKeys() {
        return writes().map(write -> write.key).distinct().toList();
    }

    /** Returns whether a client has asked for this value. */
    boolean isReal(String key, @Nullable String value) {
        return value == null || writesOf(key, value).findAny().isPresent();
    }

    /** Returns whether a client has asked this machine for a write of the key. */
    boolean hasCoordinated(CourseMachine machine, String key) {
        return writes().anyMatch(write -> write.key.equals(key) && write.coordinator == machine);
    }

    /** Returns whether each write of the key has succeeded, and had the time to leave its hints. */
    boolean allWritesAreComplete(String key) {
        return writes().filter(write -> write.key.equals(key))
                .allMatch(CheckedCourseRequest::isComplete);
    }

    boolean isOlder(@Nullable String value, CheckedCourseRequest write) {
        return writesOf(write.key, value).allMatch(own -> own.succeededBefore(write));
    }

    boolean isOlder(String key, @Nullable String value, @Nullable String other) {
        List<CheckedCourseRequest> others = writesOf(key, other).toList();
        return !others.isEmpty() && others.stream().allMatch(write -> isOlder(value, write));
    }

    /** Returns the last of the chosen writes that should have replaced a value. */
    Optional<CheckedCourseRequest> missedWrite(
            String key, @Nullable String value, Predicate<CheckedCourseRequest> chosen) {
        return writes().filter(write -> write.key.equals(key) && chosen.test(write))
                .filter(write -> isOlder(value, write))
                .reduce((_, later) -> later);
    }

    private Stream<CheckedCourseRequest> writesOf(String key, @Nullable String value) {
        return writes().filter(
                        request -> request.key.equals(key) && Objects.equals(request.value, value));
    }

    private Stream<CheckedCourseRequest> writes() {
        return requests.stream().filter(request -> request.isWrite);
    }
}
