package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.Happening.Change;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.History;
import dev.minidynamo.teaching.replay.merge.History.Dated;
import dev.minidynamo.teaching.replay.merge.Past;
import dev.minidynamo.teaching.recording.Answer;
import dev.minidynamo.teaching.recording.VersionBook;
import dev.minidynamo.teaching.recording.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds everything in a history that is worth a step of its own. */
final class Story {

    private static final long TOGETHER_MICROS = 500_000;

    private final History history;
    private final Copies copies;
    private final List<Chapter> chapters = new ArrayList<>();

    private Story(History history, Copies copies) {
        this.history = history;
        this.copies = copies;
    }

    /**
     * Returns the chapters in the order of their times.
     *
     * @param lives the events of processes, with their corrected times
     */
    static List<Chapter> of(History history, List<Past.Event> lives, Copies copies) {
        Story story = new Story(history, copies);
        story.addProcesses(lives);
        story.addRequests();
        story.addHints();
        story.addSuspicions();
        story.addRings();
        story.chapters.addAll(Deliveries.chapters(history, story.copies));
        story.chapters.addAll(LinkReports.chapters(LinkReports.of(history.notes(), lives)));
        story.chapters.sort(Comparator.comparingLong(Chapter::micros));
        return story.chapters;
    }

    private void add(long micros, @Nullable Key key, Happening what) {
        chapters.add(new Chapter(micros, key, what));
    }

    private void addProcesses(List<Past.Event> lives) {
        Map<NodeId, Past.State> states = new HashMap<>();
        for (Past.Event event : lives) {
            Past.State before = states.get(event.node());
            if (event.state() != Past.State.STARTING) {
                states.put(event.node(), event.state());
            }
            if (event.micros() != Lives.UNKNOWN) {
                add(
                        event.micros(),
                        null,
                        new Happening.Life(event.node().value(), event.state(), before));
            }
        }
    }

    private void addRequests() {
        Map<List<Long>, Dated> answers = new HashMap<>();
        for (Dated dated : history.notes()) {
            if (dated.note() instanceof Note.Told told) {
                answers.put(List.of((long) dated.process(), told.call()), dated);
            }
        }
        WriteLocator writes = new WriteLocator(history, copies);
        for (Dated dated : history.notes()) {
            if (dated.note() instanceof Note.Asked(var call, var key, var wish, var value)) {
                String what =
                        wish == Note.Wish.WRITE
                                ? key + " = " + VersionBook.text(value)
                                : key.toString();
                Dated end = answers.get(List.of((long) dated.process(), call));
                Words words = null;
                Happening.Storage storage = Happening.Storage.NOWHERE;
                if (end != null && end.note() instanceof Note.Told(_, _, Answer answer)) {
                    words = answer.words();
                    if (wish != Note.Wish.READ && answer.version() != null) {
                        storage =
                                writes.locate(
                                        dated.node(),
                                        key,
                                        answer.version(),
                                        dated.micros(),
                                        end.micros());
                    }
                }
                String node = dated.node().value();
                add(dated.micros(), key, new Happening.Request(node, wish, what, words, storage));
            }
        }
    }

    /** Adds the hints that were not there at the last look at the key. */
    private void addHints() {
        Map<List<Object>, List<Note.Hint>> known = new HashMap<>();
        Map<List<Object>, Chapter> added = new LinkedHashMap<>();
        for (Dated dated : history.notes()) {
            if (dated.note() instanceof Note.Holds holds) {
                List<Note.Hint> last = known.put(List.of(dated.node(), holds.key()), holds.hints());
                List<Note.Hint> before = last == null ? copies.earlierHints(holds) : last;
                for (Note.Hint hint : holds.hints()) {
                    if (!before.contains(hint)) {
                        // Of two hints that are stored together, the second replaces the first.
                        List<Object> id =
                                List.of(dated.node(), holds.key(), hint.target(), dated.micros());
                        added.put(id, hint(dated, holds.key(), hint));
                    }
                }
            }
        }
        chapters.addAll(added.values());
    }

    private Chapter hint(Dated dated, Key key, Note.Hint hint) {
        Cell cell = copies.cellOf(hint);
        Cell ofTarget = copies.at(hint.target(), key, dated.micros());
        return new Chapter(
                dated.micros(),
                key,
                new Happening.HintKept(
                        dated.node().value(),
                        hint.target().value(),
                        cell == null ? key.toString() : Words.assignment(key, cell),
                        cell != null && Copies.includes(ofTarget, cell)));
    }

    /** Adds the first node that considers another one down, but not those that follow it. */
    private void addSuspicions() {
        Map<NodeId, Set<NodeId>> observers = new HashMap<>();
        Map<NodeId, Chapter> last = new HashMap<>();
        for (Dated dated : history.notes()) {
            if (dated.note() instanceof Note.Believes(var peer, var word)) {
                Set<NodeId> some = observers.computeIfAbsent(peer, _ -> new HashSet<>());
                if (!word.equals("down")) {
                    some.remove(dated.node());
                } else if (some.add(dated.node()) && some.size() == 1) {
                    last.put(dated.node(), suspicion(last.get(dated.node()), dated, peer));
                }
            }
        }
    }

    /** Adds a suspicion, to the last one of the same observer if that is very recent. */
    private Chapter suspicion(@Nullable Chapter last, Dated dated, NodeId peer) {
        List<String> nodes = new ArrayList<>();
        long micros = dated.micros();
        if (last != null
                && micros - last.micros() < TOGETHER_MICROS
                && last.what() instanceof Happening.Suspicion(_, var before)) {
            chapters.remove(last);
            nodes.addAll(before);
            micros = last.micros();
        }
        nodes.add(peer.value());
        add(micros, null, new Happening.Suspicion(dated.node().value(), nodes));
        return chapters.getLast();
    }

    private void addRings() {
        List<Rings.Dated> rings = Rings.of(history);
        for (int i = 1; i < rings.size(); i++) {
            Membership before = rings.get(i - 1).members();
            Membership now = rings.get(i).members();
            long micros = rings.get(i).micros();
            for (NodeId node : now.config().ids()) {
                if (!before.contains(node)) {
                    add(micros, null, new Happening.Ring(node.value(), Change.JOINS));
                }
            }
            for (NodeId node : before.config().ids()) {
                if (!now.contains(node)) {
                    add(micros, null, new Happening.Ring(node.value(), Change.GONE));
                } else if (node.equals(now.leaving()) && !node.equals(before.leaving())) {
                    add(micros, null, new Happening.Ring(node.value(), Change.LEAVES));
                }
            }
        }
    }
}
