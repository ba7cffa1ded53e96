package dev.minidynamo.teaching.course;

/** Receives the events of a run. */
interface CourseRunObserver {

    /** An observer that ignores all events. It is used for the many runs that are not shown. */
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

    /** Is called when a message is sent. Returns a task that is run if the message arrives. */
    default Runnable sent(CourseNetwork.Transfer transfer) {
        return () -> {};
    }

    default void eventEnded() {}
}
