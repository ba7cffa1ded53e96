package dev.minidynamo.teaching.replay;

import static dev.minidynamo.teaching.replay.merge.Exchange.NEVER;

import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.Exchange;
import dev.minidynamo.teaching.replay.merge.History;
import dev.minidynamo.teaching.replay.merge.Past;
import dev.minidynamo.teaching.recording.Changes;
import dev.minidynamo.teaching.recording.Finding;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.VersionBook;
import dev.minidynamo.teaching.recording.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Makes a replay from the past of a cluster. */
public final class Replays {

    /** The maximum number of moments. If there are more, the replay begins later. */
    private static final int MOST_CUES = 6_000;

    /** The key of a replay in which no client has used a key. */
    private static final Key NO_KEY = Key.utf8("-");

    private final History history;
    private final List<Past.Event> lives;
    private final List<Rings.Dated> rings;
    private final List<NodeId> nodes;
    private final List<String> names;
    private final List<Key> keys;
    private final VersionBook versions = new VersionBook();
    private final Stage stage;
    private final Reel reel;
    private final ClientTalk clients;
    private final Copies copies;
    private final List<Cue> cues = new ArrayList<>();

    /** Something that changes the picture at a moment. */
    private record Cue(long micros, Runnable change) {}

    /**
     * What a replay shows.
     *
     * @param key the key, or null for those that {@link ShownKeys} chooses
     * @param requestMicros the last request by this time has its own step, even if its key is busy
     */
    public record Choice(@Nullable Key key, long fromMicros, long toMicros, long requestMicros) {}

    private Replays(History history, List<Key> keys, Membership usual) {
        this.history = history;
        this.keys = keys;
        this.lives = Lives.corrected(history);
        List<Rings.Dated> known = Rings.of(history);
        this.rings = known.isEmpty() ? List.of(new Rings.Dated(0, usual)) : known;
        this.nodes = nodes(rings, history);
        this.copies = new Copies(history);
        copies.cells().forEach(one -> versions.learn(one.key(), one.cell()));
        this.stage = new Stage(nodes, keys, versions);
        this.names = nodes.stream().map(NodeId::value).toList();
        List<String> keyNames = keys.stream().map(Key::toString).toList();
        this.reel = new Reel(names, keys, new Changes(names, keyNames, versions));
        this.clients = new ClientTalk(names, rings.getLast().members(), reel);
    }

