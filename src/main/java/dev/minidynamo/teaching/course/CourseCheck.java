package dev.minidynamo.teaching.course;

import java.util.Optional;

/** One repeatable test of a student's class. */
interface CourseCheck {

    /** Throws a {@link CourseCheckFailedError} if the class fails. */
    void run(StudentCodeInvoker code, CourseRunObserver observer);

    /**
     * Returns the length of the story, in actions. A check without a story to watch counts as the
     * longest.
     */
    default int length() {
        return Integer.MAX_VALUE;
    }

    /** Returns this check with as few actions as possible, so that it still fails. */
    default CourseCheck shortened(StudentCodeInvoker code) {
        return this;
    }

    /** Runs this check, and returns the broken promise. Throws one that allows no further run. */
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
