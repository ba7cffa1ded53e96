package dev.minidynamo.cli.commands;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.client.Polling;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;

/** {@code scenario NAME}: runs a scenario on the dashboard and shows each step when it ends. */
@Command(
        name = "scenario",
        description =
                "Runs a scenario on the cluster of a dashboard. The exit status is 0 if the"
                        + " scenario passed.")
public final class ScenarioCommand extends AbstractClientCommand {

    /**
     * How often the state of the scenario is requested. Steps take seconds, so each step is shown
     * without a noticeable delay.
     */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** The names of the scenarios, for help and completion; a newer dashboard may have others. */
    public static final class Names implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            String all =
                    "read-repair shopping-cart last-seat quorum-loss cold-keys gray-failure"
                            + " tombstone durability grow-and-shrink quorums handoff";
            return List.of(all.split(" ")).iterator();
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "NAME",
            completionCandidates = Names.class,
            description = "The name of the scenario: ${COMPLETION-CANDIDATES}.")
    private String name = "";

    @Mixin private final ClientOptions.Dashboard dashboard = new ClientOptions.Dashboard();

    @Mixin private final ClientOptions.Secret secret = new ClientOptions.Secret();

    /** The number of steps that have been printed. */
    private int shown;

    @Override
    int run() {
        CommandClient client =
                new CommandClient(List.of(dashboard.url()), ClientOptions.TIMEOUT, secret.token());
        String path = "scenarios/" + EncodedKey.encode(name);
        client.askDashboard("POST", path);
        ProgressLine progress = progressLine();
        JsonNode report;
        try {
            report =
                    Polling.every(POLL_INTERVAL)
                            .until(
                                    () -> client.askDashboard("GET", path).value(),
                                    latest -> !printProgress(latest, progress));
        } finally {
            progress.clear();
        }
        String state = report.path("state").asString("");
        json(report);
        if (report.has("table")) {
            printLine("");
            JsonMapping.MAPPER
                    .treeToValue(report.get("table"), QuorumTable.class)
                    .markdown()
                    .forEach(this::printEscaped);
            printLine("");
        }
        printEscaped(state + ": " + report.path("verdict").asString(""));
        return state.equals("passed") ? OK : FAILED;
    }

    /**
     * Prints the steps that have ended since the last call; returns whether the scenario still
     * runs.
     */
    private boolean printProgress(JsonNode report, ProgressLine progress) {
        progress.clear();
        JsonNode steps = report.path("steps");
        while (shown < steps.size()
                && !steps.get(shown).path("state").asString("").equals("RUNNING")) {
            JsonNode step = steps.get(shown++);
            String state = step.path("state").asString("");
            printEscaped("%-7s %s".formatted(state, step.path("title").asString("")));
            step.path("evidence").forEach(fact -> printEscaped("        " + fact.asString("")));
        }
        boolean running = report.path("state").asString("").equals("running");
        if (running) {
            String current = steps.path(shown).path("title").asString("...");
            progress.text("running (%d done): %s".formatted(shown, TerminalText.escape(current)));
        }
        return running;
    }
}
