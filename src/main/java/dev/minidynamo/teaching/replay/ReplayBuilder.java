package dev.minidynamo.teaching.replay;

import static dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply.NEVER;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.StateChangeText;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;
import dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Makes a replay from the past of a cluster. */
public final class ReplayBuilder {

    /** The maximum number of moments. If there are more, the replay begins later. */
    private static final int MAX_CUES = 6_000;

    /** The key of a replay in which no client has used a key. */
    private static final Key NO_KEY = Key.utf8("-");

    private final MergedReplayNotes history;
    private final List<CollectedReplayNotes.Event> processEvents;
    private final List<ReplayRingFinder.TimedRing> rings;
    private final List<NodeId> nodes;
    private final List<String> names;
    private final List<Key> keys;
    private final RecordedVersionTable versions = new RecordedVersionTable();
    private final ReplayState state;
    private final ReplayRecordingBuilder builder;
    private final ReplayRequestTracker clients;
    private final NodeCopyHistory copies;
    private final List<TimedChange> cues = new ArrayList<>();

    /** Something that changes the picture at a moment. */
    private record TimedChange(long micros, Runnable change) {}

    /**
     * What a replay shows.
     *
     * @param key the key, or null for those that {@link ReplayKeySelector} chooses
     * @param requestMicros the last request by this time has its own step, even if its key is busy
     */
    public record Choice(@Nullable Key key, long fromMicros, long toMicros, long requestMicros) {}

    private ReplayBuilder(MergedReplayNotes history, List<Key> keys, Membership usual) {
        this.history = history;
        this.keys = keys;
        this.processEvents = ProcessEventTimeAligner.corrected(history);
        List<ReplayRingFinder.TimedRing> known = ReplayRingFinder.of(history);
        this.rings = known.isEmpty() ? List.of(new ReplayRingFinder.TimedRing(0, usual)) : known;
        this.nodes = nodes(rings, history);
        this.copies = new NodeCopyHistory(history);
        copies.cells().forEach(one -> versions.learn(one.key(), one.cell()));
        this.state = new ReplayState(nodes, keys, versions);
        this.names = nodes.stream().map(NodeId::value).toList();
        List<String> keyNames = keys.stream().map(Key::toString).toList();
        this.builder =
                new ReplayRecordingBuilder(
                        names, keys, new StateChangeText(names, keyNames, versions));
        this.clients = new ReplayRequestTracker(names, rings.getLast().members(), builder);
    }

    private static List<NodeId> nodes(
            List<ReplayRingFinder.TimedRing> rings, MergedReplayNotes history) {
        Set<NodeId> nodes = new LinkedHashSet<>();
        rings.forEach(ring -> nodes.addAll(ring.members().config().ids()));
        history.runs().forEach(run -> nodes.add(run.node()));
        history.events().forEach(event -> nodes.add(event.node()));
        history.exchanges().forEach(one -> nodes.addAll(List.of(one.from(), one.to())));
        return nodes.stream().sorted().toList();
    }

    /**
     * Makes a replay.
     *
     * @param usual the ring, in case that no node has noted one
     */
    public static Replay of(CollectedReplayNotes collected, Choice choice, Membership usual) {
        MergedReplayNotes all = MergedReplayNotes.of(collected, _ -> true);
        ReplayKeySelector shown = ReplayKeySelector.of(all, choice);
        Set<Key> keys = new HashSet<>(shown.keys());
        ReplayBuilder replay =
                new ReplayBuilder(
                        MergedReplayNotes.of(collected, keys::contains), shown.keys(), usual);
        return replay.make(shown.fromMicros(), choice);
    }

    // ---- what changes the picture

    private void at(long micros, Runnable change) {
        if (micros != NEVER) {
            cues.add(new TimedChange(micros, change));
        }
    }

    private void plan() {
        for (int i = 0; i < rings.size(); i++) {
            int ring = i;
            at(
                    i == 0 ? Long.MIN_VALUE : rings.get(i).micros(),
                    () -> {
                        state.uses(rings.get(ring).members());
                        builder.use(ring);
                    });
        }
        processEvents.forEach(event -> at(event.micros(), () -> state.changes(event)));
        history.runs().forEach(run -> at(run.firstMicros(), () -> state.beginsProcess(run.node())));
        ReplayLinkChangeFinder.of(history.notes(), processEvents)
                .forEach(one -> at(one.micros(), () -> state.cuts(one)));
        keys.forEach(this::planUnknownCopies);
        copies.changes().forEach(change -> at(change.micros(), () -> state.holds(change)));
        history.exchanges().forEach(this::plan);
        planNotes();
    }

    /** An owner without notes about a key may have a copy, if the key is older than the history. */
    private void planUnknownCopies(Key key) {
        if (nodes.stream().anyMatch(node -> copies.at(node, key, NodeCopyHistory.ALWAYS) != null)) {
            new Ring(rings.getFirst().members())
                    .preferenceList(key)
                    .owners()
                    .forEach(owner ->
                            at(NodeCopyHistory.ALWAYS, () -> state.holdsUnknown(owner, key)));
        }
    }

