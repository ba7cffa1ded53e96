package dev.minidynamo.teaching.replay;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.recording.AnswerExplainer;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedClientHistory;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.RecordingBuilder;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The requests of clients in a replay, their answers, and which answers contradict each other. */
final class ReplayRequestTracker {

    /** The assumed time that an answer takes to the client. */
    static final long FLIGHT_MICROS = 200;

    /**
     * The time by which each request is extended at both ends before requests are compared. For the
     * client, a request begins earlier and ends later than for the node. So two requests count as
     * consecutive only if there is a clear gap between them.
     */
    private static final long MARGIN_MICROS = 10_000;

    private final Ring ring;
    private final RecordingBuilder builder;
    private final RecordedClientHistory clientHistory;
    private final Map<List<Long>, Request> open = new HashMap<>();
    private final List<Request> requests = new ArrayList<>();

    private static final class Request {
        private final int node;
        private final Note.Asked request;
        private final MessageLabel label;
        private final int question;
        private final long began;
        private long ended;
        private AnswerExplainer.Background background = AnswerExplainer.Background.NONE;
        private int flight = Recording.NEVER;
        private @Nullable RecordedClientResult answer;
        private RecordedClientHistory.@Nullable Request noted;

        Request(int node, Note.Asked request, MessageLabel label, int question, long began) {
            this.node = node;
            this.request = request;
            this.label = label;
            this.question = question;
            this.began = began;
        }
    }

    ReplayRequestTracker(List<String> names, Membership members, RecordingBuilder builder) {
        this.ring = new Ring(members);
        this.builder = builder;
        this.clientHistory = new RecordedClientHistory(names, quorums(members), true);
    }

    static Recording.Quorums quorums(Membership members) {
        ClusterConfig config = members.config();
        return new Recording.Quorums(config.n(), config.r(), config.w(), config.vnodes());
    }

    private static MessageLabel labelOf(Note.Asked request) {
        return switch (request.wish()) {
            case READ -> new MessageLabel(MessageLabel.ASK, "?", "what is " + request.key() + "?");
            case DELETE ->
                    new MessageLabel(MessageLabel.WRITE, "delete", "delete " + request.key());
            case WRITE ->
                    new MessageLabel(
                            MessageLabel.WRITE,
                            RecordedVersionTable.label(request.value()),
                            request.key() + " = " + RecordedVersionTable.text(request.value()));
        };
    }

    void onRequest(MergedReplayNotes.TimedNote timed, int node, Note.Asked asked) {
        MessageLabel label = asked.conditional() ? labelOf(asked).withCondition() : labelOf(asked);
        int question = builder.send(Recording.CLIENT, node, label);
        Request request = new Request(node, asked, label, question, timed.micros());
        open.put(List.of((long) timed.process(), asked.call()), request);
        requests.add(request);
    }

    /** Returns the number of the message with the answer, or {@link Recording#NEVER}. */
    int onAnswer(MergedReplayNotes.TimedNote timed, Note.Told response) {
        Request request = open.get(List.of((long) timed.process(), response.call()));
        if (request == null) {
            return Recording.NEVER;
        }
        request.ended = timed.micros();
        request.answer = response.answer();
        request.background =
                new AnswerExplainer(builder, request.question, _ -> null)
                        .explain(response.answer());
        request.flight = builder.send(request.node, Recording.CLIENT, response.answer().words());
        return request.flight;
    }

    private record TimedChange(long micros, Runnable change) {}

    ClientObservations clientView() {
        List<TimedChange> changes = new ArrayList<>();
        for (Request request : requests) {
            changes.add(new TimedChange(request.began - MARGIN_MICROS, () -> ask(request)));
            if (request.answer != null) {
                changes.add(new TimedChange(request.ended + MARGIN_MICROS, () -> answer(request)));
            }
        }
        changes.sort(Comparator.comparingLong(TimedChange::micros));
        changes.forEach(change -> change.change().run());
        return clientHistory.clientView();
    }

    private void ask(Request request) {
        request.noted =
                clientHistory.onRequest(
                        request.node, request.request.key(), request.label, request.question);
    }

    private void answer(Request request) {
        RecordedClientResult answer = request.answer;
        if (answer != null && request.noted != null) {
            boolean known = answer.known() && !ring.keepsSiblings(request.request.key());
            RecordedClientResult judged =
                    new RecordedClientResult(
                            answer.words(),
                            known,
                            answer.version(),
                            answer.strict(),
                            0,
                            null,
                            answer.why());
            clientHistory.onAnswer(request.noted, judged, request.flight, request.background);
        }
    }
}
