package dev.minidynamo.simulation.story;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The names of nodes, keys, values, quorums and times in a {@link Story}, for static import. */
public final class StoryTerms {

    public static final int N1 = 0;
    public static final int N2 = 1;
    public static final int N3 = 2;
    public static final int N4 = 3;
    public static final int N5 = 4;
    public static final int N6 = 5;
    public static final int N7 = 6;

    /** How long a tombstone stays, unless the setup has other times or no anti-entropy. */
    public static final long GRACE = SimNodeOptions.GRACE_MILLIS;

    /** How long an owner keeps a hint, under the same conditions. */
    public static final long HINT_LIFE = SimNodeOptions.HINT_AGE_MILLIS;

    private static final long TIMEOUT_MILLIS = 1_000;

    private StoryTerms() {}

    // ---- times, all in milliseconds

    public static long millis(long millis) {
        return millis;
    }

    public static long seconds(double seconds) {
        return Math.round(seconds * 1_000);
    }

    public static long minutes(long minutes) {
        return minutes * 60_000;
    }

    public static long hours(long hours) {
        return minutes(60 * hours);
    }

    public static long days(long days) {
        return hours(24 * days);
    }

    // ---- nodes, keys and values

    public static NodeId id(int node) {
        return SimClusterSpec.id(node);
    }

    public static Key key(String name) {
        return Key.utf8(name);
    }

    public static Key key(int number) {
        return SimClusterSpec.key(number);
    }

    /** Returns the keys with the numbers from {@code first} to {@code end - 1}. */
    public static List<Key> keys(int first, int end) {
        return IntStream.range(first, end).mapToObj(StoryTerms::key).toList();
    }

    /** Returns a key that keeps siblings. */
    public static Key cart(String customer) {
        return Key.utf8(SimClusterSpec.SIBLINGS + customer);
    }

    public static ValueToWrite text(String text) {
        return new ValueToWrite(
                text.getBytes(StandardCharsets.UTF_8), Cell.DEFAULT_CONTENT_TYPE, 0);
    }

    public static ValueToWrite bytes(int count) {
        return new ValueToWrite(new byte[count], Cell.DEFAULT_CONTENT_TYPE, 0);
    }

    public static ValueToWrite expiring(ValueToWrite value, long ttlMillis) {
        return new ValueToWrite(value.bytes(), value.contentType(), ttlMillis);
    }

    public static List<String> textsOf(List<Cell.Live> values) {
        return values.stream()
                .map(cell -> new String(cell.value(), StandardCharsets.UTF_8))
                .toList();
    }

    // ---- requests: sloppy, with a timeout of one second

    public static OperationOptions w(int acknowledgements) {
        return w(acknowledgements, QuorumMode.SLOPPY);
    }

    public static OperationOptions w(int acknowledgements, QuorumMode mode) {
        return OperationOptions.of(acknowledgements, mode, TIMEOUT_MILLIS);
    }

    public static OperationOptions r(int answers) {
        return w(answers);
    }

    public static OperationOptions r(int answers, QuorumMode mode) {
        return w(answers, mode);
    }

    // ---- changes of the ring

    public static UnaryOperator<Membership> joining(int node) {
        return ring -> ring.with(SimClusterSpec.member(node));
    }

    public static UnaryOperator<Membership> leaving(int node) {
        return ring -> ring.leaving(id(node));
    }

    public static UnaryOperator<Membership> removingDead(int... nodes) {
        return ring ->
                ring.without(IntStream.of(nodes).mapToObj(StoryTerms::id).toArray(NodeId[]::new));
    }

    /** Returns a {@code nodes.json} with these members, N=3, R=W=2, and no carts. */
    public static StoryNodesFile nodesFile(List<Integer> members) {
        return new StoryNodesFile(members, 3, 2, 2, List.of());
    }

    public static StoryNodesFile nodesFile(Integer... members) {
        return nodesFile(List.of(members));
    }

    // ---- assertions

    public static WriteOutcomeAssert assertThat(WriteOutcome outcome) {
        return new WriteOutcomeAssert(outcome);
    }

    public static ReadOutcomeAssert assertThat(ReadOutcome outcome) {
        return new ReadOutcomeAssert(outcome);
    }
}
