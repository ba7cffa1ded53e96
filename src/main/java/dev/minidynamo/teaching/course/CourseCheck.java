package dev.minidynamo.teaching.course;

import java.util.Optional;

/** One repeatable test of a student's class. */
interface CourseCheck {

    /** Throws a {@link CourseCheckFailedError} if the class fails. */
    void run(StudentCodeInvoker code, CourseRunObserver observer);

    /** Returns the number of actions. A check without a story to watch counts as the longest. */
    default int length() {
        return Integer.MAX_VALUE;
    }

    /** Returns this check with as few actions as possible, so that it still fails. */
    default CourseCheck shortened(StudentCodeInvoker code) {
        return this;
    }

    default Optional<CourseCheckFailedError> failure(
            StudentCodeInvoker code, CourseRunObserver observer) {
        try {
            run(code, observer);
            return Optional.empty();
        } catch (CourseCheckFailedError broken) {
            return Optional.of(broken);
        }
    }

    default boolean fails(StudentCodeInvoker code) {
        return failure(code, CourseRunObserver.NONE).isPresent();
    }
}