    private void planNotes() {
        Set<List<Object>> seen = new HashSet<>();
        for (MergedReplayNotes.TimedNote dated : history.notes()) {
            switch (dated.note()) {
                case Note.Holds holds -> {
                    if (seen.add(List.of(dated.node(), holds.key()))) {
                        // What a node has at the first look, it has had for longer.
                        List<Note.Hint> earlier = copies.earlierHints(holds);
                        at(
                                NodeCopyHistory.ALWAYS,
                                () -> state.keeps(dated.node(), holds.key(), earlier));
                    }
                    at(dated.micros(), () -> state.keeps(dated.node(), holds.key(), holds.hints()));
                }
                case Note.Copied(var key, var to, var cell) -> {
                    int from = nodes.indexOf(dated.node());
                    MessageLabel label =
                            MessageLabel.of(new Reply.Cells(List.of(new Reply.KeyCell(key, cell))));
                    fly(from, nodes.indexOf(to), label, dated.micros(), dated.micros() + 1);
                }
                case Note.Asked request ->
                        at(
                                dated.micros(),
                                () -> clients.asks(dated, nodes.indexOf(dated.node()), request));
                case Note.Told response -> {
                    int[] flight = {ReplayRecordingBuilder.UNSEEN};
                    at(dated.micros(), () -> flight[0] = clients.hears(dated, response));
                    at(
                            dated.micros() + ReplayRequestTracker.FLIGHT_MICROS,
                            () -> builder.land(flight[0]));
                }
                case Note.Believes belief ->
                        at(dated.micros(), () -> state.believes(dated.node(), belief));
                default -> {}
            }
        }
    }

    private void plan(RecordedRequestAndReply one) {
        int from = nodes.indexOf(one.from());
        int to = nodes.indexOf(one.to());
        fly(from, to, MessageLabel.of(one.request()), one.sent(), one.received());
        Reply reply = one.reply();
        if (reply instanceof Reply.Failed failed) {
            String why = one.from() + " gets no answer from " + one.to() + ": " + failed.detail();
            at(one.heard(), () -> builder.tell(why));
        } else if (reply != null) {
            fly(to, from, MessageLabel.of(reply), one.replied(), one.heard());
        }
        if (one.isStored()
                && one.request() instanceof Request.Write(var key, Cell cell, var cause, _)
                && cause == Request.Cause.HINT) {
            at(one.heard(), () -> state.dropsHint(one.from(), key, one.to(), cell));
        }
    }

    private void fly(int from, int to, MessageLabel label, long sent, long arrived) {
        int[] flight = {ReplayRecordingBuilder.UNSEEN};
        at(sent, () -> flight[0] = builder.fly(from, to, label));
        at(arrived, () -> builder.land(flight[0]));
    }

    // ---- the recording

    private Replay make(long fromMicros, Choice choice) {
        long toMicros = choice.toMicros();
        List<ReplayChapter> chapters = ReplayEventExtractor.of(history, processEvents, copies);
        plan();
        cues.sort(Comparator.comparingLong(TimedChange::micros));
        long earliest = cues.get(Math.max(0, cues.size() - MAX_CUES)).micros();
        ReplayExcerpt excerpt =
                ReplayExcerpt.of(
                        chapters, Math.max(fromMicros, earliest), toMicros, choice.requestMicros());
        cues.addFirst(new TimedChange(excerpt.fromMicros(), builder::showMessages));
        LatestFault fault = LatestFault.of(chapters, toMicros);
        excerpt.all()
                .forEach(one -> {
                    boolean opens = fault != null && one.micros() == fault.micros();
                    at(one.micros(), () -> builder.begin(one, opens));
                });
        cues.sort(Comparator.comparingLong(TimedChange::micros));
        play(excerpt, toMicros);
        long begin = excerpt.beginMicros();
        return new Replay(Replay.FORMAT, begin / 1_000, List.copyOf(builder.scenes), recording());
    }

    private void play(ReplayExcerpt excerpt, long to) {
        boolean empty = excerpt.chapters().isEmpty();
        long begin = excerpt.beginMicros();
        int next = 0;
        while (next < cues.size() && cues.get(next).micros() < begin) {
            cues.get(next++).change().run();
        }
        builder.next(0, state.look());
        builder.step(
                empty
                        ? "The nodes have noted nothing about this in the last minutes."
                        : ReplayIntroAndOutro.opening(names, state.look()),
                0,
                null,
                false);
        while (next < cues.size() && cues.get(next).micros() <= to) {
            long micros = cues.get(next).micros();
            while (next < cues.size() && cues.get(next).micros() == micros) {
                cues.get(next++).change().run();
            }
            if (excerpt.shows(micros)) {
                builder.next(micros - begin, state.look());
            }
        }
        builder.end(
                builder.events.size() - 1,
                empty ? "" : ReplayIntroAndOutro.rest(names, state.look()));
    }

    private Recording recording() {
        Recording.Quorums quorums = ReplayRequestTracker.quorums(rings.getLast().members());
        List<Key> places = keys.isEmpty() ? List.of(NO_KEY) : keys;
        return new Recording(
                names,
                quorums,
                rings.stream().map(ring -> picture(new Ring(ring.members()), places)).toList(),
                places.stream()
                        .map(key ->
                                new Recording.Place(key.toString(), Recording.angle(key.token())))
                        .toList(),
                versions.list(),
                List.copyOf(builder.states.keySet()),
                List.copyOf(builder.events),
                List.copyOf(builder.messages),
                List.of(),
                List.copyOf(builder.steps),
                clients.clientView(),
                PuzzleOrRuleVerdict.NONE);
    }

    private Recording.Ring picture(Ring ring, List<Key> places) {
        return new Recording.Ring(
                ring.vnodes().stream()
                        .map(vnode ->
                                new Recording.Arc(
                                        Recording.angle(vnode.token()),
                                        nodes.indexOf(vnode.node())))
                        .toList(),
                places.stream().map(key -> order(ring.preferenceList(key))).toList());
    }

    private List<Integer> order(PreferenceList list) {
        return Stream.concat(list.owners().stream(), list.fallbacks().stream())
                .map(nodes::indexOf)
                .toList();
    }
}
