package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the numbers 1, 2, 3 and so on into one key with one setting, and measures what reads
 * return.
 */
final class QuorumProbe {

    record Setting(int r, int w, String mode) {

        /**
         * Returns the smallest quorums, majorities, both extremes, and strict requests if the
         * cluster allows them.
         */
        static List<Setting> allFor(ClusterConfig config) {
            int n = config.n();
            int majority = n / 2 + 1;
            Stream<Setting> strict =
                    config.r() + config.w() > n
                            ? Stream.of(new Setting(config.r(), config.w(), "strict"))
                            : Stream.empty();
            return Stream.concat(
                            Stream.of(
                                    sloppy(1, 1),
                                    sloppy(majority, majority),
                                    sloppy(1, n),
                                    sloppy(n, 1)),
                            strict)
                    .distinct()
                    .toList();
        }

        private static Setting sloppy(int r, int w) {
            return new Setting(r, w, "sloppy");
        }

        boolean isStrict() {
            return mode.equals("strict");
        }

        String keyName() {
            return isStrict() ? "strict" : "r" + r + "w" + w;
        }

        QuorumChoice choice() {
            return new QuorumChoice(r, w, mode);
        }
    }

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final Setting setting;
    private final String key;
    private int lastSent;
    private int lastAcknowledged;

    /** The numbers whose writes have failed, but may still take effect. */
    private final Set<Integer> unconfirmed = new HashSet<>();

    // The following fields are about the current state of the cluster.
    private final List<Long> readMicros = new ArrayList<>();
    private final List<Long> writeMicros = new ArrayList<>();
    private int turns;
    private int oldReads;

    QuorumProbe(ScenarioOperations operations, Setting setting, String key) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.setting = setting;
        this.key = key;
    }

    String key() {
        return key;
    }

    /** Gives all owners the value 0. */
    void prepare(String coordinator) throws InterruptedException {
        QuorumChoice all = new QuorumChoice(null, cluster.config().n(), setting.mode);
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
        turns = 0;
        oldReads = 0;
    }

    /**
     * Writes the next number, and then reads the key. Fails if the store breaks a promise.
     *
     * @param reachable the number of nodes that the writer can reach, including itself
     */
    void takeTurn(String writer, int reachable, String reader) {
        turns++;
        lastSent++;
        ExplainedRequest write =
                cluster.write(writer, key, String.valueOf(lastSent), setting.choice());
        if (write.succeeded()) {
            operations.check(
                    reachable >= setting.w,
                    "A write with W=%d succeeded, although %s could reach fewer nodes."
                            .formatted(setting.w, writer));
            lastAcknowledged = lastSent;
            writeMicros.add(latencyOf(write));
        } else if (!write.rejected()) {
            unconfirmed.add(lastSent);
        }
        ExplainedRequest read = cluster.tryRead(reader, key, setting.choice());
        if (read.succeeded()) {
            readMicros.add(latencyOf(read));
            countIfOld(reader, read.values());
        }
    }

    private void countIfOld(String reader, List<String> values) {
        String value = values.isEmpty() ? "no value" : values.getFirst();
        int number = value.matches("\\d{1,9}") ? Integer.parseInt(value) : -1;
        // A failed strict write may take effect after a later one, and is then the newest write.
        if (number < lastAcknowledged && !(setting.isStrict() && unconfirmed.contains(number))) {
            oldReads++;
            operations.check(
                    !setting.isStrict(),
                    "A strict read through %s returned %s, although the write of %d had succeeded."
                            .formatted(reader, value, lastAcknowledged));
        }
    }

    /** Returns the coordinator's own time, which leaves out the dashboard's way to the node. */
    private static long latencyOf(ExplainedRequest request) {
        return Objects.requireNonNull(request.response()).latencyMicros();
    }

    QuorumTable.Row row() {
        return new QuorumTable.Row(
                setting.r,
                setting.w,
                setting.mode,
                turns,
                turns - readMicros.size(),
                turns,
                turns - writeMicros.size(),
                oldReads,
                median(readMicros),
                median(writeMicros));
    }

    private static @Nullable Long median(List<Long> times) {
        return times.stream().sorted().skip(times.size() / 2).findFirst().orElse(null);
    }
}
