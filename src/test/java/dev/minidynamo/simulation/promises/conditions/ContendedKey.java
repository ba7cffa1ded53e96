package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.matching;
import static dev.minidynamo.store.model.HiddenKey.BALLOT;
import static dev.minidynamo.store.model.HiddenKey.PROPOSAL;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StorySetup;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One key with three owners, and three writers whose coordinators are the other three nodes. All
 * steps of a write are thus messages, and a story can stop the write at any of them.
 */
final class ContendedKey {

    static final Key SEAT = key("seat");

    static final Predicate<Request> STORES_BALLOT = stores(BALLOT.of(SEAT), _ -> true);
    static final Predicate<Request> READS_BALLOT = reads(BALLOT.of(SEAT));
    static final Predicate<Request> READS_PROPOSAL = reads(PROPOSAL.of(SEAT));
    static final Predicate<Request> PROPOSES = stores(PROPOSAL.of(SEAT), Cell::hasValue);
    static final Predicate<Request> CLEARS = stores(PROPOSAL.of(SEAT), cell -> !cell.hasValue());
    static final Predicate<Request> STORES_KEY = stores(SEAT, _ -> true);

    /**
     * The options of a write. Its timeout is so long that two other writers can each stop waiting
     * for a stopped writer, and still finish.
     */
    private static final OperationOptions PATIENT = OperationOptions.of(2, STRICT, seconds(4));

    final Story story;
    final List<Integer> owners;
    final Writer ann;
    final Writer bob;
    final Writer carl;
    private final List<Hold> holds = new ArrayList<>();

    ContendedKey(UnaryOperator<StorySetup> setup) {
        story = setup.apply(Story.ofNodes(6)).builtBy(this::assembly).start();
        List<Integer> nodes = story.preferenceList(SEAT);
        owners = nodes.subList(0, 3);
        ann = new Writer("Ann", nodes.get(3));
        bob = new Writer("Bob", nodes.get(4));
        carl = new Writer("Carl", nodes.get(5));
    }

    static Predicate<Request> stores(Key key, Predicate<Cell> cells) {
        return request ->
                request instanceof Request.Write write
                        && write.key().equals(key)
                        && cells.test(write.cell());
    }

    private static Predicate<Request> reads(Key key) {
        return request -> request instanceof Request.Read read && read.key().equals(key);
    }

    private NodeAssembly assembly(NodeOptions options, NodeEnvironment ports) {
        int from = SimClusterSpec.index(options.self());
        Transport remote =
                (to, request, priority, timeout, onReply) ->
                        sendOrHold(
                                from,
                                SimClusterSpec.index(to),
                                request,
                                () -> ports.remote().send(to, request, priority, timeout, onReply));
        return SimNodeFactory.PRODUCTION.assembly(options, ports.withRemote(remote));
    }

    private void sendOrHold(int from, int to, Request request, Runnable send) {
        holds.stream()
                .filter(hold ->
                        hold.from == from
                                && hold.receivers.contains(to)
                                && hold.requests.test(request))
                .findFirst()
                .ifPresentOrElse(
                        hold -> hold.queued.add(() -> sendOrHold(from, to, request, send)), send);
    }

    /**
     * Writes the key without a condition, and returns the condition that the key has not changed
     * since this write.
     */
    WriteCondition put(ValueToWrite value) {
        return matching(story.put(owners.getFirst(), SEAT, value, w(3, STRICT)).version());
    }

    ReadOutcome read() {
        return story.get(owners.getLast(), SEAT, r(2, STRICT));
    }

    boolean isStored(Key key) {
        return owners.stream().anyMatch(owner -> story.holds(owner, key));
    }

    /** Keeps some requests of one node from leaving it. */
    final class Hold {
        private final int from;
        private final List<Integer> receivers;
        private final Predicate<Request> requests;
        private final List<Runnable> queued = new ArrayList<>();

        private Hold(int from, List<Integer> receivers, Predicate<Request> requests) {
            this.from = from;
            this.receivers = receivers;
            this.requests = requests;
            holds.add(this);
        }

        /** Waits until a request is held, and the node's other requests have been answered. */
        void await() {
            story.waitUntil(() -> !queued.isEmpty(), PATIENT.timeoutMillis());
            story.waitFor(30);
        }

        void release() {
            holds.remove(this);
            story.runAt(from, _ -> queued.forEach(Runnable::run));
        }
    }

    /** A client that writes its name, through a node of its own. */
    final class Writer {
        final int node;
        private final String name;
        private PendingAnswer<WriteOutcome> pending;
        private Hold stop;

        private Writer(String name, int node) {
            this.name = name;
            this.node = node;
        }

        Hold hold(Predicate<Request> requests, List<Integer> receivers) {
            return new Hold(node, receivers, requests);
        }

        /**
         * Holds this writer's reads to one owner, so that the other two owners form the quorum of
         * each read.
         */
        Hold doesNotHear(int owner) {
            return hold(Request.Read.class::isInstance, List.of(owner));
        }

        void begin(WriteCondition condition) {
            pending = story.clientOf(node).writeIf(SEAT, text(name), condition, PATIENT);
        }

        void beginAndStopBefore(Predicate<Request> step, WriteCondition condition) {
            begin(condition);
            continueUntil(step);
        }

        /**
         * Begins a write, and stops it when the owners have the ballot, but the writer has not read
         * the proposal.
         */
        void storeBallot(WriteCondition condition) {
            beginAndStopBefore(STORES_BALLOT, condition);
            continueUntil(READS_PROPOSAL);
        }

        /**
         * Begins a write, and stops it when the owners have the proposal, but the writer has not
         * checked its ballot.
         */
        void propose(WriteCondition condition) {
            beginAndStopBefore(PROPOSES, condition);
            continueUntil(READS_BALLOT);
        }

        void continueUntil(Predicate<Request> step) {
            resume();
            stop = hold(step, owners);
            stop.await();
        }

        /** Keeps this write stopped, but no longer holds the other requests of its node. */
        void letLaterRequestsPass() {
            holds.remove(stop);
        }

        void resume() {
            if (stop != null) {
                stop.release();
                stop = null;
            }
        }

        WriteOutcome finish() {
            resume();
            return story.waitForAnswer(pending, PATIENT.timeoutMillis() + seconds(1));
        }

        WriteOutcome write(WriteCondition condition) {
            begin(condition);
            return finish();
        }

        /** Ends the write for ever, by a restart of its node. */
        void crash() {
            story.restart(node);
            holds.removeIf(hold -> hold.from == node);
            stop = null;
        }
    }
}
