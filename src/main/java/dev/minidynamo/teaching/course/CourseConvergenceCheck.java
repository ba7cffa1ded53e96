package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.GET;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.HEAL;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.START;

import java.util.ArrayList;
import java.util.List;

/**
 * Performs actions on a cluster, ends all faults, and checks that the nodes then agree.
 *
 * @param randomDelays whether the seeds of the actions decide how long messages take
 * @param lastReader the place of the node that reads each key at the end, to have it repaired
 */
record CourseConvergenceCheck(
        CourseStep step, List<CourseRequestOrFault> actions, boolean randomDelays, int lastReader)
        implements CourseCheck {

    /** The time that hints, and then read repair, get at the end of a run. */
    private static final int SETTLE_MILLIS = 2_000;

    @Override
    public void run(StudentCodeInvoker code, CourseRunObserver observer) {
        CourseCluster cluster = newCluster(code);
        cluster.observer = observer;
        observer.started(cluster);
        run(cluster);
    }

    CourseCluster newCluster(StudentCodeInvoker code) {
        return new CourseCluster(step, step.nodes(), code);
    }

    void run(CourseCluster cluster) {
        CourseActionRunner runner = new CourseActionRunner(cluster, randomDelays);
        actions.forEach(runner::perform);
        runner.perform(HEAL.everywhere().after(CheckedCourseRequest.TIMEOUT_MILLIS));
        for (int node = 0; node < step.nodes(); node++) {
            runner.perform(START.at(node).after(0));
        }
        if (step.includes(CourseStep.ANTI_ENTROPY)) {
            cluster.advance(CourseStep.ANTI_ENTROPY_MILLIS);
        } else {
            if (step.includes(CourseStep.HINTS)) {
                cluster.advance(SETTLE_MILLIS);
                cluster.disks.checkHandedOff();
            }
            for (String key : cluster.history.writtenKeys()) {
                runner.perform(GET.at(lastReader).withKey(key));
            }
            cluster.advance(SETTLE_MILLIS);
        }
        if (step.includes(CourseStep.VERSIONS)) {
            cluster.disks.checkConverged();
        }
        cluster.disks.checkNoHints();
    }

    /** A tie counts as three actions, so that its story is told only if the tie is the cause. */
    @Override
    public int length() {
        return actions.stream().mapToInt(action -> action.pauseMillis() == 0 ? 3 : 1).sum();
    }

    @Override
    public CourseCheck shortened(StudentCodeInvoker code) {
        for (int i = actions.size() - 1; i >= 0; i--) {
            List<CourseRequestOrFault> fewer = new ArrayList<>(actions);
            fewer.remove(i);
            CourseConvergenceCheck shorter =
                    new CourseConvergenceCheck(step, fewer, randomDelays, lastReader);
            if (shorter.fails(code)) {
                return shorter.shortened(code);
            }
        }
        return this;
    }
}