    private static List<NodeId> nodes(List<Rings.Dated> rings, History history) {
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
    public static Replay of(Past past, Choice choice, Membership usual) {
        History all = History.of(past, _ -> true);
        ShownKeys shown = ShownKeys.of(all, choice);
        Set<Key> keys = new HashSet<>(shown.keys());
        Replays replay = new Replays(History.of(past, keys::contains), shown.keys(), usual);
        return replay.make(shown.fromMicros(), choice);
    }

    // ---- what changes the picture

    private void at(long micros, Runnable change) {
        if (micros != NEVER) {
            cues.add(new Cue(micros, change));
        }
    }

    private void plan() {
        for (int i = 0; i < rings.size(); i++) {
            int ring = i;
            at(
                    i == 0 ? Long.MIN_VALUE : rings.get(i).micros(),
                    () -> {
                        stage.uses(rings.get(ring).members());
                        reel.use(ring);
                    });
        }
        lives.forEach(event -> at(event.micros(), () -> stage.changes(event)));
        history.runs().forEach(run -> at(run.firstMicros(), () -> stage.beginsProcess(run.node())));
        LinkReports.of(history.notes(), lives)
                .forEach(one -> at(one.micros(), () -> stage.cuts(one)));
        keys.forEach(this::planUnknownCopies);
        copies.changes().forEach(change -> at(change.micros(), () -> stage.holds(change)));
        history.exchanges().forEach(this::plan);
        planNotes();
    }

    /** An owner without notes about a key may have a copy, if the key is older than the history. */
    private void planUnknownCopies(Key key) {
        if (nodes.stream().anyMatch(node -> copies.at(node, key, Copies.ALWAYS) != null)) {
            new Ring(rings.getFirst().members())
                    .preferenceList(key)
                    .primaries()
                    .forEach(owner -> at(Copies.ALWAYS, () -> stage.holdsUnknown(owner, key)));
        }
    }

    private void planNotes() {
        Set<List<Object>> seen = new HashSet<>();
        for (History.Dated dated : history.notes()) {
            switch (dated.note()) {
                case Note.Holds holds -> {
                    if (seen.add(List.of(dated.node(), holds.key()))) {
                        // What a node has at the first look, it has had for longer.
                        List<Note.Hint> earlier = copies.earlierHints(holds);
                        at(Copies.ALWAYS, () -> stage.keeps(dated.node(), holds.key(), earlier));
                    }
                    at(dated.micros(), () -> stage.keeps(dated.node(), holds.key(), holds.hints()));
                }
                case Note.Copied(var key, var to, var cell) -> {
                    int from = nodes.indexOf(dated.node());
                    Words words = Words.of(new Reply.Cells(List.of(new Reply.KeyCell(key, cell))));
                    fly(from, nodes.indexOf(to), words, dated.micros(), dated.micros() + 1);
                }
                case Note.Asked asked ->
                        at(
                                dated.micros(),
                                () -> clients.asks(dated, nodes.indexOf(dated.node()), asked));
                case Note.Told told -> {
                    int[] flight = {Reel.UNSEEN};
                    at(dated.micros(), () -> flight[0] = clients.hears(dated, told));
                    at(dated.micros() + ClientTalk.FLIGHT_MICROS, () -> reel.land(flight[0]));
                }
                case Note.Believes belief ->
                        at(dated.micros(), () -> stage.believes(dated.node(), belief));
                default -> {}
            }
        }
    }

    private void plan(Exchange one) {
        int from = nodes.indexOf(one.from());
        int to = nodes.indexOf(one.to());
        fly(from, to, Words.of(one.request()), one.sent(), one.received());
        Reply reply = one.reply();
        if (reply instanceof Reply.Failed failed) {
            String why = one.from() + " gets no answer from " + one.to() + ": " + failed.detail();
            at(one.heard(), () -> reel.tell(why));
        } else if (reply != null) {
            fly(to, from, Words.of(reply), one.replied(), one.heard());
        }
        if (one.isStored()
                && one.request() instanceof Request.Write(var key, Cell cell, var cause, _)
                && cause == Request.Cause.HINT) {
            at(one.heard(), () -> stage.dropsHint(one.from(), key, one.to(), cell));
        }
    }

    private void fly(int from, int to, Words words, long sent, long arrived) {
        int[] flight = {Reel.UNSEEN};
        at(sent, () -> flight[0] = reel.fly(from, to, words));
        at(arrived, () -> reel.land(flight[0]));
    }

    // ---- the recording

    private Replay make(long fromMicros, Choice choice) {
        long toMicros = choice.toMicros();
        List<Chapter> story = Story.of(history, lives, copies);
        plan();
        cues.sort(Comparator.comparingLong(Cue::micros));
        long earliest = cues.get(Math.max(0, cues.size() - MOST_CUES)).micros();
        Excerpt excerpt =
                Excerpt.of(story, Math.max(fromMicros, earliest), toMicros, choice.requestMicros());
        cues.addFirst(new Cue(excerpt.fromMicros(), reel::showMessages));
        LatestFault fault = LatestFault.of(story, toMicros);
        excerpt.all()
                .forEach(one -> {
                    boolean opens = fault != null && one.micros() == fault.micros();
                    at(one.micros(), () -> reel.begin(one, opens));
                });
        cues.sort(Comparator.comparingLong(Cue::micros));
        play(excerpt, toMicros);
        long begin = excerpt.beginMicros();
        return new Replay(Replay.FORMAT, begin / 1_000, List.copyOf(reel.scenes), recording());
    }

    private void play(Excerpt excerpt, long to) {
        boolean empty = excerpt.chapters().isEmpty();
        long begin = excerpt.beginMicros();
        int next = 0;
        while (next < cues.size() && cues.get(next).micros() < begin) {
            cues.get(next++).change().run();
        }
        reel.next(0, stage.look());
        reel.step(
                empty
                        ? "The nodes have noted nothing about this in the last minutes."
                        : Edges.opening(names, stage.look()),
                0,
                null,
                false);
        while (next < cues.size() && cues.get(next).micros() <= to) {
            long micros = cues.get(next).micros();
            while (next < cues.size() && cues.get(next).micros() == micros) {
                cues.get(next++).change().run();
            }
            if (excerpt.shows(micros)) {
                reel.next(micros - begin, stage.look());
            }
        }
        reel.end(reel.events.size() - 1, empty ? "" : Edges.rest(names, stage.look()));
    }

    private Recording recording() {
        Recording.Quorums quorums = ClientTalk.quorums(rings.getLast().members());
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
                List.copyOf(reel.states.keySet()),
                List.copyOf(reel.events),
                List.copyOf(reel.messages),
                List.of(),
                List.copyOf(reel.steps),
                clients.told(),
                Finding.NONE);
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
        return Stream.concat(list.primaries().stream(), list.fallbacks().stream())
                .map(nodes::indexOf)
                .toList();
    }
}
