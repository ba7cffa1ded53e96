package dev.minidynamo.teaching.course;

/**
 * A request or a fault in a run.
 *
 * @param pauseMillis the time since the action before
 * @param node a place in the student's preference list of the first key, so 0 to 2 are its owners
 * @param other the place of the node at the other end of a link
 * @param seed for the delays of messages. Each action has its own, so that others can be left out.
 */
record CourseRequestOrFault(
        int pauseMillis, Kind kind, int node, int other, String key, long seed) {

    /** Long enough for a write to try all fallbacks. */
    private static final int DEFAULT_PAUSE_MILLIS = 400;

    enum Kind {
        PUT,
        DELETE,
        GET,
        CRASH,
        START,
        LOSE_DISK,
        ISOLATE,
        CUT,
        SLOW_DOWN,
        HEAL,

        /** Outlasts a limit that a student counts in attempts, or in calls of deliverHints. */
        MINUTES_PASS,

        /** Outlasts a limit that a student measures with the clock. */
        YEARS_PASS;

        /** Returns this action, if it concerns no particular node. */
        CourseRequestOrFault everywhere() {
            return at(0);
        }

        /** Returns this action for a node and the first key. */
        CourseRequestOrFault at(int node) {
            return between(node, node);
        }

        CourseRequestOrFault between(int node, int other) {
            String key = CourseCluster.KEYS.getFirst();
            return new CourseRequestOrFault(DEFAULT_PAUSE_MILLIS, this, node, other, key, 0);
        }
    }

    CourseRequestOrFault after(int millis) {
        return new CourseRequestOrFault(millis, kind, node, other, key, seed);
    }

    CourseRequestOrFault withKey(String newKey) {
        return new CourseRequestOrFault(pauseMillis, kind, node, other, newKey, seed);
    }
}
