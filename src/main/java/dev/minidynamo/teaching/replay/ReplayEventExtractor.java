package dev.minidynamo.teaching.replay;

import dev.minidynamo.api.VisibleKeyText;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.recording.HiddenCellText;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.replay.ReplayEvent.Change;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes.TimedNote;
import dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds everything in a history that is worth a step of its own. Hints and repairs of hidden keys
 * get no step, because they are no writes of clients.
 */
final class ReplayEventExtractor {

    /**
     * Suspicions of one observer that are less than this time apart are combined, because they look
     * like one event to a viewer.
     */
    private static final long TOGETHER_MICROS = 500_000;

    private final MergedReplayNotes history;
    private final NodeCopyHistory copies;
    private final OvertakingWrites overtakingWrites = new OvertakingWrites();
    private final List<ReplayChapter> chapters = new ArrayList<>();

    private ReplayEventExtractor(MergedReplayNotes history, NodeCopyHistory copies) {
        this.history = history;
        this.copies = copies;
    }

    /**
     * Returns the chapters in the order of their times.
     *
     * @param processEvents the events of processes, with their corrected times
     */
    static List<ReplayChapter> of(
            MergedReplayNotes history,
            List<CollectedReplayNotes.Event> processEvents,
            NodeCopyHistory copies) {
        ReplayEventExtractor extractor = new ReplayEventExtractor(history, copies);
        extractor.addProcesses(processEvents);
        // Renewed proposals are added before the requests, because they can cause the response to a
        // request that began earlier.
        extractor.addRenewedProposals();
        extractor.addRequests();
        extractor.addHints();
        extractor.addSuspicions();
        extractor.addRings();
        extractor.chapters.addAll(RepairMessageFinder.chapters(history, extractor.copies));
        extractor.chapters.addAll(
                ReplayLinkChangeFinder.chapters(
                        ReplayLinkChangeFinder.of(history.notes(), processEvents)));
        extractor.chapters.sort(Comparator.comparingLong(ReplayChapter::micros));
        return extractor.chapters;
    }

    private void add(long micros, @Nullable Key key, ReplayEvent what) {
        chapters.add(new ReplayChapter(micros, key, what));
    }

    private void addProcesses(List<CollectedReplayNotes.Event> processEvents) {
        Map<NodeId, CollectedReplayNotes.State> states = new HashMap<>();
        for (CollectedReplayNotes.Event event : processEvents) {
            CollectedReplayNotes.State before = states.get(event.node());
            if (event.state() != CollectedReplayNotes.State.STARTING) {
                states.put(event.node(), event.state());
            }
            if (event.micros() != ProcessEventTimeAligner.UNKNOWN) {
                add(
                        event.micros(),
                        null,
                        new ReplayEvent.ProcessChange(event.node().value(), event.state(), before));
            }
        }
    }

