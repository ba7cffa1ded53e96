package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedLog;
import dev.minidynamo.teaching.recording.RecordedNodeState;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.recording.Recording.Message;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks a claim against a finished recording, from which the page draws its picture. It shares no
 * code with {@code RecordedFacts}, on whose answers the lessons choose their texts.
 */
record ClaimChecker(Recording recording, Set<OptionalStoreFeature> disabled, int from, int to) {

    boolean holds(Fact claimed) {
        return switch (claimed) {
            case Fact.Condition fact -> state(fact.node()).condition() == fact.condition();
            case Fact.Copy fact -> shows(state(fact.node()).copyOf(fact.key()), fact.value());
            case Fact.Hint fact -> shows(hintOf(fact), fact.value());
            case Fact.Link fact -> isCut(to, fact.node(), fact.other()) == fact.cut();
            case Fact.Clock fact -> state(fact.node()).clockMillis() == fact.aheadMillis();
            case Fact.Belief fact ->
                    state(fact.node())
                            .beliefs()
                            .get(fact.peer())
                            .word()
                            .equals(fact.liveness().name().toLowerCase(Locale.ROOT));
            case Fact.Feature fact -> disabled.contains(fact.feature()) != fact.enabled();
            case Fact.Member fact ->
                    ring().orders().getFirst().contains(fact.node()) == fact.member();
            case Fact.Owners fact ->
                    ring().orders()
                            .get(fact.key())
                            .subList(0, recording.quorums().n())
                            .equals(fact.nodes());
            case Fact.Share fact -> Math.abs(drawnPercent(fact) - fact.percent()) < 0.6;
            case Fact.Successors fact -> successorsOf(fact.node()).equals(fact.nodes());
            case Fact.Compared fact -> isLastComparison(fact);
            case Fact.Counter fact ->
                    List.of(version(state(fact.node()).copyOf(0)).clock().split(", "))
                            .contains(name(fact.node()) + " " + fact.count());
            case Fact.Later fact -> order(fact.value()) > order(fact.other()) == fact.later();
            case Fact.Ballot fact ->
                    isOnQuorum(held ->
                            held.ballot() == fact.number()
                                    && held.writer().equals(name(fact.node())));
            case Fact.Proposal fact ->
                    isOnQuorum(held -> held.value().equals("proposal: " + fact.value().label()));
            case Fact.LogEnd fact -> endsAs(state(fact.node()).log(), fact);
            case Fact.LogSize(int node, int records, int keys, int inSnapshot) -> {
                RecordedLog log = state(node).log();
                yield log.records().size() == records
                        && log.index().size() == keys
                        && log.snapshot().records() == inSnapshot;
            }
            case Fact.Replayed fact -> {
                RecordedLog.Start start = state(fact.node()).log().start();
                yield start.replayed() == fact.records()
                        && start.tornBytes() > 0 == fact.droppedTorn();
            }
            case Fact.Action fact ->
                    fact.verb() == Fact.Verb.JOIN
                            && !ring(from).orders().getFirst().contains(fact.subject());
            case Fact.Answer fact -> requests(fact).findAny().isPresent();
            case Fact.Latency fact ->
                    answered()
                            .anyMatch(request ->
                                    Math.abs(
                                                    micros(answer(request).sent())
                                                            - micros(question(request).arrived())
                                                            - fact.micros())
                                            <= 1);
            case Fact.Sends fact ->
                    recording.messages().stream()
                            .anyMatch(message ->
                                    isWithin(message.sent())
                                            && message.from() == fact.node()
                                            && message.purpose() == fact.purpose());
            case Fact.HiddenCopy _,
                    Fact.Transfer _,
                    Fact.Remark _,
                    Fact.RingUnchanged _,
                    Fact.RequestEnd _ ->
                    false; // No text relies on these.
        };
    }

    private boolean isWithin(int event) {
        return event > from && event <= to;
    }

    private long micros(int event) {
        return recording.events().get(event).micros();
    }

    private String name(int node) {
        return recording.nodes().get(node);
    }

    // ---- nodes

    private RecordedNodeState state(int node) {
        return state(to, node);
    }

    private RecordedNodeState state(int event, int node) {
        return recording.states().get(recording.events().get(event).states().get(node));
    }

    private Recording.Version version(int number) {
        return recording.versions().get(number);
    }

    private boolean shows(int version, HeldValue value) {
        return version == RecordedNodeState.NOTHING
                ? value.equals(HeldValue.NOTHING)
                : version(version).value().equals(value.label())
                        && version(version).deleted() == value.deleted();
    }

    private int hintOf(Fact.Hint fact) {
        return state(fact.node()).hints().stream()
                .filter(hint -> hint.key() == fact.key() && hint.target() == fact.target())
                .mapToInt(RecordedNodeState.Hint::version)
                .findAny()
                .orElse(RecordedNodeState.NOTHING);
    }

    private boolean isCut(int event, int node, int other) {
        return state(event, node).cutOff().contains(other)
                || state(event, other).cutOff().contains(node);
    }

