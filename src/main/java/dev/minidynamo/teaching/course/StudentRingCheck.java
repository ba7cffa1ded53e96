package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.BALANCE;
import static dev.minidynamo.teaching.course.CoursePromise.FEW_MOVES;
import static dev.minidynamo.teaching.course.CoursePromise.SAME_LISTS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Checks the preference lists of a cluster, and compares them with those of a cluster that has one
 * more node.
 */
record StudentRingCheck(int nodes) implements CourseCheck {

    /**
     * The number of ring positions that are checked. With so many, chance has little effect on the
     * measured share of a node.
     */
    private static final int SAMPLES = 1_000;

    /**
     * The largest share of the keys that a node may have, as a multiple of an equal share. It
     * allows for the uneven shares that result from few virtual nodes.
     */
    private static final double MAX_SHARE = 1.8;

    @Override
    public void run(StudentCodeInvoker code, CourseRunObserver observer) {
        CourseCluster small = new CourseCluster(CourseStep.RING, nodes, code);
        CourseCluster large = new CourseCluster(CourseStep.RING, nodes + 1, code);
        List<String> firstOwners = new ArrayList<>();
        for (int sample = 0; sample < SAMPLES; sample++) {
            long position = positionOf(sample);
            List<String> list = listOf(small, 0, position);
            int other = 1 + sample % (nodes - 1);
            List<String> othersList = listOf(small, other, position);
            if (!list.equals(othersList)) {
                throw SAME_LISTS.broken(
                        "For position %s, n1 returns %s, but %s returns %s.",
                        position, list, small.names.get(other), othersList);
            }
            List<String> after = listOf(large, 0, position);
            if (!after.stream().filter(list::contains).toList().equals(list)) {
                throw FEW_MOVES.broken(
                        "When %s joins, the other nodes must keep their order, but %s becomes %s.",
                        large.names.getLast(), list, after);
            }
            firstOwners.add(list.getFirst());
        }
        for (String node : small.names) {
            int keys = Collections.frequency(firstOwners, node);
            if (keys > MAX_SHARE * SAMPLES / nodes) {
                throw BALANCE.broken(
                        "Of %s nodes, %s is the first in the list for %s of %s keys, but a fair"
                                + " share is %s. Does each node have enough virtual nodes?",
                        nodes, node, keys, SAMPLES, SAMPLES / nodes);
            }
        }
    }

    /**
     * Returns the position of a sample. The first two samples are the lowest and the highest
     * position, where the ring wraps around.
     */
    private static long positionOf(int sample) {
        return sample < 2 ? sample * (CourseNode.RING_SIZE - 1) : CourseNode.position("k" + sample);
    }

    private static List<String> listOf(CourseCluster cluster, int node, long position) {
        return cluster.machines.get(node).preferenceList(position);
    }
}
