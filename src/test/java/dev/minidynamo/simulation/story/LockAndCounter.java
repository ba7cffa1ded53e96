package dev.minidynamo.simulation.story;

import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.textsOf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimCluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Clients that keep using a lock and an exact counter, while a test operates the cluster. */
public final class LockAndCounter {

    private static final Key COUNTER = key("invoices");
    private static final Key LOCK = key("printer");
    private static final long PERIOD_MILLIS = 400;
    private static final long HOLD_MILLIS = 150;
    private static final long TTL_MILLIS = 3_000;

    /** The way to one node. A request to a node that is down gets no answer. */
    public interface Connection {
        void get(Key key, Consumer<ReadOutcome> done);

        void writeIf(ConditionalWrite write, Consumer<WriteOutcome> done);
    }

    private record Grant(long atMillis, long token) {}

    private final SimCluster cluster;
    private final List<Integer> numbers = new ArrayList<>();
    private final List<Grant> grants = new ArrayList<>();
    private int clients;
    private int requests;

    public LockAndCounter(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts a client. Each has its own period, so that their requests overlap in many ways. */
    public void addClient(Connection connection) {
        repeat(connection, PERIOD_MILLIS + 7L * clients++);
    }

    private void repeat(Connection connection, long periodMillis) {
        connection.get(COUNTER, read -> increment(connection, read));
        takeLock(connection);
        cluster.after(periodMillis, () -> repeat(connection, periodMillis));
    }

    private void increment(Connection connection, ReadOutcome read) {
        if (read instanceof ReadOutcome.Unavailable) {
            return;
        }
        List<Cell.Live> values = read.values();
        int next =
                values.isEmpty()
                        ? 1
                        : Integer.parseInt(textsOf(values).getFirst().split(" ")[0]) + 1;
        WriteCondition unchanged =
                values.isEmpty()
                        ? WriteCondition.ABSENT
                        : WriteCondition.matching(values.getFirst().version());
        connection.writeIf(
                new ConditionalWrite(COUNTER, text(next + " by " + requests++), unchanged),
                outcome -> {
                    if (outcome instanceof WriteOutcome.Written) {
                        numbers.add(next);
                    }
                });
    }

    private void takeLock(Connection connection) {
        ValueToWrite holder = expiring(text("holder " + requests++), TTL_MILLIS);
        connection.writeIf(
                new ConditionalWrite(LOCK, holder, WriteCondition.ABSENT),
                outcome -> {
                    if (outcome instanceof WriteOutcome.Written taken) {
                        grants.add(
                                new Grant(cluster.loop.nowMillis(), taken.version().timestamp()));
                        ConditionalWrite release =
                                new ConditionalWrite(
                                        LOCK, null, WriteCondition.matching(taken.version()));
                        cluster.after(HOLD_MILLIS, () -> connection.writeIf(release, _ -> {}));
                    }
                });
    }

    /** Returns a condition that holds once several more numbers and locks have been handed out. */
    public BooleanSupplier progress() {
        int counted = numbers.size();
        int granted = grants.size();
        return () -> numbers.size() >= counted + 3 && grants.size() >= granted + 3;
    }

    /** Asserts that each number was handed out once, no two holders overlapped, and tokens rose. */
    public void assertExact() {
        assertThat(numbers).isNotEmpty().doesNotHaveDuplicates();
        for (int i = 1; i < grants.size(); i++) {
            Grant before = grants.get(i - 1);
            assertThat(grants.get(i).token).as("the fencing token").isGreaterThan(before.token);
            assertThat(grants.get(i).atMillis)
                    .as("the time at which the next holder got the lock")
                    .isGreaterThanOrEqualTo(before.atMillis + HOLD_MILLIS);
        }
    }
}
