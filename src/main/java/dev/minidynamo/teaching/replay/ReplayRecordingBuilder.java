package dev.minidynamo.teaching.replay;

import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.Recording.Message;
import dev.minidynamo.teaching.recording.StateChangeText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the events, messages and steps of a recording, moment by moment. Everything between two
 * calls of {@link #next} is one event.
 */
public final class ReplayRecordingBuilder {

    /** A message that is not shown, because it began before the replay. */
    public static final int UNSEEN = -1;

    public final List<Recording.Event> events = new ArrayList<>();
    public final List<Message> messages = new ArrayList<>();
    public final List<Recording.Step> steps = new ArrayList<>();
    public final List<Replay.Scene> scenes = new ArrayList<>();
    public final Map<RecordedNodeState, Integer> states = new LinkedHashMap<>();
    private final List<String> names;
    private final List<Key> keys;
    private final StateChangeText changes;

    /** For each key of a scenario, the short name under which the pages show it. */
    private final Map<String, String> shortNames = new LinkedHashMap<>();

    private final List<String> sentences = new ArrayList<>();
    private final List<ReplayChapter> begun = new ArrayList<>();
    private List<RecordedNodeState> shown = List.of();
    private int ring;
    private boolean showsMessages;
    private boolean beginsLatestFault;

    public ReplayRecordingBuilder(List<String> names, List<Key> keys, StateChangeText changes) {
        this.names = names;
        this.keys = keys;
        this.changes = changes;
        List<String> texts =
                keys.stream().filter(key -> !key.isHidden()).map(Key::toString).toList();
        for (String key : texts) {
            String name = ScenarioKeyNames.nameAmong(key, texts);
            if (!name.equals(key)) {
                shortNames.put(key, name);
            }
        }
    }

    /**
     * Replaces the keys of scenarios in a text with their short names, which the other pages use
     * too.
     */
    String withShortKeys(String text) {
        String result = text;
        for (Map.Entry<String, String> name : shortNames.entrySet()) {
            result = result.replace(name.getKey(), name.getValue());
        }
        return result;
    }

    /** Shows messages from now on. Until then, only steps and changes of nodes are shown. */
    public void showMessages() {
        showsMessages = true;
    }

    boolean showsMessages() {
        return showsMessages;
    }

    /**
     * Adds a message and returns its number. A client's request is shown as sent one event earlier.
     */
    public int addMessage(int from, int to, MessageLabel label) {
        if (!showsMessages) {
            return UNSEEN;
        }
        int event = events.size();
        boolean asks = from == Recording.CLIENT;
        MessageLabel named =
                new MessageLabel(label.kind(), label.label(), withShortKeys(label.text()));
        messages.add(
                named.message(from, to, asks ? event - 1 : event, asks ? event : Recording.NEVER));
        sentences.add(name(from) + " to " + name(to) + ": " + label.text());
        return messages.size() - 1;
    }

    public void markArrived(int flight) {
        if (flight != UNSEEN) {
            Message message = messages.get(flight).arrivedAt(events.size());
            messages.set(flight, message);
            sentences.add(
                    name(message.to())
                            + " gets “"
                            + message.text()
                            + "” from "
                            + name(message.from()));
        }
    }

    public void addSentence(String text) {
        if (showsMessages) {
            sentences.add(text);
        }
    }

    /**
     * Begins a step with the next event.
     *
     * @param latestFault whether the chapter is the fault at which the replay opens
     */
    void begin(ReplayChapter chapter, boolean latestFault) {
        begun.add(chapter);
        beginsLatestFault |= latestFault;
    }

    void use(int newRing) {
        ring = newRing;
    }

    private String name(int node) {
        return node == Recording.CLIENT ? "the client" : names.get(node);
    }

    /** Ends the present event, unless nothing has happened. */
    public void next(long micros, List<RecordedNodeState> now) {
        boolean first = events.isEmpty();
        for (int node = 0; node < shown.size(); node++) {
            sentences.addAll(changes.between(node, shown.get(node), now.get(node)));
        }
        boolean sameRing = !first && events.getLast().ring() == ring;
        if (!first && sentences.isEmpty() && begun.isEmpty() && sameRing && now.equals(shown)) {
            return;
        }
        if (!begun.isEmpty()) {
            String text =
                    begun.stream()
                            .map(chapter -> ReplayNarrator.of(chapter.event()))
                            .reduce((one, next) -> one + " " + next)
                            .orElseThrow();
            boolean request =
                    begun.stream().anyMatch(one -> one.event() instanceof ReplayEvent.Request);
            // The step of the latest fault is about the first key, because the keys that this fault
            // has affected come first.
            Key key =
                    beginsLatestFault && !keys.isEmpty() ? keys.getFirst() : begun.getLast().key();
            step(text, events.size(), key, request);
            begun.clear();
            beginsLatestFault = false;
        }
        List<Integer> numbers =
                now.stream()
                        .map(state -> states.computeIfAbsent(state, _ -> states.size()))
                        .toList();
        events.add(
                new Recording.Event(
                        micros,
                        ring,
                        numbers,
                        sentences.stream().map(this::withShortKeys).toList()));
        sentences.clear();
        shown = now;
    }

    /**
     * Begins a step at the event with the number {@code event}. The previous step ends one event
     * earlier.
     */
    public void step(String text, int event, @Nullable Key key, boolean request) {
        end(event - 1, "");
        int from = Math.max(0, event - 1);
        int marks = keys.isEmpty() ? 0 : Recording.Step.ALL_MARKS;
        steps.add(new Recording.Step(withShortKeys(text), from, event, marks, false));
        scenes.add(
                new Replay.Scene(key == null ? -1 : keys.indexOf(key), request, beginsLatestFault));
    }

    /**
     * Ends the last step at the event with the number {@code event}, and appends {@code sentence}
     * to its text.
     */
    public void end(int event, String sentence) {
        if (!steps.isEmpty()) {
            Recording.Step last = steps.removeLast();
            steps.add(
                    new Recording.Step(
                            sentence.isEmpty() ? last.text() : last.text() + " " + sentence,
                            last.from(),
                            Math.max(last.to(), event),
                            last.marks(),
                            false));
        }
    }
}
