package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.KeyPlacement;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ConsoleResult.Row;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The steps of a request in the order in which they happened. The page replays them on its picture
 * of the ring.
 */
final class ConsoleRequestTrace {

    /**
     * One message between two nodes, or a local step, which has the same node at both ends. The
     * client has the name "".
     */
    public record Step(String kind, String from, String to, String text) {}

    private final String coordinator;
    private final List<Step> steps = new ArrayList<>();

    private ConsoleRequestTrace(String coordinator) {
        this.coordinator = coordinator;
    }

    static List<Step> of(
            ConsoleForm form,
            KeyPlacement placement,
            Map<String, List<Row>> rounds,
            String outcome) {
        String node = form.node();
        ConsoleRequestTrace trace = new ConsoleRequestTrace(node);
        String request = form.operation() + " " + form.key().visible();
        trace.add("client", "", node, "A client sends " + node + " a request: " + request);
        if (placement.token() != null) {
            String owners = String.join(", ", placement.primaries());
            String text = "The token of the key is " + placement.token() + ". Its replicas are ";
            trace.add("place", node, node, text + owners);
        }
        rounds.forEach((title, rows) -> {
            if (!title.isEmpty()) {
                trace.add("place", node, node, title);
            }
            rows.forEach(trace::addRequest);
            rows.stream()
                    .filter(row -> !row.replica().kind().isSkipped())
                    .sorted(Comparator.comparingLong(ConsoleRequestTrace::answeredAt))
                    .forEach(trace::addAnswer);
        });
        trace.steps.add(new Step("done", node, "", outcome));
        return trace.steps;
    }

    /**
     * Returns the {@link Step#kind} for a replica's answer, which determines how the page draws the
     * step.
     */
    private static String stepKind(Kind answer) {
        if (answer.isAnswer()) {
            return "answer";
        }
        return switch (answer) {
            case HINTED -> "hint";
            case PENDING -> "pending";
            default -> "lost";
        };
    }

    private void add(String kind, String from, String to, String text) {
        steps.add(new Step(kind, from, to, text + "."));
    }

    private static long answeredAt(Row row) {
        long micros = row.replica().elapsedMicros();
        return micros == 0 ? Long.MAX_VALUE : micros;
    }

    private void addRequest(Row row) {
        String node = row.replica().node();
        Kind answer = row.replica().kind();
        if (answer.isSkipped()) {
            String separator =
                    row.answer().equals("unreachable")
                            ? " is unreachable "
                            : answer == Kind.DOWN ? " is down, and " : " ";
            add("skip", coordinator, node, node + separator + row.meaning());
        } else if (answer != Kind.HINTED || row.replica().elapsedMicros() > 0) {
            // A node for which a hint was stored may not have been asked at all. Its request is
            // shown only if a time was measured for it.
            String target = node.equals(coordinator) ? "its own store" : node;
            add("ask", coordinator, node, coordinator + " sends the request to " + target);
        }
    }

    private void addAnswer(Row row) {
        String node = row.replica().node();
        long micros = row.replica().elapsedMicros();
        String text = node + (micros == 0 ? "" : " after " + DisplayFormat.micros(micros));
        Kind answer = row.replica().kind();
        add(
                stepKind(answer),
                node,
                answer == Kind.HINTED ? node : coordinator,
                text + ": " + row.meaning());
    }
}
