package dev.minidynamo.teaching.course;

import java.util.Optional;

/** One repeatable test of a student's class. */
interface CourseCheck {

    /** Throws a {@link CourseCheckFailedError} if the class fails. */
    void run(StudentCodeInvoker code, CourseRunObserver observer);

    /**
     * Returns the length of this check's story, which is the sequence of requests and faults that
     * the student is shown if it fails. A check without such a story counts as the longest.
     */
    default int length() {
        return Integer.MAX_VALUE;
    }

    /** Returns this check with as few actions as possible, so that it still fails. */
    default CourseCheck shortened(StudentCodeInvoker code) {
        return this;
    }

    /**
     * Runs this check, and returns the failure if there is one. A failure after which the student's
     * class cannot be run again is thrown instead.
     */
    default Optional<CourseCheckFailedError> failure(
            StudentCodeInvoker code, CourseRunObserver observer) {
        try {
            code.run(observer.isShown(), () -> run(code, observer));
            return Optional.empty();
        } catch (CourseCheckFailedError broken) {
            if (!broken.canBeRepeated) {
                throw broken;
            }
            return Optional.of(broken);
        }
    }

    default boolean fails(StudentCodeInvoker code) {
        return failure(code, CourseRunObserver.NONE).isPresent();
    }
}
