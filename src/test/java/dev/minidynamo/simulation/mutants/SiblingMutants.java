package dev.minidynamo.simulation.mutants;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Bugs of keys that keep siblings. */
public final class SiblingMutants {

    private SiblingMutants() {}

    /**
     * A bug.
     *
     * @param name what the code would do wrong, in one sentence
     */
    public record Mutant(String name, SimNodeFactory nodeFactory) {

        @Override
        public String toString() {
            return name;
        }
    }

    public static List<Mutant> all() {
        return List.of(
                new Mutant(
                        "a write replaces what its client had not seen",
                        written(sent -> new Siblings(sent.version(), List.of(), sent.values()))),
                new Mutant(
                        "a write replaces nothing",
                        written(sent ->
                                new Siblings(
                                        Siblings.NOTHING, List.of(sent.version()), sent.values()))),
                new Mutant(
                        "of two cells with siblings the newer one is kept",
                        MutantSeams.replica((parts, from, request, onReply) -> {
                            if (request instanceof Request.Write write
                                    && write.hintFor() == null
                                    && write.cell() instanceof Siblings
                                    && isOlder(write, parts.store().version(write.key()))) {
                                onReply.accept(new Reply.Written());
                            } else {
                                parts.real().handle(from, request, onReply);
                            }
                        })),
                new Mutant(
                        "a coordinator has only one chain for each key",
                        written(SiblingMutants::inOneChain)),
                new Mutant(
                        "a failed write is repeated without the context of its answer",
                        MutantSeams.coordinatedBy(ForgettingFailures::new)));
    }

    /**
     * Builds nodes whose replicas apply {@code change} to the cell of each client's write before
     * they store it.
     */
    private static SimNodeFactory written(UnaryOperator<Siblings> change) {
        return MutantSeams.replica((parts, from, request, onReply) -> {
            Request wrong = request;
            if (request instanceof Request.Write(var key, Siblings sent, var cause, var hintFor)
                    && cause == Request.Cause.CLIENT) {
                wrong = new Request.Write(key, change.apply(sent), cause, hintFor);
            }
            parts.real().handle(from, wrong, onReply);
        });
    }

    private static Siblings inOneChain(Siblings sent) {
        Siblings all = new Siblings(sent.floor(), List.of(), List.of());
        for (Version write : sent.seen()) {
            all = all.including(inOneChain(write));
        }
        List<Cell.Live> values =
                sent.values().stream()
                        .map(value ->
                                new Cell.Live(
                                        inOneChain(value.version()),
                                        value.value(),
                                        value.contentType(),
                                        value.expiresAtMillis()))
                        .toList();
        return new Siblings(all.floor(), all.seen(), values);
    }

    private static Version inOneChain(Version write) {
        return new Version(write.timestamp(), write.writer(), 0);
    }

    /** Gives clients their own context back, which does not include the write that failed. */
    private static final class ForgettingFailures extends ForwardingCoordinator {

        ForgettingFailures(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        @Override
        public void put(
                Key key,
                ValueToWrite value,
                OperationOptions options,
                Consumer<WriteOutcome> done) {
            Siblings seen = options.context() == null ? Siblings.NONE : options.context();
            real.put(
                    key,
                    value,
                    options,
                    outcome ->
                            done.accept(
                                    outcome instanceof WriteOutcome.Indeterminate failed
                                            ? new WriteOutcome.Indeterminate(
                                                    failed.cause(),
                                                    failed.acks(),
                                                    failed.needed(),
                                                    seen,
                                                    failed.rounds())
                                            : outcome));
        }
    }

    private static boolean isOlder(Request.Write write, Version held) {
        return held != null && !write.cell().version().isNewerThan(held);
    }
}
