package dev.minidynamo.teaching.course;

import java.util.Optional;

/** One repeatable test of a student's class. */
interface CourseCheck {

    /** Throws a {@link BrokenPromise} if the class fails. */
    void run(StudentCode code, RunObserver observer);

    /** Returns the number of actions. A check without a story to watch counts as the longest. */
    default int length() {
        return Integer.MAX_VALUE;
    }

    /** Returns this check with as few actions as possible, so that it still fails. */
    default CourseCheck shortened(StudentCode code) {
        return this;
    }

    default Optional<BrokenPromise> failure(StudentCode code, RunObserver observer) {
        try {
            run(code, observer);
            return Optional.empty();
        } catch (BrokenPromise broken) {
            return Optional.of(broken);
        }
    }

    default boolean fails(StudentCode code) {
        return failure(code, RunObserver.NONE).isPresent();
    }
}
