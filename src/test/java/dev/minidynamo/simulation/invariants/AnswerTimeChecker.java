package dev.minidynamo.simulation.invariants;

import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** I11: every request is answered once, by its timeout, as long as its coordinator runs. */
public final class AnswerTimeChecker {

    private record Open(SimNode node, long sinceNanos, Object what) {}

    private final SimCluster cluster;
    private final Map<Integer, Open> open = new LinkedHashMap<>();
    private int asked;

    AnswerTimeChecker(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the receiver for the answer to a request that is about to be sent to a node. */
    <T> Consumer<T> expect(SimNode node, Object what, Consumer<T> receiver) {
        int number = asked++;
        open.put(number, new Open(node, cluster.loop.nowNanos(), what));
        return answer -> {
            Open request = open.remove(number);
            InvariantViolation.check(request != null, "I11", () -> "answered twice: " + what);
            checkTime(request, "answered late: ");
            receiver.accept(answer);
        };
    }

    public int openAt(SimNode node) {
        return (int) open.values().stream().filter(request -> request.node == node).count();
    }

    public void checkAllEnded() {
        open.values().forEach(request -> checkTime(request, "never answered: "));
    }

    private void checkTime(Open request, String problem) {
        long millis = (cluster.loop.nowNanos() - request.sinceNanos) / 1_000_000;
        InvariantViolation.check(
                millis <= ClientHistoryChecker.MAX_MILLIS
                        || request.node.interruptedNanos() >= request.sinceNanos,
                "I11",
                () -> problem + request.what + " after " + millis + " ms");
    }
}
