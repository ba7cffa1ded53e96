package dev.minidynamo.teaching.replay.merge;

import static dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply.NEVER;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;
import dev.minidynamo.teaching.replay.merge.ClockSkewEstimator.MessageTimes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Connects the notes of the sender of each request with those of its receiver. */
final class SenderReceiverNoteMatcher {

    private final Map<PeerRequestNotes.Content, List<PeerRequestNotes>> sent =
            new LinkedHashMap<>();
    private final Map<PeerRequestNotes.Content, List<PeerRequestNotes>> received =
            new LinkedHashMap<>();

    SenderReceiverNoteMatcher(List<CollectedReplayNotes.Notes> processes, Predicate<Key> isShown) {
        for (int i = 0; i < processes.size(); i++) {
            Map<Long, PeerRequestNotes> calls = new LinkedHashMap<>();
            for (ReplayNotePage.Entry entry : processes.get(i).entries()) {
                Key key = entry.note().key();
                if (key != null && isShown.test(key)) {
                    add(calls, i + 1, processes.get(i), entry);
                }
            }
            for (PeerRequestNotes call : calls.values()) {
                boolean own = call.from().equals(processes.get(i).node());
                (own ? sent : received)
                        .computeIfAbsent(call.content(), _ -> new ArrayList<>())
                        .add(call);
            }
        }
    }

    static boolean isMessage(Note note) {
        return switch (note) {
            case Note.Sent _, Note.Heard _, Note.Received _, Note.Replied _ -> true;
            default -> false;
        };
    }

    private static void add(
            Map<Long, PeerRequestNotes> calls,
            int process,
            CollectedReplayNotes.Notes by,
            ReplayNotePage.Entry entry) {
        long at = entry.micros();
        switch (entry.note()) {
            case Note.Sent(var call, var key, var to, var request) ->
                    calls.put(
                            call,
                            new PeerRequestNotes(
                                    process, by.node(), to, key, request, at, null, NEVER));
            case Note.Received(var call, var key, var from, var request) ->
                    calls.put(
                            call,
                            new PeerRequestNotes(
                                    process, from, by.node(), key, request, at, null, NEVER));
            case Note.Heard(var call, _, var reply) -> answer(calls, call, reply, at);
            case Note.Replied(var call, _, var reply) -> answer(calls, call, reply, at);
            default -> {}
        }
    }

    private static void answer(Map<Long, PeerRequestNotes> calls, long call, Reply reply, long at) {
        calls.computeIfPresent(call, (_, known) -> known.answered(reply, at));
    }

    /**
     * Returns the messages that are certainly the same in the notes of both nodes, because there is
     * only one with this content.
     */
    List<MessageTimes> messageTimes() {
        List<MessageTimes> messages = new ArrayList<>();
        sent.forEach((content, calls) -> {
            List<PeerRequestNotes> others = received.getOrDefault(content, List.of());
            if (calls.size() == 1 && others.size() == 1) {
                PeerRequestNotes from = calls.getFirst();
                PeerRequestNotes to = others.getFirst();
                messages.add(
                        new MessageTimes(from.process(), from.began(), to.process(), to.began()));
                boolean replyArrived =
                        from.reply() != null && !(from.reply() instanceof Reply.Failed);
                if (replyArrived && to.ended() != NEVER) {
                    messages.add(
                            new MessageTimes(
                                    to.process(), to.ended(), from.process(), from.ended()));
                }
            }
        });
        return messages;
    }

    /**
     * Returns all exchanges, with their times moved by the corrections of the clocks. Of several
     * requests with the same content, those that are nearest in time belong together.
     */
    List<RecordedRequestAndReply> exchanges(long[] corrections) {
        List<RecordedRequestAndReply> all = new ArrayList<>();
        Map<PeerRequestNotes.Content, List<PeerRequestNotes>> open = new HashMap<>();
        sent.forEach((content, calls) -> open.put(content, shifted(calls, corrections)));
        received.forEach((content, calls) -> {
            List<PeerRequestNotes> candidates = open.getOrDefault(content, List.of());
            for (PeerRequestNotes call : shifted(calls, corrections)) {
                candidates.stream()
                        .min(Comparator.comparingLong(one -> Math.abs(one.began() - call.began())))
                        .ifPresentOrElse(
                                one -> {
                                    candidates.remove(one);
                                    all.add(PeerRequestNotes.both(one, call));
                                },
                                () -> all.add(call.byReceiver()));
            }
        });
        open.values().forEach(calls -> calls.forEach(call -> all.add(call.bySender())));
        all.sort(Comparator.comparingLong(RecordedRequestAndReply::sent));
        return all;
    }

    private static List<PeerRequestNotes> shifted(
            List<PeerRequestNotes> calls, long[] corrections) {
        List<PeerRequestNotes> moved = new ArrayList<>();
        calls.forEach(call -> moved.add(call.shifted(corrections[call.process()])));
        return moved;
    }
}
