package dev.minidynamo.simulation.mutants;

import dev.minidynamo.simulation.mutants.MutantCatalog.Mutant;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchCoordinator;
import dev.minidynamo.store.extensions.batches.BatchLine;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.extensions.batches.OperationWindow;
import dev.minidynamo.store.extensions.lists.ListCoordinator;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.extensions.lists.OwnCopies;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.VersionSource;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.generator.BulkPlanGenerator;

import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Bugs of lists and batches. */
final class ListMutants {

    private ListMutants() {}

    static void addTo(List<Mutant> all) {
        add(all, "a node that fills a page says that no keys follow", pages(ListMutants::last));
        add(all, "a node leaves out the start of a range", ranges(ListMutants::withoutStart));
        add(all, "a node lists the end of a range", ranges(ListMutants::withEnd));
        add(all, "a node lists its tombstones", MutantSeams.replica(ListMutants::listTombstones));
        add(all, "a list takes the first answer for a quorum", listingWith(ListMutants::oneAnswer));
        add(
                all,
                "one copy decides about a key on which the owners of a list differ",
                MutantSeams.coordinatedBy(ConfirmingWithoutQuorum::new));
        add(
                all,
                "owners of a list agree although their versions differ",
                comparing((other, own) -> own == null ? null : other));
        add(
                all,
                "owners of a list agree although one has no entry",
                comparing((other, own) -> own == null ? other : own));
        add(
                all,
                "a complete list is an ordinary one",
                listingWith(options -> options.withComplete(false)));
        add(all, "a batch runs the lines of a key side by side", RunningAllLinesAtOnce::new);
    }

    private static void add(List<Mutant> all, String name, SimNodeFactory nodes) {
        all.add(new Mutant(name, nodes, plan -> plan.seed() >= BulkPlanGenerator.FIRST_SEED));
    }

    private static SimNodeFactory pages(UnaryOperator<Reply.Page> change) {
        return MutantSeams.replica((parts, from, request, onReply) ->
                parts.real()
                        .handle(from, request, reply -> onReply.accept(withPage(reply, change))));
    }

    private static Reply withPage(Reply reply, UnaryOperator<Reply.Page> change) {
        return reply instanceof Reply.Listed(var page, var copying, var synchronised)
                ? new Reply.Listed(change.apply(page), copying, synchronised)
                : reply;
    }

    private static SimNodeFactory ranges(UnaryOperator<KeyRange> change) {
        return MutantSeams.replica((parts, from, request, onReply) ->
                parts.real()
                        .handle(
                                from,
                                request
                                                instanceof
                                                Request.ListKeys(var range, var reverse, var limit)
                                        ? new Request.ListKeys(change.apply(range), reverse, limit)
                                        : request,
                                onReply));
    }

    private static KeyRange withoutStart(KeyRange range) {
        return range.start().length == 0 ? range : range.after(Key.of(range.start()));
    }

    private static KeyRange withEnd(KeyRange range) {
        return range.end() == null
                ? range
                : new KeyRange(range.start(), Arrays.copyOf(range.end(), range.end().length + 1));
    }

    /**
     * Lets a coordinator compare pages wrongly.
     *
     * @param seen gets the entry of an owner that has answered earlier, and the entry of the next
     *     owner or null; returns the entry that this owner seems to have, or null
     */
    private static SimNodeFactory comparing(BinaryOperator<Reply.PageEntry> seen) {
        return (options, environment) ->
                new SimNodeFactory.Production(options, environment) {
                    @Override
                    protected ListCoordinator listCoordinator(
                            NodeContext nodeContext,
                            QuorumCoordinator coordinator,
                            OwnCopies ownCopies,
                            VersionSource versionSource,
                            OperationWindow window) {
                        Transport aligning =
                                new AligningTransport(
                                        nodeContext.transport(), nodeContext.ring(), seen);
                        return super.listCoordinator(
                                nodeContext.withTransport(aligning),
                                coordinator,
                                ownCopies,
                                versionSource,
                                window);
                    }
                };
    }

    /**
     * Changes the entries of each owner's page, depending on the entries that other owners have
     * already returned for the same request.
     */
    private static final class AligningTransport implements Transport {

        private final Transport real;
        private final Ring ring;
        private final BinaryOperator<Reply.PageEntry> seen;
        private final Map<Request, Map<Key, Reply.PageEntry>> firstEntries =
                new IdentityHashMap<>();

        AligningTransport(Transport real, Ring ring, BinaryOperator<Reply.PageEntry> seen) {
            this.real = real;
            this.ring = ring;
            this.seen = seen;
        }

        @Override
        public void send(
                NodeId to,
                Request request,
                Priority priority,
                long timeoutMillis,
                Consumer<Reply> onReply) {
            Consumer<Reply> aligning =
                    reply ->
                            onReply.accept(
                                    withPage(
                                            reply,
                                            page ->
                                                    request instanceof Request.ListKeys scan
                                                            ? align(to, scan, page)
                                                            : page));
            real.send(to, request, priority, timeoutMillis, aligning);
        }