    private void addRequests() {
        Map<List<Long>, TimedNote> answers = new HashMap<>();
        for (TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Told response) {
                answers.put(List.of((long) timed.process(), response.call()), timed);
            }
        }
        collectWrites(answers);
        WriteHolderFinder writes = new WriteHolderFinder(history, copies);
        for (TimedNote timed : history.notes()) {
            if (timed.note()
                    instanceof
                    Note.Asked(var call, var key, var operation, var value, var conditional)) {
                String what =
                        operation == Note.Operation.WRITE
                                ? VisibleKeyText.of(key) + " = " + RecordedVersionTable.text(value)
                                : VisibleKeyText.of(key);
                TimedNote end = answers.get(List.of((long) timed.process(), call));
                long micros = timed.micros();
                MessageLabel label = null;
                boolean waited = false;
                ReplayEvent.Storage storage = ReplayEvent.Storage.NOWHERE;
                if (end != null
                        && end.note() instanceof Note.Told(_, _, RecordedClientResult answer)) {
                    label = answer.words();
                    waited = answer.waitedMicros() > 0;
                    if (overtakingWrites.mayHaveCaused(answer, key, timed.micros(), end.micros())) {
                        micros = end.micros();
                    }
                    if (operation != Note.Operation.READ && answer.version() != null) {
                        storage =
                                writes.locate(
                                        timed.node(),
                                        key,
                                        answer.version(),
                                        timed.micros(),
                                        end.micros());
                    }
                }
                String node = timed.node().value();
                add(
                        micros,
                        key,
                        new ReplayEvent.Request(
                                node, operation, what, conditional, label, storage, waited));
            }
        }
    }

    private void collectWrites(Map<List<Long>, TimedNote> answers) {
        for (TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Asked asked && asked.wish() != Note.Operation.READ) {
                TimedNote end = answers.get(List.of((long) timed.process(), asked.call()));
                RecordedClientResult answer =
                        end != null && end.note() instanceof Note.Told told
                                ? told.answer()
                                : RecordedClientResult.SILENCE;
                if (!answer.words().equals(MessageLabel.CONDITION_FAILED)) {
                    overtakingWrites.add(asked.key(), answer.version(), timed.micros());
                }
            }
        }
    }

    /**
     * Adds a chapter for each conditional write that a node proposes again with a new ballot. This
     * explains why a value can appear after its request has failed, or during the request of
     * another client.
     */
    private void addRenewedProposals() {
        Set<Version> ballots = new HashSet<>();
        for (RecordedRequestAndReply exchange : history.exchanges()) {
            if (exchange.request() instanceof Request.Write(var hidden, var cell, var cause, _)
                    && cause == Request.Cause.CLIENT
                    && HiddenCellText.proposalIn(hidden, cell)
                            instanceof Proposal(Version ballot, Cell proposed)
                    && !ballot.equals(proposed.version())
                    && ballots.add(ballot)) {
                Key key = HiddenKey.clientKeyOf(hidden);
                overtakingWrites.add(key, null, exchange.sent());
                add(
                        exchange.sent(),
                        key,
                        new ReplayEvent.ProposedAgain(
                                exchange.from().value(), MessageLabel.assignment(key, proposed)));
            }
        }
    }

    /** Adds a chapter for each hint that was not in the node's previous note about the key. */
    private void addHints() {
        Map<List<Object>, List<Note.Hint>> known = new HashMap<>();
        Map<List<Object>, ReplayChapter> added = new LinkedHashMap<>();
        for (TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Holds holds && !holds.key().isHidden()) {
                List<Note.Hint> last = known.put(List.of(timed.node(), holds.key()), holds.hints());
                List<Note.Hint> before = last == null ? copies.earlierHints(holds) : last;
                for (Note.Hint hint : holds.hints()) {
                    if (!before.contains(hint)) {
                        // Of two hints that are stored together, the second replaces the first.
                        List<Object> id =
                                List.of(timed.node(), holds.key(), hint.target(), timed.micros());
                        added.put(id, hint(timed, holds.key(), hint));
                    }
                }
            }
        }
        chapters.addAll(added.values());
    }

    private ReplayChapter hint(TimedNote timed, Key key, Note.Hint hint) {
        Cell cell = copies.cellOf(hint);
        Cell ofTarget = copies.at(hint.target(), key, timed.micros());
        return new ReplayChapter(
                timed.micros(),
                key,
                new ReplayEvent.HintKept(
                        timed.node().value(),
                        hint.target().value(),
                        cell == null ? key.toString() : MessageLabel.assignment(key, cell),
                        cell != null && NodeCopyHistory.includes(ofTarget, cell)));
    }

    /**
     * Adds a chapter when a node is the first to consider another node down. Further nodes that
     * come to the same conclusion get no chapter.
     */
    private void addSuspicions() {
        Map<NodeId, Set<NodeId>> observers = new HashMap<>();
        Map<NodeId, ReplayChapter> last = new HashMap<>();
        for (TimedNote timed : history.notes()) {
            if (timed.note() instanceof Note.Believes(var peer, var word)) {
                Set<NodeId> some = observers.computeIfAbsent(peer, _ -> new HashSet<>());
                if (!word.equals("down")) {
                    some.remove(timed.node());
                } else if (some.add(timed.node()) && some.size() == 1) {
                    last.put(timed.node(), suspicion(last.get(timed.node()), timed, peer));
                }
            }
        }
    }

    /**
     * Adds a suspicion. If the same observer has had another one very recently, both are combined
     * in one chapter.
     */
    private ReplayChapter suspicion(@Nullable ReplayChapter last, TimedNote timed, NodeId peer) {
        List<String> nodes = new ArrayList<>();
        long micros = timed.micros();
        if (last != null
                && micros - last.micros() < TOGETHER_MICROS
                && last.event() instanceof ReplayEvent.Suspicion(_, var before)) {
            chapters.remove(last);
            nodes.addAll(before);
            micros = last.micros();
        }
        nodes.add(peer.value());
        add(micros, null, new ReplayEvent.Suspicion(timed.node().value(), nodes));
        return chapters.getLast();
    }

    private void addRings() {
        List<ReplayRingFinder.TimedRing> rings = ReplayRingFinder.of(history);
        for (int i = 1; i < rings.size(); i++) {
            Membership before = rings.get(i - 1).members();
            Membership now = rings.get(i).members();
            long micros = rings.get(i).micros();
            for (NodeId node : now.config().ids()) {
                if (!before.contains(node)) {
                    add(micros, null, new ReplayEvent.Ring(node.value(), Change.JOINS));
                }
            }
            for (NodeId node : before.config().ids()) {
                if (!now.contains(node)) {
                    add(micros, null, new ReplayEvent.Ring(node.value(), Change.GONE));
                } else if (node.equals(now.leaving()) && !node.equals(before.leaving())) {
                    add(micros, null, new ReplayEvent.Ring(node.value(), Change.LEAVES));
                }
            }
        }
    }
}
