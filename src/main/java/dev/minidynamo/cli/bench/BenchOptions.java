package dev.minidynamo.cli.bench;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.time.Duration;

/** The flags of {@code bench} that define a run. */
public final class BenchOptions {

    @Option(
            names = "--workload",
            defaultValue = "A",
            paramLabel = "A|B|C|D|F|W",
            description = "The YCSB workload, or W for writes only (default: ${DEFAULT-VALUE}).")
    public YcsbWorkload workload = YcsbWorkload.A;

    @Option(
            names = "--keys",
            defaultValue = "100000",
            description = "The number of keys (default: ${DEFAULT-VALUE}).")
    public int keys;

    @Option(
            names = "--value-bytes",
            defaultValue = "100",
            description = "The size of each value (default: ${DEFAULT-VALUE}).")
    public int valueBytes;

    /** The number of clients; each sends one request at a time, to the targets in turn. */
    @Option(
            names = "--connections",
            defaultValue = "64",
            description = "The number of clients (default: ${DEFAULT-VALUE}).")
    public int connections;

    @Option(
            names = "--warm-up",
            defaultValue = "10s",
            paramLabel = "TIME",
            description = "The time before the measurement begins (default: ${DEFAULT-VALUE}).")
    public Duration warmUp = Duration.ZERO;

    @Option(
            names = "--duration",
            defaultValue = "30s",
            paramLabel = "TIME",
            description = "The length of the measurement (default: ${DEFAULT-VALUE}).")
    public Duration duration = Duration.ZERO;

    /**
     * The number of requests per second of all clients together. If it is 0, the run is a closed
     * loop: each client sends the next request as soon as the answer arrives.
     */
    @Option(
            names = "--rate",
            defaultValue = "0",
            description =
                    "Requests per second of all clients together (default: as many as possible).")
    public double rate;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description =
                    "The mode of each request: strict or sloppy (default: the nodes' setting).")
    public @Nullable String mode;

    @Option(
            names = "--r",
            paramLabel = "R",
            description =
                    "The number of replicas that must answer a read, or one, quorum or all"
                            + " (default: the cluster's R).")
    public @Nullable String r;

    @Option(
            names = "--w",
            paramLabel = "W",
            description =
                    "The number of replicas that must store a write, or one, quorum or all"
                            + " (default: the cluster's W).")
    public @Nullable String w;

    /**
     * The maximum time to wait for an answer. {@code BenchCommand} copies this field and {@link
     * #token} from its {@code ClientOptions}.
     */
    public Duration timeout = Duration.ZERO;

    public @Nullable String token;
}
