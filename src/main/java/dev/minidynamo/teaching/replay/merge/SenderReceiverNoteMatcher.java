package dev.minidynamo.teaching.replay.merge;

import static dev.minidynamo.teaching.replay.merge.MessageExchange.NEVER;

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

    private final Map<NotedPeerRequest.Content, List<NotedPeerRequest>> sent =
            new LinkedHashMap<>();
    private final Map<NotedPeerRequest.Content, List<NotedPeerRequest>> received =
            new LinkedHashMap<>();

    SenderReceiverNoteMatcher(List<CollectedReplayNotes.Notes> processes, Predicate<Key> isShown) {
        for (int i = 0; i < processes.size(); i++) {
            Map<Long, NotedPeerRequest> calls = new LinkedHashMap<>();
            for (ReplayNotePage.Entry entry : processes.get(i).entries()) {
                Key key = entry.note().key();
                if (key != null && isShown.test(key)) {
                    add(calls, i + 1, processes.get(i), entry);
                }
            }
            for (NotedPeerRequest call : calls.values()) {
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
            Map<Long, NotedPeerRequest> calls,
            int process,
            CollectedReplayNotes.Notes by,
            ReplayNotePage.Entry entry) {
        long at = entry.micros();
        switch (entry.note()) {
            case Note.Sent(var call, var key, var to, var request) ->
                    calls.put(
                            call,
                            new NotedPeerRequest(
                                    process, by.node(), to, key, request, at, null, NEVER));
            case Note.Received(var call, var key, var from, var request) ->
                    calls.put(
                            call,
                            new NotedPeerRequest(
                                    process, from, by.node(), key, request, at, null, NEVER));
            case Note.Heard(var call, _, var reply) -> answer(calls, call, reply, at);
            case Note.Replied(var call, _, var reply) -> answer(calls, call, reply, at);
            default -> {}
        }
    }

    private static void answer(Map<Long, NotedPeerRequest> calls, long call, Reply reply, long at) {
        calls.computeIfPresent(call, (_, known) -> known.answered(reply, at));
    }

    /**
     * Returns the messages that are certainly the same in the notes of both nodes, because there is
     * only one with this content.
     */
    List<MessageTimes> flights() {
        List<MessageTimes> flights = new ArrayList<>();
        sent.forEach((content, calls) -> {
            List<NotedPeerRequest> others = received.getOrDefault(content, List.of());
            if (calls.size() == 1 && others.size() == 1) {
                NotedPeerRequest from = calls.getFirst();
                NotedPeerRequest to = others.getFirst();
                flights.add(
                        new MessageTimes(from.process(), from.began(), to.process(), to.began()));
                boolean heard = from.reply() != null && !(from.reply() instanceof Reply.Failed);
                if (heard && to.ended() != NEVER) {
                    flights.add(
                            new MessageTimes(
                                    to.process(), to.ended(), from.process(), from.ended()));
                }
            }
        });
        return flights;
    }

    /**
     * Returns all exchanges, with their times moved by the corrections of the clocks. Of several
     * requests with the same content, those that are nearest in time belong together.
     */
    List<MessageExchange> exchanges(long[] corrections) {
        List<MessageExchange> all = new ArrayList<>();
        Map<NotedPeerRequest.Content, List<NotedPeerRequest>> open = new HashMap<>();
        sent.forEach((content, calls) -> open.put(content, moved(calls, corrections)));
        received.forEach((content, calls) -> {
            List<NotedPeerRequest> candidates = open.getOrDefault(content, List.of());
            for (NotedPeerRequest call : moved(calls, corrections)) {
                candidates.stream()
                        .min(Comparator.comparingLong(one -> Math.abs(one.began() - call.began())))
                        .ifPresentOrElse(
                                one -> {
                                    candidates.remove(one);
                                    all.add(NotedPeerRequest.both(one, call));
                                },
                                () -> all.add(call.byReceiver()));
            }
        });
        open.values().forEach(calls -> calls.forEach(call -> all.add(call.bySender())));
        all.sort(Comparator.comparingLong(MessageExchange::sent));
        return all;
    }

    private static List<NotedPeerRequest> moved(List<NotedPeerRequest> calls, long[] corrections) {
        List<NotedPeerRequest> moved = new ArrayList<>();
        calls.forEach(call -> moved.add(call.moved(corrections[call.process()])));
        return moved;
    }
}
