package dev.minidynamo.teaching.replay;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.replay.ReplayEvent.Link;
import dev.minidynamo.teaching.replay.capture.Note.Operation;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Describes each step of a replay in plain sentences, in the words of the lessons. */
final class ReplayNarrator {

    private ReplayNarrator() {}

    static String of(ReplayEvent event) {
        return switch (event) {
            case ReplayEvent.Request request -> request(request);
            case ReplayEvent.HintKept(var keeper, var target, var what, var needless) ->
                    (needless
                                    ? "%s has not confirmed %s in time, so %s keeps it as a hint"
                                            + " for %s."
                                    : "%s has not stored %s, so %s keeps it as a hint for %s.")
                            .formatted(target, what, keeper, target);
            case ReplayEvent.ProposedAgain(var node, var what) ->
                    "A conditional write is unfinished, so %s proposes %s again with a new ballot."
                            .formatted(node, what);
            case ReplayEvent.Delivery delivery -> delivery(delivery);
            case ReplayEvent.Repeated repeated -> RepeatedStepSummary.of(repeated);
            case ReplayEvent.Continued(var first, var rest) -> of(first) + " " + of(rest);
            case ReplayEvent.ProcessChange(var node, var state, var before) ->
                    node + " " + process(state, before) + ".";
            case ReplayEvent.Suspicion(var observer, var nodes) ->
                    observer
                            + " gets no answer from "
                            + DisplayFormat.list(nodes)
                            + " and considers "
                            + (nodes.size() == 1 ? "it" : "them")
                            + " down.";
            case ReplayEvent.Network network -> network(network);
            case ReplayEvent.Ring(var node, var change) ->
                    switch (change) {
                        case JOINS -> node + " joins the ring.";
                        case LEAVES -> node + " is leaving the ring, and hands over its copies.";
                        case GONE -> node + " is no longer on the ring.";
                    };
        };
    }

    private static String delivery(ReplayEvent.Delivery delivery) {
        String from = delivery.from();
        String to = delivery.to();
        String result =
                delivery.held().equals(delivery.what())
                        ? ""
                        : " Now %s has %s.".formatted(to, delivery.held());
        return switch (delivery.path()) {
            case HINT -> hint(delivery);
            case LATE_WRITE ->
                    "The message of %s reaches %s late. Now it has %s."
                            .formatted(from, to, delivery.held());
            case READ_REPAIR ->
                    "A read has found that %s lacks %s, so %s sends it.%s This is called read repair."
                            .formatted(to, delivery.what(), from, result);
            case ANTI_ENTROPY ->
                    "%s compares its copies with those of %s, and gets %s.%s This is called anti-entropy."
                            .formatted(to, from, delivery.what(), result);
            case HANDOVER ->
                    "%s is not an owner, and hands %s over to the owner %s.%s"
                            .formatted(from, delivery.what(), to, result);
        };
    }

    private static String hint(ReplayEvent.Delivery hint) {
        String delivers = hint.from() + " delivers its hint to " + hint.to();
        if (hint.held().equals(hint.what())) {
            return "%s, which %s has %s."
                    .formatted(delivers, hint.needless() ? "already" : "now", hint.what());
        }
        String kept = hint.held().isEmpty() ? "" : ": " + hint.held();
        return hint.needless()
                ? "%s: %s. But %s already has a newer value and keeps it%s."
                        .formatted(delivers, hint.what(), hint.to(), kept)
                : "%s: %s. Now %s has %s.".formatted(delivers, hint.what(), hint.to(), hint.held());
    }

    private static String request(ReplayEvent.Request request) {
        String node = request.node();
        String asked =
                switch (request.operation()) {
                    case READ -> "A client reads ";
                    case WRITE -> "A client writes ";
                    case DELETE -> "A client deletes ";
                };
        String sentence =
                asked
                        + request.what()
                        + " through "
                        + node
                        + (request.conditional() ? ", with a condition." : ".")
                        + (request.waited() ? " It waits for another writer of the key." : "");
        MessageLabel answer = request.answer();
        if (answer == null) {
            return sentence + " No answer has been noted.";
        }
        if (request.operation() == Operation.READ || answer.kind().equals(MessageLabel.NO)) {
            return sentence + " " + node + " answers: " + answer.text() + ".";
        }
        return sentence + storage(request.storedOn());
    }

    private static String storage(ReplayEvent.Storage on) {
        List<String> places = new ArrayList<>();
        if (!on.copies().isEmpty()) {
            places.add("on " + DisplayFormat.list(on.copies()));
        }
        if (!on.hints().isEmpty()) {
            places.add("as a hint on " + DisplayFormat.list(on.hints()));
        }
        String stored =
                places.isEmpty() ? "" : " This is stored " + String.join(", and ", places) + ".";
        return on.newer().isEmpty()
                ? stored
                : stored + " A newer value stays on " + DisplayFormat.list(on.newer()) + ".";
    }

    private static String process(
            CollectedReplayNotes.State state, CollectedReplayNotes.@Nullable State before) {
        return switch (state) {
            case STARTING -> before == null ? "starts" : "starts again";
            case UP ->
                    switch (before) {
                        case null -> "is up";
                        case PAUSED -> "is resumed";
                        case SILENT -> "answers again";
                        default -> "is up again";
                    };
            case SILENT -> "no longer answers";
            case PAUSED -> "is paused";
            case KILLED -> "is killed";
            case CRASHED -> "crashes";
            case STOPPED -> "is stopped";
        };
    }

    private static String network(ReplayEvent.Network network) {
        List<String> sentences = new ArrayList<>();
        List<String> sides = network.sides().stream().map(DisplayFormat::list).toList();
        if (sides.size() == 2) {
            sentences.add("The network is split: " + String.join(" cannot reach ", sides) + ".");
        } else if (sides.size() > 2) {
            sentences.add(
                    "The network is split: it has the parts " + String.join("; ", sides) + ".");
        }
        network.links().stream()
                .filter(link -> sides.isEmpty() || isWithinASide(link, network))
                .forEach(link -> sentences.add(link(link)));
        return sentences.isEmpty() ? "All links work again." : String.join(" ", sentences);
    }

    private static boolean isWithinASide(Link link, ReplayEvent.Network network) {
        return network.sides().stream()
                .anyMatch(side -> side.contains(link.a()) && side.contains(link.b()));
    }

    private static String link(Link link) {
        String between = "The link between " + link.a() + " and " + link.b() + " ";
        if (link.cut()) {
            return between + "is cut.";
        }
        String slow = link.delayMillis() > 0 ? "is slow by " + link.delayMillis() + " ms" : "";
        String lossy = link.lossPercent() > 0 ? "loses " + link.lossPercent() + " % of" : "";
        return between
                + slow
                + (slow.isEmpty() || lossy.isEmpty() ? "" : " and ")
                + (lossy.isEmpty() ? "" : lossy + " its messages")
                + ".";
    }
}
