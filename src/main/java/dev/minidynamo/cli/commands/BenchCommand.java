package dev.minidynamo.cli.commands;

import dev.minidynamo.cli.bench.BenchOptions;
import dev.minidynamo.cli.bench.BenchResult;
import dev.minidynamo.cli.bench.ComparisonRatios;
import dev.minidynamo.cli.bench.LoadRun;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.bulk.KeyDeletion;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DurationParser;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code bench}: measures throughput and latency of a cluster, and can compare it with another
 * system.
 */
@Command(
        name = "bench",
        description = {
            "Measures throughput and latency with the YCSB workloads and Zipfian keys.",
            "",
            "Each client sends one request at a time, to the given nodes in turn. Without --rate,"
                + " it sends the next request as soon as the answer arrives (closed loop). With"
                + " --rate, requests are scheduled at a steady rate and latency is measured from"
                + " the scheduled time (open loop), so that stalls are included."
        })
public final class BenchCommand extends AbstractClientCommand {

    private static final String ROW_FORMAT = "%-8s %10s %9s %9s %9s %9s %9s %9s";
    private static final Set<String> MODES = Set.of("strict", "sloppy");
    private static final int BAD_REQUEST = 400;

    /** The time for ending the clients and printing the figures after Ctrl+C. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(10);

    @Mixin private final ClientOptions.OfKeys client = new ClientOptions.OfKeys();

    @Mixin private final BenchOptions options = new BenchOptions();

    @Option(
            names = "--no-load",
            description = "Do not store the keys first; use those of an earlier run.")
    private boolean noLoad;

    @Option(names = "--remove", description = "Delete the keys of earlier runs, without measuring.")
    private boolean remove;

    @Option(
            names = "--peer",
            split = ",",
            paramLabel = "URL",
            description =
                    "The addresses of another system to compare with. Runs alternate between the"
                        + " two. The other system gets --token, but no token from the environment.")
    private List<String> peer = new ArrayList<>();

    @Option(
            names = "--runs",
            defaultValue = "3",
            description =
                    "The number of runs of each system with --peer (default: ${DEFAULT-VALUE}).")
    private int runs;

    /** One of the two systems that are compared. */
    private record Side(
            String name, List<URI> targets, @Nullable String token, List<BenchResult> results) {}

    @Override
    int run() throws InterruptedException {
        checkOptions();
        if (remove) {
            return remove(client.patientClient());
        }
        return measure();
    }

    private int measure() throws InterruptedException {
        boolean alone = peer.isEmpty();
        Side ours = side(alone ? "bench" : "ours", client.urls, client.token());
        // The other system must not learn this cluster's credentials.
        Side theirs = side("peer", peer, client.givenToken());
        List<Side> sides = alone ? List.of(ours) : List.of(theirs, ours);
        try (DelayedExit exit = new DelayedExit(CLEANUP_TIMEOUT)) {
            for (int run = 1; run <= (alone ? 1 : runs) && !exit.isRequested(); run++) {
                for (Side side : sides) {
                    String name = alone ? "" : side.name() + ", run " + run + ": ";
                    options.token = side.token();
                    measure(name, side.targets(), run == 1 && !noLoad, exit)
                            .ifPresent(side.results()::add);
                }
            }
            sides.stream()
                    .filter(side -> !side.results().isEmpty())
                    .forEach(side -> printTable(side.name(), side.results()));
            warn("the keys stay for runs with --no-load; delete them with bench --remove.");
            if (ours.results().isEmpty()) {
                warn("the command was interrupted before it had measured this cluster.");
            } else if (alone) {
                json(report(ours.results().getFirst()));
            } else {
                compare(ours.results(), theirs.results());
            }
        }
        boolean failed =
                sides.stream()
                        .flatMap(side -> side.results().stream())
                        .anyMatch(result -> result.errorCount() > 0);
        return failed ? FAILED : OK;
    }

    private int remove(KeyClient nodes) {
        long removed;
        try (ProgressLine progress = progressLine()) {
            removed =
                    new KeyDeletion(nodes, KeyQuery.NONE)
                            .delete(
                                    AbstractKeyCommand.utf8(LoadRun.KEY_PREFIX),
                                    entry -> LoadRun.KEY.matcher(entry.keyEncoded()).matches(),
                                    keys -> progress.keys(keys, "deleted"))
                            .deleted();
        } finally {
            printWarningsOf(nodes);
        }
        json(Map.of("removed", removed));
        printLine("keys deleted: " + removed + ".");
        return OK;
    }

    private static void requireQuorum(String flag, @Nullable String value) {
        if (value != null && !value.matches("(?i)[1-9]\\d{0,8}|one|quorum|all")) {
            throw CommandException.invalidValue(
                    flag, value, "a whole number from 1, or one, quorum or all");
        }
    }

    /** Returns a quorum as a number of JSON, unless the user has given its name. */
    private static @Nullable Object quorumInJson(@Nullable String value) {
        return value != null && Character.isDigit(value.charAt(0)) ? Integer.valueOf(value) : value;
    }

    private void checkOptions() {
        requirePositive("keys", options.keys);
        requirePositive("value-bytes", options.valueBytes);
        requirePositive("connections", options.connections);
        requirePositive("runs", runs);
        requireQuorum("r", options.r);
        requireQuorum("w", options.w);
        if (!(options.rate >= 0)) {
            throw CommandException.invalidValue(
                    "rate", String.valueOf(options.rate), "a number, 0 or greater");
        }
        if (options.mode != null && !MODES.contains(options.mode)) {
            throw CommandException.invalidValue("mode", options.mode, "strict or sloppy");
        }
        if (client.timeout.isZero()) {
            throw CommandException.invalidValue("timeout", "0", DurationParser.ACCEPTED);
        }
        options.timeout = client.timeout;
    }

