package dev.minidynamo.store.extensions.batches;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;

import java.util.Map;
import java.util.TreeMap;

/** Collects the outcome of each line of a batch, or the reason why it was skipped. */
final class BatchOutcomes implements BatchListener {

    final Map<Integer, Object> lines = new TreeMap<>();
    boolean ended;

    @Override
    public void onWritten(int index, WriteOutcome outcome) {
        assertThat(lines.put(index, outcome)).isNull();
    }

    @Override
    public void onRead(int index, ReadOutcome outcome) {
        assertThat(lines.put(index, outcome)).isNull();
    }

    @Override
    public void onSkipped(int index, Skip reason) {
        assertThat(lines.put(index, reason)).isNull();
    }

    @Override
    public void onEnd() {
        ended = true;
    }
}
