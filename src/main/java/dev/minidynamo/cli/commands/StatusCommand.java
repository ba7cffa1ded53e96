package dev.minidynamo.cli.commands;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.api.LagEstimator;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.client.Polling;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.membership.SecondProcessAdvisor;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code status}: shows the state of each node on one line, and can wait for a settled cluster. */
@Command(
        name = "status",
        description =
                "Shows the state of every node: whether it answers, its hints, the keys it has"
                        + " pulled from other replicas, the size of its log, and its version.")
public final class StatusCommand extends AbstractRingCommand {

    private static final String CATCHING_UP = "catchingUp";

    /** The problems that the table does not show, or whose cause it does not show. */
    private static final List<String> SHOWN_PROBLEMS =
            List.of(
                    NodeProblem.SECRET,
                    NodeProblem.REPLACEMENT,
                    NodeProblem.LISTED_ADDRESS,
                    NodeProblem.UNREACHED);

    /**
     * The default of {@code --timeout} for {@code /health}, which a running node answers within a
     * second, and for all requests during a wait, in which the next round asks again anyway.
     */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration ROUND_PAUSE = Duration.ofMillis(200);

    /**
     * A column of the table that shows a part of a node's report.
     *
     * @param field its name in the JSON
     * @param format how a cell is printed, with the spaces before it
     */
    private record Column(
            String field,
            String title,
            String format,
            Function<NodeReport, @Nullable Object> value) {}

    private static final List<Column> COLUMNS =
            List.of(
                    new Column("hints", "hints", " %8s", report -> report.hints().count()),
                    new Column(
                            "pulled",
                            "pulled",
                            " %12s",
                            report -> report.antiEntropy().totalPulled()),
                    new Column(
                            "logBytes",
                            "log bytes",
                            " %12s",
                            report -> report.store().log().bytes()),
                    new Column(
                            "version",
                            "version",
                            "  %s",
                            report -> Objects.toString(report.build(), "unknown")));

    /** What {@code --json} prints. */
    record Result(List<Map<String, @Nullable Object>> nodes, boolean versionsDiffer) {}

    /** What {@code --json} prints after a wait. */
    record WaitResult(@JsonUnwrapped Result result, boolean settled, List<String> missing) {}

