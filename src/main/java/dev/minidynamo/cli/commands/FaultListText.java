package dev.minidynamo.cli.commands;

import dev.minidynamo.api.FaultList;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes the faults in force, with one sentence for each fault. */
final class FaultListText {

    private FaultListText() {}

    static List<String> lines(FaultList faults) {
        List<String> lines = new ArrayList<>();
        faults.nodes().forEach(node -> lines.add(describe(node)));
        if (!faults.sides().isEmpty()) {
            lines.add(
                    faults.sides().stream()
                            .map(side -> String.join(", ", side))
                            .collect(Collectors.joining(" | ", "The network is split (", ").")));
        }
        faults.links().forEach(link -> lines.add(describe(link)));
        return lines.isEmpty() ? List.of("No fault is in force.") : lines;
    }

    private static String describe(FaultList.Node node) {
        String state = node.state().equals("unknown") ? "not answering" : node.state();
        Long left = node.leftMillis();
        return node.id() + " is " + state + (left == null ? "." : timeLeft(left));
    }

    private static String describe(FaultList.Link link) {
        String loss =
                link.lossPercent() == 0
                        ? ""
                        : " and loses " + link.lossPercent() + " % of its messages";
        return "The link between %s and %s is %s%s"
                .formatted(
                        link.a(),
                        link.b(),
                        link.drop() ? "cut" : "slowed by " + link.delayMillis() + " ms" + loss,
                        timeLeft(link.leftMillis()));
    }

    private static String timeLeft(long millis) {
        Duration left = Duration.ofSeconds(Math.ceilDiv(millis, 1_000));
        String minutes = left.toMinutes() == 0 ? "" : left.toMinutes() + " min ";
        return " (" + minutes + left.toSecondsPart() + " s left).";
    }
}