        private Reply.Page align(NodeId node, Request.ListKeys scan, Reply.Page page) {
            Map<Key, Reply.PageEntry> first =
                    firstEntries.computeIfAbsent(scan, _ -> new TreeMap<>());
            TreeMap<Key, Reply.PageEntry> entries = new TreeMap<>(scan.order());
            page.entries().forEach(entry -> entries.put(entry.key(), entry));
            first.forEach((key, other) -> {
                boolean covered = !page.more() || scan.order().compare(key, entries.lastKey()) <= 0;
                if (covered && ring.isOwner(node, key)) {
                    entries.compute(key, (_, own) -> seen.apply(other, own));
                }
            });
            page.entries().stream()
                    .filter(entry -> ring.isOwner(node, entry.key()))
                    .forEach(entry -> first.putIfAbsent(entry.key(), entry));
            return new Reply.Page(List.copyOf(entries.values()), page.more());
        }
    }

    private static Reply.Page last(Reply.Page page) {
        return new Reply.Page(page.entries(), false);
    }

    private static void listTombstones(
            MutantSeams.Parts parts, NodeId from, Request request, Consumer<Reply> onReply) {
        if (!(request instanceof Request.ListKeys scan)) {
            parts.real().handle(from, request, onReply);
            return;
        }
        List<Reply.PageEntry> entries =
                IntStream.range(0, 1_000)
                        .mapToObj(SimClusterSpec::key)
                        .filter(scan.range()::contains)
                        .sorted(scan.order())
                        .map(parts.store()::entry)
                        .filter(Objects::nonNull)
                        .map(entry ->
                                entry.entry(
                                        entry.tombstone()
                                                ? Long.MAX_VALUE
                                                : entry.deadSinceMillis()))
                        .toList();
        parts.real()
                .handle(
                        from,
                        request,
                        reply ->
                                onReply.accept(
                                        withPage(reply, _ -> new Reply.Page(entries, false))));
    }

    private static OperationOptions oneAnswer(OperationOptions options) {
        return OperationOptions.of(1, QuorumMode.SLOPPY, options.timeoutMillis());
    }

    private static SimNodeFactory listingWith(UnaryOperator<OperationOptions> change) {
        return (options, environment) ->
                new SimNodeFactory.Production(options, environment) {
                    @Override
                    protected ListCoordinator listCoordinator(
                            NodeContext nodeContext,
                            QuorumCoordinator coordinator,
                            OwnCopies ownCopies,
                            VersionSource versionSource,
                            OperationWindow window) {
                        return new ListCoordinator(
                                nodeContext, coordinator, ownCopies, versionSource, window) {
                            @Override
                            public void list(
                                    Request.ListKeys page,
                                    boolean withValues,
                                    OperationOptions asked,
                                    Consumer<ListOutcome> done) {
                                super.list(page, withValues, change.apply(asked), done);
                            }
                        };
                    }
                };
    }

    private static final class ConfirmingWithoutQuorum extends ForwardingCoordinator {

        ConfirmingWithoutQuorum(QuorumCoordinator real, Parts parts) {
            super(real, parts);
        }

        /**
         * Lets the reads of a list wait for only one answer. In a plan, they are the only reads
         * without read repair.
         */
        @Override
        public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
            real.get(key, options.repairs() ? options : oneAnswer(options), done);
        }
    }

    private static final class RunningAllLinesAtOnce extends SimNodeFactory.Production {

        RunningAllLinesAtOnce(NodeOptions options, NodeEnvironment environment) {
            super(options, environment);
        }

        @Override
        protected BatchCoordinator batchCoordinator(
                NodeContext nodeContext, QuorumCoordinator coordinator) {
            return new BatchCoordinator(nodeContext, coordinator, options.coordinator()) {

                @Override
                public void batch(List<BatchLine> lines, BatchListener listener) {
                    Runnable ended = Scheduler.countdown(lines.size(), listener::onEnd);
                    for (int i = 0; i < lines.size(); i++) {
                        super.batch(List.of(lines.get(i)), asLine(i, listener, ended));
                    }
                }
            };
        }

        private static BatchListener asLine(int index, BatchListener listener, Runnable ended) {
            return new BatchListener() {
                @Override
                public void onWritten(int first, WriteOutcome outcome) {
                    listener.onWritten(index, outcome);
                }

                @Override
                public void onRead(int first, ReadOutcome outcome) {
                    listener.onRead(index, outcome);
                }

                @Override
                public void onSkipped(int first, Skip reason) {
                    listener.onSkipped(index, reason);
                }

                @Override
                public void onEnd() {
                    ended.run();
                }
            };
        }
    }
}
