package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.merkle.OwnNode;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.CoordinatorPorts;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.Value;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.capture.Note.Wish;
import dev.minidynamo.teaching.recording.Answer;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A coordinator that notes the requests of clients and their answers. */
final class NotedCoordinator extends QuorumCoordinator {

    private final Notebook notebook;

    /** Notes what has changed around the node, so that a fault precedes the requests it affects. */
    private final Runnable lookAround;

    NotedCoordinator(
            OwnNode node,
            CoordinatorPorts ports,
            CoordinatorOptions options,
            Notebook notebook,
            Runnable lookAround) {
        super(node.self(), node.ring(), ports, options);
        this.notebook = notebook;
        this.lookAround = lookAround;
    }

    @Override
    public void put(Key key, Value value, OperationOptions how, Consumer<WriteOutcome> done) {
        if (notebook.isNoted(key)) {
            String text = Brief.text(value.bytes(), value.contentType());
            super.put(key, value, how, noted(key, Wish.WRITE, text, Answer::of, done));
        } else {
            super.put(key, value, how, done);
        }
    }

    @Override
    public void delete(Key key, OperationOptions how, Consumer<WriteOutcome> done) {
        super.delete(
                key,
                how,
                notebook.isNoted(key) ? noted(key, Wish.DELETE, "", Answer::of, done) : done);
    }

    @Override
    public void get(Key key, OperationOptions how, Consumer<ReadOutcome> done) {
        super.get(
                key,
                how,
                notebook.isNoted(key)
                        ? noted(key, Wish.READ, "", outcome -> answer(key, outcome), done)
                        : done);
    }

    /** Returns the answer with shortened values. */
    private static Answer answer(Key key, ReadOutcome outcome) {
        return switch (outcome) {
            case ReadOutcome.Value(var cell, var rounds) ->
                    Answer.of(key, new ReadOutcome.Value(Brief.of(cell), rounds));
            case ReadOutcome.Several(var held, var alive, var rounds) -> {
                List<Cell.Live> values = alive.stream().map(Brief::of).toList();
                yield Answer.of(key, new ReadOutcome.Several(held.context(), values, rounds));
            }
            default -> Answer.of(key, outcome);
        };
    }

    private <T> Consumer<T> noted(
            Key key, Wish wish, String value, Function<T, Answer> answer, Consumer<T> done) {
        lookAround.run();
        long call = notebook.newCall();
        notebook.add(new Note.Asked(call, key, wish, value));
        return outcome -> {
            notebook.add(new Note.Told(call, key, answer.apply(outcome)));
            done.accept(outcome);
        };
    }
}
