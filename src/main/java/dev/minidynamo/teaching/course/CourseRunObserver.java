package dev.minidynamo.teaching.course;

/** Receives the events of a run. */
interface CourseRunObserver {

    /** For the many runs that nobody will look at. */
    CourseRunObserver NONE = new CourseRunObserver() {};

    /** Returns whether the student's own output of this run is shown. */
    default boolean isShown() {
        return false;
    }

    default void started(CourseCluster cluster) {}

    /** Is called after an action has had its effect, with a sentence about it. */
    default void acted(String sentence) {}

    default void requested(CheckedCourseRequest request) {}

    default void answered(CheckedCourseRequest request, boolean success, String text) {}

    /** Returns what is to be run if the message arrives. */
    default Runnable sent(CourseNetwork.Transfer transfer) {
        return () -> {};
    }

    default void eventEnded() {}
}
