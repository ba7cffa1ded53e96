package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.PLAIN_MESSAGES;

import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.teaching.simulator.SimLoop;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The student's nodes in simulated time, for one run. */
final class CourseCluster {

    /** The keys that clients use. With so few, their requests often meet. */
    static final List<String> KEYS = List.of("lunch", "dinner");

    final SimLoop loop = new SimLoop();
    final CourseNetwork network = new CourseNetwork(this);
    final CourseRequestHistory history = new CourseRequestHistory();
    final CourseStoredDataChecker disks = new CourseStoredDataChecker(this);
    final CourseStep step;
    final StudentCodeInvoker code;
    final List<String> names;
    final List<CourseMachine> machines;
    private final Map<String, List<CourseMachine>> preferenceLists = new HashMap<>();
    CourseRunObserver observer = CourseRunObserver.NONE;
    private long skippedMillis;
    private boolean hadFault;
    private boolean ended;

    /** Makes the machines, and starts their nodes. */
    CourseCluster(CourseStep step, int size, StudentCodeInvoker code) {
        this.step = step;
        this.code = code;
        names = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
        machines = IntStream.range(0, size).mapToObj(i -> new CourseMachine(this, i)).toList();
        machines.forEach(CourseMachine::start);
        KEYS.forEach(this::preferenceList); // so that a story can name the owners after any failure
    }

    /** Returns the time on the clocks of the nodes. */
    long now() {
        return loop.nowMillis() + skippedMillis;
    }

    /** Sets all clocks forward, without running the events of that time. */
    void skip(Duration time) {
        skippedMillis += time.toMillis();
    }

    /** Notes that a node or a link has changed, which allows the running requests to fail. */
    void noteFault() {
        hadFault = true;
        history.requests.forEach(CheckedCourseRequest::allowFailure);
    }

    boolean hadFault() {
        return hadFault;
    }

    CourseMachine machine(String name) {
        int number = names.indexOf(name);
        if (number < 0) {
            throw PLAIN_MESSAGES.broken("\"%s\" is none of the nodes %s.", "" + name, names);
        }
        return machines.get(number);
    }

    /** Returns all machines, in the order of the student's preference list for a key. */
    List<CourseMachine> preferenceList(String key) {
        return preferenceLists.computeIfAbsent(
                key,
                _ ->
                        machines.getFirst().preferenceList(CourseNode.position(key)).stream()
                                .map(this::machine)
                                .toList());
    }

    List<CourseMachine> owners(String key) {
        return preferenceList(key).subList(0, CourseNode.N);
    }

    /** Runs all events of the next milliseconds. */
    void advance(long millis) {
        long end = loop.nowNanos() + millis * Clock.NANOS_PER_MILLI;
        while (loop.runNextUntil(end)) {
            observer.eventEnded();
        }
    }

    /** Lets the messages that are on their way arrive, without calling the student's code again. */
    void end() {
        ended = true;
        advance(CourseNetwork.SLOW_DELAY_MILLIS);
    }

    boolean hasEnded() {
        return ended;
    }
}