    /**
     * Returns a system to measure, without results yet. Fails if the system does not answer, or
     * refuses the token or R. Only the system knows its N, which is the limit for R.
     */
    private Side side(String name, List<String> urls, @Nullable String token) {
        List<URI> targets = urls.stream().map(BenchCommand::target).toList();
        if (!urls.isEmpty()) {
            try {
                new CommandClient(urls, ClientOptions.TIMEOUT, token)
                        .askAnyServer(node -> node.read("bench", KeyQuery.NONE.r(options.r)));
            } catch (CommandClient.RefusalException refused) {
                ClientException refusal = refused.answer.refusal();
                if (refusal.isUnauthorized()
                        || (options.r != null && refused.answer.status() == BAD_REQUEST)) {
                    throw refusal;
                }
            }
        }
        return new Side(name, targets, token, new ArrayList<>());
    }

    private void compare(List<BenchResult> ours, List<BenchResult> theirs) {
        ComparisonRatios ratios = ComparisonRatios.of(ours, theirs);
        json(
                newJsonObject()
                        .putPOJO("ours", ours.stream().map(this::report).toList())
                        .putPOJO("peer", theirs.stream().map(this::report).toList())
                        .putPOJO("ratios", ratios));
        printLine(
                "ours / peer: throughput %.2f   p50 %.2f   p99 %.2f   (medians of %d runs each)"
                        .formatted(ratios.throughput(), ratios.p50(), ratios.p99(), ours.size()));
    }

    private Optional<BenchResult> measure(
            String name, List<URI> targets, boolean load, DelayedExit exit)
            throws InterruptedException {
        ProgressLine progress = progressLine();
        LoadRun run =
                new LoadRun(options, targets, (text, done) -> progress.bar(done, name + text));
        try {
            return run.run(load, exit::isRequested);
        } finally {
            progress.clear();
            if (run.wasSloppyDespiteStrict()) {
                warn(ClientOptions.Mode.SLOPPY_WARNING);
            }
        }
    }

    private void printTable(String name, List<BenchResult> results) {
        printLine(
                "%s: workload %s (%s), %,d keys, %d B values, %d clients, %s%s"
                        .formatted(
                                name,
                                options.workload,
                                options.workload.summary(),
                                options.keys,
                                options.valueBytes,
                                options.connections,
                                options.rate > 0
                                        ? "open loop at %.0f/s".formatted(options.rate)
                                        : "closed loop",
                                (options.mode == null ? "" : ", " + options.mode)
                                        + (options.r == null ? "" : ", R=" + options.r)
                                        + (options.w == null ? "" : ", W=" + options.w)));
        printLine(ROW_FORMAT.formatted("", "op/s", "mean ms", "p50", "p95", "p99", "p99.9", "max"));
        results.forEach(this::printRows);
    }

    private void printRows(BenchResult result) {
        printRow("all", result.throughput(), result.all());
        if (result.reads().count() > 0 && result.writes().count() > 0) {
            printRow("reads", result.reads().count() / result.seconds(), result.reads());
            printRow("writes", result.writes().count() / result.seconds(), result.writes());
        }
        if (!result.corrected()) {
            printLine(
                    "         p99 corrected for coordinated omission: %s ms"
                            .formatted(millis(result.all().p99Expected())));
        }
        printLine(
                "         %,d operations in %.1f s, %,d errors, %,d reads of missing keys"
                        .formatted(
                                result.operations(),
                                result.seconds(),
                                result.errorCount(),
                                result.missing()));
        result.errors().forEach((reason, count) -> printLine("         " + count + " × " + reason));
        if (result.stillRising()) {
            printLine(
                    "         The rate was still rising, as it does while Java compiles the nodes'"
                            + " code.");
            printLine("         Run again with --no-load, or use a longer --warm-up.");
        }
    }

    private void printRow(String name, double throughput, BenchResult.Latency latency) {
        printLine(
                ROW_FORMAT.formatted(
                        name,
                        "%,.0f".formatted(throughput),
                        millis(latency.mean()),
                        millis(latency.p50()),
                        millis(latency.p95()),
                        millis(latency.p99()),
                        millis(latency.p999()),
                        millis(latency.max())));
    }

    private static String millis(Number micros) {
        return "%.2f".formatted(micros.doubleValue() / 1000);
    }

    private ObjectNode report(BenchResult result) {
        return newJsonObject()
                .put("workload", options.workload.name())
                .put("keys", options.keys)
                .put("valueBytes", options.valueBytes)
                .put("connections", options.connections)
                .put("rate", options.rate)
                .put("mode", options.mode)
                .putPOJO("r", quorumInJson(options.r))
                .putPOJO("w", quorumInJson(options.w))
                .put("operationsPerSecond", result.throughput())
                .put("errorCount", result.errorCount())
                .putPOJO("result", result);
    }

    private static URI target(String url) {
        URI target = CommandClient.url(url);
        if (target.getScheme().equals("https")) {
            throw new CommandException(
                    "url is \""
                            + url
                            + "\"; bench speaks HTTP in the clear only, so that it measures the"
                            + " nodes and not its own encryption.");
        }
        return target;
    }

    private static void requirePositive(String name, int value) {
        if (value < 1) {
            throw CommandException.invalidValue(
                    name, String.valueOf(value), "a whole number from 1");
        }
    }
}
