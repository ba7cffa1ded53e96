package dev.minidynamo.teaching.course;

/** The six steps of the course. */
enum CourseStep {
    RING("Ring"),
    QUORUM("Quorum"),
    VERSIONS("Versions and read repair"),
    DELETES("Deletes"),
    HINTS("Hints"),
    ANTI_ENTROPY("Anti-entropy");

    /** In this time, each of five nodes compares its copies three times with each other one. */
    static final int ANTI_ENTROPY_MILLIS = 6_000;

    final String title;

    CourseStep(String name) {
        title = "Step " + (ordinal() + 1) + ": " + name;
    }

    boolean includes(CourseStep other) {
        return compareTo(other) >= 0;
    }

    /** Three nodes have no fallback, so that their reads must be fresh. */
    int nodes() {
        return includes(HINTS) ? 5 : CourseNode.N;
    }
}
