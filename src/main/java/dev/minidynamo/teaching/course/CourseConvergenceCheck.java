package dev.minidynamo.teaching.course;

import java.util.ArrayList;
import java.util.List;

/**
 * Performs actions on a cluster, ends all faults, and checks that the nodes then agree.
 *
 * @param randomDelays whether the seeds of the actions decide how long messages take
 */
record CourseConvergenceCheck(
        CourseStep step, List<CourseRequestOrFault> actions, boolean randomDelays)
        implements CourseCheck {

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
        runner.perform(
                CourseRequestOrFault.Kind.HEAL.at(0).after(CheckedCourseRequest.TIMEOUT_MILLIS));
        for (int node = 0; node < step.nodes(); node++) {
            runner.perform(CourseRequestOrFault.Kind.START.at(node).after(0));
        }
        if (!step.includes(CourseStep.HINTS)) { // until then, only a read repairs a key
            for (String key : cluster.history.writtenKeys()) {
                runner.perform(CourseRequestOrFault.Kind.GET.at(0).withKey(key));
            }
        }
        // In 6 seconds, each node compares its copies three times with each other one.
        cluster.advance(step.includes(CourseStep.ANTI_ENTROPY) ? 6_000 : 2_000);
        cluster.disks.checkEnd();
    }

    @Override
    public int length() {
        return actions.size();
    }

    @Override
    public CourseCheck shortened(StudentCodeInvoker code) {
        for (int i = actions.size() - 1; i >= 0; i--) {
            List<CourseRequestOrFault> fewer = new ArrayList<>(actions);
            fewer.remove(i);
            CourseConvergenceCheck shorter = new CourseConvergenceCheck(step, fewer, randomDelays);
            if (shorter.fails(code)) {
                return shorter.shortened(code);
            }
        }
        return this;
    }
}