    /** The field {@code catchingUp} of the JSON, and its text in the table. */
    record CatchUp(@Nullable Integer percent, long lackingKeys, @JsonIgnore String text) {}

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "Wait until the cluster is settled: all members are up and have caught up, and"
                            + " no hints wait. The exit status is 1 if this takes longer.")
    private @Nullable Integer waitSeconds;

    private final WaitProgress progress = new WaitProgress(this::printError);

    @Override
    int run() {
        if (waitSeconds != null) {
            return awaitSettled(waitSeconds);
        }
        ClusterSurvey survey = new ClusterSurvey(client(), shortTimeout());
        Result result = print(survey, SettledCheck.notReady(survey.reports().values()));
        json(result);
        List<@Nullable Object> states =
                result.nodes.stream().<@Nullable Object>map(row -> row.get("state")).toList();
        if (states.stream().allMatch(ClusterSurvey.NO_ANSWER::equals)) {
            return UNREACHABLE;
        }
        boolean allUp = states.stream().allMatch(NodeCondition.UP.word()::equals);
        return allUp && !survey.isUnauthorized() ? OK : FAILED;
    }

    private int awaitSettled(int seconds) {
        if (seconds < 0) {
            throw CommandException.invalidValue(
                    "wait", "" + seconds, "a number of seconds, such as 60");
        }
        CommandClient client = new CommandClient(nodes.urls, shortTimeout(), secret.token());
        SettledCheck check = new SettledCheck();
        Round last =
                new Polling(Duration.ofSeconds(seconds), ROUND_PAUSE)
                        .until(
                                () -> {
                                    ClusterSurvey survey =
                                            new ClusterSurvey(client, shortTimeout());
                                    return new Round(survey, survey.missing(check));
                                },
                                round -> {
                                    boolean ends =
                                            round.missing.isEmpty() || round.survey.isLockedOut();
                                    if (!ends && !json && seconds > 0) {
                                        progress.show(
                                                String.join(
                                                        " ",
                                                        withCauses(round.missing, round.survey)));
                                    }
                                    return ends;
                                });
        return endWait(last.survey, last.missing);
    }

    private record Round(ClusterSurvey survey, List<String> missing) {}

    private Duration shortTimeout() {
        return isGiven("--timeout") ? nodes.timeout : SHORT_TIMEOUT;
    }

    /** Adds why members that run do not reach each other or this command. */
    private static List<String> withCauses(List<String> missing, ClusterSurvey survey) {
        List<String> all = new ArrayList<>(missing);
        all.addAll(otherClusters(survey));
        all.addAll(problems(survey.reports().values(), NodeProblem.SECRET));
        if (!survey.hidden().isEmpty()) {
            all.add(adviceForHidden(survey));
        }
        return all;
    }

    /** Says which folders belong to different clusters, unless a node that is not ready says it. */
    private static List<String> otherClusters(ClusterSurvey survey) {
        Collection<NodeReport> reports = survey.reports().values();
        return reports.stream().anyMatch(NodeReport::hasFolderOfOtherCluster)
                ? List.of()
                : problems(reports, NodeProblem.CLUSTER);
    }

    private int endWait(ClusterSurvey survey, List<String> missing) {
        Result result = print(survey, List.of());
        json(new WaitResult(result, missing.isEmpty(), missing));
        if (missing.isEmpty()) {
            printLine("The cluster is settled.");
            return OK;
        }
        if (!json && !survey.isLockedOut()) {
            printError(
                    "the cluster is not settled after "
                            + waitSeconds
                            + " s: "
                            + String.join(" ", missing));
        }
        return FAILED;
    }

    /** Prints the table and the warnings, and returns the same for {@code --json}. */
    private Result print(ClusterSurvey survey, List<String> notReady) {
        Map<String, NodeReport> reports = survey.reports();
        Map<NodeId, NodeReport> byId = new HashMap<>();
        reports.values().forEach(report -> byId.put(report.node(), report));
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        Map<String, BuildVersion> versions = new LinkedHashMap<>();
        survey.nodes()
                .forEach((url, id) -> {
                    String state = survey.state(id, url);
                    NodeReport report = reports.get(url);
                    Map<String, @Nullable Object> row = row(id, url, state, report);
                    row.put(
                            CATCHING_UP,
                            report != null && state.equals(NodeCondition.UP.word())
                                    ? LagEstimator.whileCatchingUp(
                                                    report.node(),
                                                    byId,
                                                    node ->
                                                            survey.member(node)
                                                                    .map(RingReport.Node::ownership)
                                                                    .orElse(0.0))
                                            .map(lag ->
                                                    new CatchUp(
                                                            lag.percent(),
                                                            lag.keys(),
                                                            lag.progress()))
                                            .orElse(null)
                                    : null);
                    rows.add(row);
                    if (report != null && report.build() != null) {
                        versions.put(id, report.build());
                    }
                });
        String difference = BuildVersion.difference(versions);
        printTable(rows);
        explainHiddenHints(reports.values());
        notReady.forEach(this::warnInResult);
        List<String> problems = new ArrayList<>(otherClusters(survey));
        problems.addAll(processesToStop(survey));
        SHOWN_PROBLEMS.forEach(subject -> problems.addAll(problems(reports.values(), subject)));
        problems.stream()
                .filter(problem -> notReady.stream().noneMatch(line -> line.endsWith(problem)))
                .forEach(this::warnInResult);
        problems(reports.values(), NodeProblem.NODES_FILE).forEach(this::warnInResult);
        problems(reports.values(), NodeProblem.RING_CHANGE).forEach(this::warnInResult);
        fileDifferences(reports.values()).forEach(this::warnInResult);
        if (difference != null) {
            warnInResult("The versions differ: " + difference + ".");
        }
        if (!survey.hidden().isEmpty()) {
            warnInResult(adviceForHidden(survey));
        }
        if (survey.isUnauthorized()) {
            warn(
                    "a node answered 401: the figures require the secret; set DYNAMO_SECRET or"
                            + " --token.");
        }
        return new Result(rows, difference != null);
    }

    private static String adviceForHidden(ClusterSurvey survey) {
        return "Only other nodes reach %s. For the missing figures, list every node in --url, such as --url=9001,9002,9003."
                .formatted(String.join(", ", survey.hidden()));
    }

    private void explainHiddenHints(Collection<NodeReport> reports) {
        long hints =
                reports.stream()
                        .flatMap(report -> report.hints().targets().stream())
                        .mapToLong(HintStatus.Target::hidden)
                        .sum();
        if (hints > 0) {
            printEscaped(
                    "Ballots and proposals of conditional writes among the hints: " + hints + ".");
        }
    }

    private static List<String> problems(Collection<NodeReport> reports, String subject) {
        return reports.stream()
                .flatMap(report -> report.problems().stream())
                .filter(problem -> problem.subject().equals(subject))
                .map(NodeProblem::text)
                .distinct()
                .toList();
    }

    /** Returns each difference between a file and the ring once, with the nodes that report it. */
    private static List<String> fileDifferences(Collection<NodeReport> reports) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        for (NodeReport report : reports) {
            String difference = report.nodesFileDifference();
            if (!difference.isEmpty()) {
                nodes.computeIfAbsent(difference, _ -> new ArrayList<>())
                        .add(report.node().value());
            }
        }
        return nodes.entrySet().stream()
                .map(entry -> "On " + String.join(", ", entry.getValue()) + ": " + entry.getKey())
                .toList();
    }

    /**
     * Says which process to stop if two processes run as the same member. If a node whose machine
     * was replaced reports the problem itself, its own text is preferred.
     */
    private static List<String> processesToStop(ClusterSurvey survey) {
        Collection<NodeReport> reports = survey.reports().values();
        List<String> ofReplaced = problems(reports, NodeProblem.ADDRESS);
        if (!ofReplaced.isEmpty()) {
            return ofReplaced;
        }
        return reports.stream()
                .flatMap(report -> report.peers().peers().stream())
                .filter(FailureDetectorStatus.Peer::runsTwice)
                .flatMap(peer -> survey.member(peer.id()).stream())
                .map(node -> SecondProcessAdvisor.stopTheOther(node.member()))
                .distinct()
                .toList();
    }

    private static Map<String, @Nullable Object> row(
            String id, String url, String state, @Nullable NodeReport report) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("id", id);
        row.put("url", url);
        row.put("state", state);
        COLUMNS.forEach(column ->
                row.put(column.field, report == null ? null : column.value.apply(report)));
        return row;
    }

    private void printTable(List<Map<String, @Nullable Object>> rows) {
        String format =
                columnOf(rows.stream().map(row -> "" + row.get("id")), 6)
                        + columnOf(rows.stream().map(row -> "" + row.get("url")), 28)
                        + "%-12s"
                        + COLUMNS.stream().map(Column::format).collect(Collectors.joining());
        Stream<String> titles =
                Stream.concat(
                        Stream.of("node", "address", "state"), COLUMNS.stream().map(Column::title));
        printEscaped(format.formatted(titles.toArray()));
        for (Map<String, @Nullable Object> row : rows) {
            Map<String, @Nullable Object> shown = new LinkedHashMap<>(row);
            shown.put("url", Member.shown(String.valueOf(row.get("url"))));
            String lag = "";
            if (shown.remove(CATCHING_UP) instanceof CatchUp catchUp) {
                shown.put("state", NodeLag.CATCHING_UP);
                lag = "  " + catchUp.text();
            }
            Object[] cells =
                    shown.values().stream().map(cell -> cell == null ? "-" : cell).toArray();
            printEscaped(format.formatted(cells) + lag.stripTrailing());
        }
    }
}