    private boolean isOnQuorum(Predicate<Recording.Version> matches) {
        return IntStream.range(0, recording.nodes().size())
                        .filter(node ->
                                state(node).copies().stream()
                                        .filter(held -> held >= 0)
                                        .map(this::version)
                                        .anyMatch(matches))
                        .count()
                >= recording.quorums().w();
    }

    private static boolean endsAs(RecordedLog log, Fact.LogEnd fact) {
        HeldValue last =
                log.records().isEmpty() ? HeldValue.NOTHING : log.records().getLast().value();
        return last.equals(fact.value())
                && (log.synced() == log.records().size()) == fact.synced()
                && log.tornBytes() > 0 == fact.torn();
    }

    // ---- the ring and the trees

    private Recording.Ring ring() {
        return ring(to);
    }

    private Recording.Ring ring(int event) {
        return recording.rings().get(recording.events().get(event).ring());
    }

    /** Returns the different nodes that one meets clockwise from an arc. */
    private List<Integer> nodesFrom(int arc) {
        List<Recording.Arc> arcs = ring().arcs();
        return IntStream.range(arc, arc + arcs.size())
                .mapToObj(i -> arcs.get(i % arcs.size()).node())
                .distinct()
                .toList();
    }

    private double drawnPercent(Fact.Share fact) {
        List<Recording.Arc> arcs = ring().arcs();
        int owners = fact.ofCopies() ? recording.quorums().n() : 1;
        double degrees = 0;
        for (int arc = 0; arc < arcs.size(); arc++) {
            double start = arc == 0 ? arcs.getLast().end() - 360 : arcs.get(arc - 1).end();
            if (nodesFrom(arc).subList(0, owners).contains(fact.node())) {
                degrees += arcs.get(arc).end() - start;
            }
        }
        return degrees / 3.6 / owners;
    }

    private List<Integer> successorsOf(int node) {
        return IntStream.range(0, ring().arcs().size())
                .mapToObj(this::nodesFrom)
                .filter(nodes -> nodes.getFirst() == node)
                .map(nodes -> nodes.get(1))
                .distinct()
                .sorted()
                .toList();
    }

    private boolean isLastComparison(Fact.Compared fact) {
        Recording.Comparison last =
                recording.comparisons().stream()
                        .filter(one -> one.event() <= to)
                        .toList()
                        .getLast();
        List<String> differing = new ArrayList<>();
        for (int i = 0; i < last.theirs().size(); i++) {
            if (i >= last.mine().size() || !last.mine().get(i).equals(last.theirs().get(i))) {
                differing.add(last.theirs().get(i));
            }
        }
        return last.asker() == fact.asker()
                && last.level() == fact.level()
                && differing.size() == fact.differences();
    }

    // ---- clients

    private Message question(ClientObservations.Request request) {
        return recording.messages().get(request.question());
    }

    private Message answer(ClientObservations.Request request) {
        return recording.messages().get(request.answer());
    }

    private Stream<ClientObservations.Request> answered() {
        return recording.told().requests().stream()
                .filter(request ->
                        request.answer() != Recording.NEVER && isWithin(answer(request).sent()));
    }

    private Stream<ClientObservations.Request> requests(Fact.Answer fact) {
        String asked = !fact.write() ? MessageLabel.ASK : MessageLabel.WRITE;
        String written = fact.value().deleted() ? "delete" : fact.value().label();
        String read = fact.value().equals(HeldValue.NOTHING) ? "nothing" : fact.value().label();
        String label =
                switch (fact.outcome()) {
                    case SUCCESS -> fact.write() ? MessageLabel.WRITTEN.label() : read;
                    case REFUSAL -> "no";
                    case UNCERTAIN -> "perhaps";
                    case CONDITION_FAILED -> MessageLabel.CONDITION_FAILED.label();
                    case SILENCE -> MessageLabel.SILENCE.label();
                };
        return answered()
                .filter(request -> request.client().equals(fact.client()))
                .filter(request ->
                        question(request).to() == fact.node()
                                && question(request).kind().equals(asked))
                .filter(request -> !fact.write() || question(request).label().equals(written))
                .filter(request -> answer(request).label().equals(label));
    }

    /** Returns the shown timestamp of the last write of a value or, if none is shown, its rank. */
    private long order(HeldValue value) {
        List<Recording.Timestamp> shown =
                recording.told().requests().stream()
                        .filter(request ->
                                request.timestamp() != null && answer(request).sent() <= to)
                        .filter(request -> question(request).label().equals(value.label()))
                        .map(ClientObservations.Request::timestamp)
                        .toList();
        return shown.isEmpty()
                ? recording.versions().stream()
                        .filter(version -> version.value().equals(value.label()))
                        .max(Comparator.comparingInt(Recording.Version::rank))
                        .orElseThrow()
                        .rank()
                : shown.getLast().millis() * 65_536 + shown.getLast().counter();
    }
}
