package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.SimDisk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** S1 to S3 of {@link SiblingHistoryChecker} for a story, whose values need not be unique. */
final class StoryCartChecker {

    /** A put or, without a value, a delete. */
    private static final class Write {
        final ValueToWrite value;
        final Siblings context;
        WriteOutcome outcome;

        Write(ValueToWrite value, Siblings context) {
            this.value = value;
            this.context = context == null ? Siblings.NONE : context;
        }

        boolean wrote(Cell.Live cell) {
            return value != null && Arrays.equals(value.bytes(), cell.value());
        }
    }

    /** The writes of each cart, without those that were refused. */
    private final Map<Key, List<Write>> writes = new TreeMap<>();

    private final Map<Version, Write> acknowledged = new HashMap<>();

    Consumer<WriteOutcome> beginWrite(Key key, ValueToWrite value, Siblings context) {
        Write write = new Write(value, context);
        writes.computeIfAbsent(key, _ -> new ArrayList<>()).add(write);
        return outcome -> {
            write.outcome = outcome;
            switch (outcome) {
                case WriteOutcome.Written written -> acknowledged.put(written.version(), write);
                case WriteOutcome.Rejected _, WriteOutcome.Conflict _ ->
                        writes.get(key).remove(write);
                default -> {}
            }
        };
    }

    void checkRead(Key key, List<Cell.Live> values) {
        for (Cell.Live value : values) {
            InvariantViolation.check(
                    writes.getOrDefault(key, List.of()).stream()
                            .anyMatch(write -> write.wrote(value)),
                    "S3",
                    () -> key + " has " + value + ", which was refused or never written");
            Write source = acknowledged.get(value.version());
            InvariantViolation.check(
                    source == null
                            || values.stream()
                                    .noneMatch(other -> source.context.hasSeen(other.version())),
                    "S2",
                    () -> key + " has " + value + " beside a value that it replaced: " + values);
        }
    }

    void checkNothingLost(List<SimDisk> disks) {
        if (!writes.isEmpty()) {
            Map<Key, List<Cell.Live>> left = FolderContents.unmerged(disks);
            writes.keySet()
                    .forEach(key -> checkNothingLost(key, left.getOrDefault(key, List.of())));
        }
    }

    private void checkNothingLost(Key key, List<Cell.Live> left) {
        for (Write write : writes.get(key)) {
            if (write.value != null
                    && write.value.ttlMillis() == 0
                    && write.outcome instanceof WriteOutcome.Written(Version version, _)) {
                InvariantViolation.check(
                        left.stream().anyMatch(write::wrote)
                                || writes.get(key).stream()
                                        .anyMatch(other -> other.context.hasSeen(version)),
                        "S1",
                        () -> key + " has lost " + version + ", which no write had seen");
            }
        }
    }
}
