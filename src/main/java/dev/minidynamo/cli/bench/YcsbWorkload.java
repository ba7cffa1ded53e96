package dev.minidynamo.cli.bench;

import java.util.random.RandomGenerator;

/**
 * The mix of operations: a workload of the Yahoo! Cloud Serving Benchmark (Cooper et al., SoCC
 * 2010), or W, which only writes.
 */
public enum YcsbWorkload {
    A(50, 0, "50 % reads, 50 % updates"),
    B(95, 0, "95 % reads, 5 % updates"),
    C(100, 0, "reads"),
    D(95, 0, "95 % reads of new keys, 5 % inserts"),
    F(50, 50, "50 % reads, 50 % read-modify-writes"),
    W(0, 0, "updates");

    private final int readPercent;
    private final int modifyPercent;
    private final String summary;

    YcsbWorkload(int readPercent, int modifyPercent, String summary) {
        this.readPercent = readPercent;
        this.modifyPercent = modifyPercent;
        this.summary = summary;
    }

    enum Operation {
        READ,
        UPDATE,
        INSERT,
        /** A read, followed by an update of the same key. */
        MODIFY
    }

    Operation next(RandomGenerator random) {
        int draw = random.nextInt(100);
        if (draw < readPercent) {
            return Operation.READ;
        }
        if (draw < readPercent + modifyPercent) {
            return Operation.MODIFY;
        }
        return this == D ? Operation.INSERT : Operation.UPDATE;
    }

    public String summary() {
        return summary;
    }
}
