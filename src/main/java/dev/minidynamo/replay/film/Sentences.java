package dev.minidynamo.replay.film;

import dev.minidynamo.replay.film.Happening.Link;
import dev.minidynamo.replay.notes.Note.Wish;
import dev.minidynamo.replay.order.Past;
import dev.minidynamo.simulator.recording.Words;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;

/** Describes each step of a replay in plain sentences, in the words of the lessons. */
final class Sentences {

    private Sentences() {}

    static String of(Happening happening) {
        return switch (happening) {
            case Happening.Request request -> request(request);
            case Happening.HintKept(var keeper, var target, var what) ->
                    target
                            + " has not stored "
                            + what
                            + ", so "
                            + keeper
                            + " keeps it as a hint"
                            + " for "
                            + target
                            + ".";
            case Happening.HintDelivered hint -> delivery(hint);
            case Happening.LateWrite(var from, var to, var what) ->
                    "The message of " + from + " reaches " + to + " late. Now it has " + what + ".";
            case Happening.ReadRepair(var by, var node, var what) ->
                    "A read has found that "
                            + node
                            + " lacks "
                            + what
                            + ", so "
                            + by
                            + " sends"
                            + " it. This is called read repair.";
            case Happening.AntiEntropy(var from, var to, var what) ->
                    to
                            + " compares its copies with those of "
                            + from
                            + ", and gets "
                            + what
                            + ". This is called anti-entropy.";
            case Happening.Life(var node, var state, var before) ->
                    node + " " + process(state, before) + ".";
            case Happening.Suspicion(var observer, var nodes) ->
                    observer
                            + " gets no answer from "
                            + list(nodes)
                            + " and considers "
                            + (nodes.size() == 1 ? "it" : "them")
                            + " down.";
            case Happening.Network network -> network(network);
            case Happening.Ring(var node, var change) ->
                    switch (change) {
                        case JOINS -> node + " joins the ring.";
                        case LEAVES -> node + " is leaving the ring, and hands over its copies.";
                        case GONE -> node + " is no longer on the ring.";
                    };
        };
    }

    private static String delivery(Happening.HintDelivered hint) {
        String delivers = hint.keeper() + " delivers its hint to " + hint.target();
        if (hint.already().isEmpty()) {
            return delivers + ", which now has " + hint.what() + ".";
        }
        return hint.already().equals(hint.what())
                ? delivers + ", which already has " + hint.what() + "."
                : delivers
                        + ": "
                        + hint.what()
                        + ". But "
                        + hint.target()
                        + " already has a newer value and keeps it: "
                        + hint.already()
                        + ".";
    }

    private static String request(Happening.Request request) {
        String node = request.node();
        String asked =
                switch (request.wish()) {
                    case READ -> "A client reads ";
                    case WRITE -> "A client writes ";
                    case DELETE -> "A client deletes ";
                };
        String sentence = asked + request.what() + " through " + node + ".";
        Words answer = request.answer();
        if (answer == null) {
            return sentence + " It gets no answer.";
        }
        if (request.wish() == Wish.READ || answer.kind().equals(Words.NO)) {
            return sentence + " " + node + " answers: " + answer.text() + ".";
        }
        List<String> stored = request.storedOn();
        return stored.isEmpty() ? sentence : sentence + " This is stored on " + list(stored) + ".";
    }

    private static String process(Past.State state, Past.@Nullable State before) {
        return switch (state) {
            case STARTING -> before == null ? "starts" : "starts again";
            case UP ->
                    switch (before) {
                        case null -> "is up";
                        case PAUSED -> "continues";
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

    private static String network(Happening.Network network) {
        List<String> sides = network.sides().stream().map(Sentences::list).toList();
        if (!sides.isEmpty()) {
            return "The network is split: "
                    + (sides.size() == 2
                            ? sides.getFirst() + " cannot reach " + sides.getLast()
                            : "it has the parts " + String.join("; ", sides))
                    + ".";
        }
        return network.links().isEmpty()
                ? "All links work again."
                : network.links().stream().map(Sentences::link).collect(Collectors.joining(" "));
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

    /** Returns the names with commas and a final "and". */
    static String list(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }
}
