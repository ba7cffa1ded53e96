package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.ConditionalWrite;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.replay.capture.Note.Operation;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A coordinator that notes the requests of clients and their answers. */
final class NoteTakingCoordinator extends QuorumCoordinator {

    private final ReplayNoteBuffer buffer;

    /** Notes what has changed around the node, so that a fault precedes the requests it affects. */
    private final Runnable noteRingAndFaults;

    NoteTakingCoordinator(
            QuorumCoordinator plain, ReplayNoteBuffer buffer, Runnable noteRingAndFaults) {
        super(plain);
        this.buffer = buffer;
        this.noteRingAndFaults = noteRingAndFaults;
    }

    @Override
    public void put(
            Key key, ValueToWrite value, OperationOptions options, Consumer<WriteOutcome> done) {
        if (buffer.isNoted(key)) {
            String text = ReplayValueTruncator.text(value.bytes(), value.contentType());
            super.put(
                    key,
                    value,
                    options,
                    noted(
                            key,
                            Operation.WRITE,
                            text,
                            /* conditional= */ false,
                            RecordedClientResult::of,
                            done));
        } else {
            super.put(key, value, options, done);
        }
    }

    @Override
    public void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done) {
        super.delete(
                key,
                options,
                buffer.isNoted(key)
                        ? noted(
                                key,
                                Operation.DELETE,
                                "",
                                /* conditional= */ false,
                                RecordedClientResult::of,
                                done)
                        : done);
    }

    @Override
    public void writeIf(
            ConditionalWrite write, OperationOptions options, Consumer<WriteOutcome> done) {
        if (!buffer.isNoted(write.key())) {
            super.writeIf(write, options, done);
            return;
        }
        ValueToWrite value = write.value();
        Operation operation = value == null ? Operation.DELETE : Operation.WRITE;
        String text =
                value == null ? "" : ReplayValueTruncator.text(value.bytes(), value.contentType());
        super.writeIf(
                write,
                options,
                noted(
                        write.key(),
                        operation,
                        text,
                        /* conditional= */ true,
                        RecordedClientResult::of,
                        done));
    }

    @Override
    public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
        super.get(
                key,
                options,
                buffer.isNoted(key) && !options.repeated()
                        ? noted(
                                key,
                                Operation.READ,
                                "",
                                /* conditional= */ false,
                                outcome -> answer(key, outcome),
                                done)
                        : done);
    }

    /** Returns the answer with shortened values. */
    private static RecordedClientResult answer(Key key, ReadOutcome outcome) {
        return switch (outcome) {
            case ReadOutcome.Value(var cell, var rounds) ->
                    RecordedClientResult.of(
                            key, new ReadOutcome.Value(ReplayValueTruncator.of(cell), rounds));
            case ReadOutcome.Several(var held, var alive, var rounds) -> {
                List<Cell.Live> values = alive.stream().map(ReplayValueTruncator::of).toList();
                yield RecordedClientResult.of(
                        key, new ReadOutcome.Several(held.context(), values, rounds));
            }
            default -> RecordedClientResult.of(key, outcome);
        };
    }

    private <T> Consumer<T> noted(
            Key key,
            Operation operation,
            String value,
            boolean conditional,
            Function<T, RecordedClientResult> answer,
            Consumer<T> done) {
        noteRingAndFaults.run();
        long call = buffer.newCall();
        buffer.add(new Note.Asked(call, key, operation, value, conditional));
        return outcome -> {
            buffer.add(new Note.Told(call, key, answer.apply(outcome)));
            done.accept(outcome);
        };
    }
}
