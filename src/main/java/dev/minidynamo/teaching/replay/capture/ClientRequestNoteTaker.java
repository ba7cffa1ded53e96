package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions.Purpose;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.ConditionalWriteCoordinator;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.replay.capture.Note.Operation;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Notes the requests of clients and their answers, around the coordinators of a node. */
final class ClientRequestNoteTaker {

    private final NodeId self;
    private final ReplayNoteBuffer buffer;

    /**
     * Notes changes of the ring and of the faults of links. It runs before a request is noted, so
     * that a fault precedes the requests that it affects.
     */
    private final Runnable noteRingAndFaults;

    ClientRequestNoteTaker(NodeId self, ReplayNoteBuffer buffer, Runnable noteRingAndFaults) {
        this.self = self;
        this.buffer = buffer;
        this.noteRingAndFaults = noteRingAndFaults;
    }

    QuorumCoordinator around(QuorumCoordinator plain) {
        return new QuorumCoordinator(plain) {
            @Override
            public void put(
                    Key key,
                    ValueToWrite value,
                    OperationOptions options,
                    Consumer<WriteOutcome> done) {
                super.put(
                        key,
                        value,
                        options,
                        notedWrite(key, value, /* conditional= */ false, done));
            }

            @Override
            public void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done) {
                super.delete(key, options, notedWrite(key, null, /* conditional= */ false, done));
            }

            @Override
            public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
                super.get(
                        key,
                        options,
                        buffer.isNoted(key) && options.purpose() != Purpose.INTERNAL
                                ? notedRead(key, done)
                                : done);
            }
        };
    }

    ConditionalWriteCoordinator around(ConditionalWriteCoordinator plain) {
        return new ConditionalWriteCoordinator(plain) {
            @Override
            public void writeIf(
                    ConditionalWrite write, OperationOptions options, Consumer<WriteOutcome> done) {
                super.writeIf(
                        write,
                        options,
                        notedWrite(write.key(), write.value(), /* conditional= */ true, done));
            }
        };
    }

    private Consumer<WriteOutcome> notedWrite(
            Key key,
            @Nullable ValueToWrite value,
            boolean conditional,
            Consumer<WriteOutcome> done) {
        if (!buffer.isNoted(key)) {
            return done;
        }
        Operation operation = value == null ? Operation.DELETE : Operation.WRITE;
        String text =
                value == null ? "" : ReplayValueTruncator.text(value.bytes(), value.contentType());
        return noted(
                key,
                operation,
                text,
                conditional,
                outcome -> RecordedClientResult.of(outcome, self),
                done);
    }

    private Consumer<ReadOutcome> notedRead(Key key, Consumer<ReadOutcome> done) {
        return noted(
                key,
                Operation.READ,
                "",
                /* conditional= */ false,
                outcome -> answer(key, outcome),
                done);
    }

    /** Returns the answer with shortened values. */
    private RecordedClientResult answer(Key key, ReadOutcome outcome) {
        return switch (outcome) {
            case ReadOutcome.Value(var cell, var rounds) ->
                    RecordedClientResult.of(
                            key,
                            new ReadOutcome.Value(ReplayValueTruncator.of(cell), rounds),
                            self);
            case ReadOutcome.Several(var held, var alive, var rounds) -> {
                List<Cell.Live> values = alive.stream().map(ReplayValueTruncator::of).toList();
                yield RecordedClientResult.of(
                        key, new ReadOutcome.Several(held.context(), values, rounds), self);
            }
            default -> RecordedClientResult.of(key, outcome, self);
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
