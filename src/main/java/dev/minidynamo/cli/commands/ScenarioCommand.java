package dev.minidynamo.cli.commands;

import dev.minidynamo.api.QuorumTable;
import dev.minidynamo.api.ScenarioRunReport;
import dev.minidynamo.api.ScenarioRunReport.State;
import dev.minidynamo.api.ScenarioRunReport.Step;
import dev.minidynamo.api.ScenarioSummary;
import dev.minidynamo.client.ControlApi;
import dev.minidynamo.client.Polling;
import dev.minidynamo.config.CommandException;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** {@code scenario NAME}: runs a scenario on the dashboard and shows each step when it ends. */
@Command(
        name = "scenario",
        description =
                "Runs a scenario on the cluster of a dashboard. The exit status is 0 if the"
                    + " scenario passed. Ctrl+C aborts the scenario, and waits until the cluster is"
                    + " healed.")
public final class ScenarioCommand extends AbstractClientCommand {

    /**
     * How often the state of the scenario is requested. Steps take seconds, so each step is shown
     * without a noticeable delay.
     */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How long an aborted scenario may take to restart its nodes and remove an added node. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(3);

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
            arity = "0..1",
            paramLabel = "NAME",
            completionCandidates = Names.class,
            description =
                    "The name of the scenario: ${COMPLETION-CANDIDATES}. Without a name, or with"
                            + " list, the command lists the scenarios.")
    private String name = "list";

    @Mixin private final ClientOptions.Dashboard dashboard = new ClientOptions.Dashboard();

    @Mixin private final ClientOptions.Secret secret = new ClientOptions.Secret();

    /** The number of steps that have been printed. */
    private int shown;

    @Override
    int run() {
        CommandClient client =
                new CommandClient(List.of(dashboard.url()), ClientOptions.TIMEOUT, secret.token());
        if (name.equals("list")) {
            printList(List.of(client.askDashboard(ControlApi::scenarios).value()));
            return OK;
        }
        try (DelayedExit exit = new DelayedExit(CLEANUP_TIMEOUT)) {
            client.askDashboard(control -> control.startScenario(name));
            ScenarioRunReport report = follow(client, exit::isRequested);
            if (report.hasState(State.RUNNING)) {
                client.askDashboard(control -> control.abortScenario(name));
                printError("aborting the scenario, and waiting until the cluster is healed.");
                report = follow(client, () -> false);
            }
            printResult(report);
            return report.hasState(State.PASSED) ? OK : FAILED;
        }
    }

    private void printList(List<ScenarioSummary> scenarios) {
        json(Map.of("scenarios", scenarios));
        int width = scenarios.stream().mapToInt(one -> one.name().length()).max().orElse(0);
        for (ScenarioSummary scenario : scenarios) {
            String gap = " ".repeat(width + 2 - scenario.name().length());
            printEscaped(scenario.name() + gap + scenario.title());
        }
    }

    /** Shows the steps until the run ends or {@code stops} is true; returns the last report. */
    private ScenarioRunReport follow(CommandClient client, BooleanSupplier stops) {
        ProgressLine progress = progressLine();
        try {
            return Polling.every(POLL_INTERVAL)
                    .until(
                            () -> client.askDashboard(control -> control.lastRun(name)).value(),
                            report -> {
                                printProgress(report, progress);
                                return !report.hasState(State.RUNNING) || stops.getAsBoolean();
                            });
        } finally {
            progress.clear();
        }
    }

    /** Prints the steps that have ended since the last call. */
    private void printProgress(ScenarioRunReport report, ProgressLine progress) {
        if (report.state() == null) {
            // The answer describes a scenario that has never run.
            throw new CommandException(
                    FAILED, "the dashboard has been restarted, which has ended the scenario.");
        }
        progress.clear();
        List<Step> steps = report.steps();
        while (shown < steps.size() && steps.get(shown).state() != State.RUNNING) {
            Step step = steps.get(shown++);
            printEscaped("%-7s %s".formatted(step.state(), step.title()));
            step.evidence().forEach(fact -> printEscaped("        " + fact));
        }
        if (report.hasState(State.RUNNING)) {
            String current = shown < steps.size() ? steps.get(shown).title() : "...";
            progress.text("running (%d done): %s".formatted(shown, TerminalText.escape(current)));
        }
    }

    private void printResult(ScenarioRunReport report) {
        json(report);
        QuorumTable table = report.table();
        if (table != null) {
            printLine("");
            table.markdown().forEach(this::printEscaped);
            printLine("");
        }
        printEscaped(report.state() + ": " + report.verdict());
    }
}
