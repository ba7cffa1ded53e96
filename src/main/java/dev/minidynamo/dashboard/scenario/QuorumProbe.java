package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumSetting;
import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.RequestCounts;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.console.ExplainedRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Writes the numbers 1, 2, 3 and so on into one key with one setting, and measures what reads
 * return.
 */
final class QuorumProbe {

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final QuorumSetting setting;
    private final QuorumChoice choice;
    private final String key;
    private int lastSent;

    /** The highest number that was acknowledged or read. */
    private int newest;

    /** The numbers whose writes have failed, but may still take effect. */
    private final Set<Integer> unconfirmed = new HashSet<>();

    // The following fields are about the current state of the cluster.
    private final List<Long> readMicros = new ArrayList<>();
    private final List<Long> writeMicros = new ArrayList<>();
    private RequestCounts counts = RequestCounts.NONE;

    QuorumProbe(ScenarioOperations operations, QuorumSetting setting, String key) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.setting = setting;
        this.choice = new QuorumChoice(setting.r(), setting.w(), setting.mode());
        this.key = key;
    }

    String key() {
        return key;
    }

    /** Gives all owners the value 0. */
    void prepare(String coordinator) throws InterruptedException {
        QuorumChoice all = new QuorumChoice(null, cluster.config().n(), setting.mode());
        cluster.await(
                "every owner to store " + key,
                () -> {
                    operations.checkStored(key, cluster.write(coordinator, key, "0", all));
                    return true;
                });
    }

    void resetCounts() {
        readMicros.clear();
        writeMicros.clear();
        counts = RequestCounts.NONE;
    }

    /**
     * Writes the next number, and then reads the key. Fails if the store breaks a promise.
     *
     * @param reachable the number of nodes that the writer can reach, including itself
     */
    void takeTurn(String writer, int reachable, String reader) {
        lastSent++;
        ExplainedRequest write = cluster.write(writer, key, String.valueOf(lastSent), choice);
        if (write.succeeded()) {
            operations.check(
                    reachable >= setting.w(),
                    "A write with W=%d succeeded, although %s could reach fewer nodes."
                            .formatted(setting.w(), writer));
            newest = lastSent;
            writeMicros.add(latencyOf(write));
        } else if (!write.rejected()) {
            unconfirmed.add(lastSent);
        }
        counts = write.succeeded() ? counts.plusWrite() : counts.plusFailedWrite();
        ExplainedRequest read = cluster.tryRead(reader, key, choice);
        if (read.succeeded()) {
            readMicros.add(latencyOf(read));
            countRead(reader, read.values());
        } else {
            counts = counts.plusFailedRead();
        }
    }

    private void countRead(String reader, List<String> values) {
        String value = values.isEmpty() ? "no value" : values.getFirst();
        int number = value.matches("\\d{1,9}") ? Integer.parseInt(value) : -1;
        // A failed strict write may take effect after a later one, and is then the newest write.
        boolean old = number < newest && !(setting.isStrict() && unconfirmed.contains(number));
        counts = counts.plusRead(old);
        operations.check(
                !(old && setting.isStrict()),
                "A strict read through %s returned %s, although %d had been written or read before."
                        .formatted(reader, value, newest));
        newest = Math.max(newest, number);
    }

    /** Returns the coordinator's own time, which leaves out the dashboard's way to the node. */
    private static long latencyOf(ExplainedRequest request) {
        return Objects.requireNonNull(request.response()).latencyMicros();
    }

    QuorumTable.Row row() {
        return new QuorumTable.Row(
                setting.r(),
                setting.w(),
                setting.mode(),
                counts.reads(),
                counts.failedReads(),
                counts.writes(),
                counts.failedWrites(),
                counts.oldReads(),
                median(readMicros),
                median(writeMicros),
                slowest(readMicros),
                slowest(writeMicros));
    }

    private static @Nullable Long slowest(List<Long> times) {
        return times.stream().max(Long::compare).orElse(null);
    }

    private static @Nullable Long median(List<Long> times) {
        return times.stream().sorted().skip(times.size() / 2).findFirst().orElse(null);
    }
}
