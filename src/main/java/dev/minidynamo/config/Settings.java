package dev.minidynamo.config;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings from flags, the environment and application.yaml, which {@link ServerFlag} and
 * docs/cli.md explain. {@link SettingsBinder} creates them.
 *
 * @param id the node to run, by its id in nodes.json; without it, the whole cluster runs
 * @param node the node of an agent, by its id in nodes.json
 * @param config the file that describes the cluster
 * @param clusterSize the number of nodes of the default cluster
 * @param firstPort the port of the default cluster's dashboard; the nodes get the ports after it
 * @param supervised whether a parent process (an agent, or the process of a whole cluster) started
 *     this node; the node ends when its parent process ends
 * @param localNodes the nodes that the process of a whole cluster has started from its data folder,
 *     and the members that its {@code join} names. A node trusts them like those that its own
 *     {@code join} names
 * @param startCache whether a cluster or an agent records a class cache for its nodes
 * @param listen the address at which the server listens; takes precedence over server.port
 * @param join members of a running cluster, which the node joins
 * @param addr the address at which the other nodes reach a node that joins
 * @param zone the zone of a node that joins
 * @param agent the address of the agent of a node that joins
 * @param dataDir the data folder; for a whole cluster, the folder above those of the nodes
 * @param kvwal the log file of the first Mini Dynamo; without {@code dataDir}, the data folder of a
 *     node is created beside this file
 * @param heap the Java heap of each node, such as 512m
 * @param sync when writes are synced to disk: always, interval(100ms) or os
 * @param mode the mode of requests that name none: sloppy or strict
 * @param snapInterval the time between two snapshots of the index; without it, the size of the log
 *     decides
 * @param ae whether replicas are compared in the background (anti-entropy)
 * @param aeInterval the time between two comparisons
 * @param aeMax the maximum number of keys that one comparison transfers; 0 means 20000
 * @param hints whether missed writes are kept for their replicas
 * @param maxValueBytes the maximum size of a value; must be the same on every node
 * @param faultInjection whether links between nodes can be cut and slowed
 * @param readOnly whether the dashboard only shows the cluster
 * @param drain how long a node goes on serving after it has become unready
 * @param published the addresses at which users reach the nodes, if these differ from the addresses
 *     in nodes.json: {@code n1=localhost:9001,n2=localhost:9002}
 * @param secret the secret between servers; without an API token, also the bearer token of /kv
 * @param otherSecret a second secret that is accepted while the secret is changed
 * @param apiToken the bearer token of /kv
 * @param tls the name of the SSL bundle for TLS
 * @param tlsClientAuth whether clients must present a certificate: none or need
 * @param hosts additional host names under which clients reach the server
 * @param origins the origins of web pages that may use /kv, such as http://localhost:8000
 * @param insecure whether other machines may connect although there is no secret, and whether a
 *     secret leaves the dashboard and the keys open
 */
@ConfigurationProperties(SettingsBinder.PREFIX)
public record Settings(
        // What runs
        String id,
        String node,
        @DefaultValue("nodes.json") String config,
        @Nullable Integer clusterSize,
        @Nullable Integer firstPort,
        boolean supervised,
        List<String> localNodes,
        @DefaultValue("true") boolean startCache,
        // Addresses
        @Nullable HostPort listen,
        List<String> join,
        @Nullable HostPort addr,
        String zone,
        @Nullable HostPort agent,
        // The store
        @Nullable String dataDir,
        @Nullable String kvwal,
        @Nullable String heap,
        @DefaultValue("always") SyncMode sync,
        @DefaultValue("sloppy") QuorumMode mode,
        @Nullable Duration snapInterval,
        @DefaultValue("true") boolean ae,
        @DefaultValue("5s") Duration aeInterval,
        @DefaultValue("0") int aeMax,
        @DefaultValue("true") boolean hints,
        @DefaultValue("1048576") int maxValueBytes,
        // Operation
        @Nullable Boolean faultInjection,
        boolean readOnly,
        @DefaultValue("0s") Duration drain,
        List<String> published,
        // Access
        @Nullable String secret,
        @Nullable String otherSecret,
        @Nullable String apiToken,
        @Nullable String tls,
        @DefaultValue("none") String tlsClientAuth,
        List<String> hosts,
        List<String> origins,
        boolean insecure) {

    /**
     * The default of {@code aeMax}. It limits the work of one comparison, so that repairs leave
     * time for clients.
     */
    private static final int DEFAULT_AE_MAX = 20_000;

    /**
     * The highest {@code maxValueBytes}. A value and its key must fit into one record of the log.
     */
    public static final int MAX_VALUE_BYTES = KeyLimits.MAX_VALUE_BYTES;

    /**
     * The shortest interval that a setting may have. A timer with a shorter period would keep the
     * event loop busy.
     */
    private static final Duration MIN_DURATION = Duration.ofMillis(10);

    /** A scheme, a host and an optional port. Extensions of browsers have schemes of their own. */
    private static final Pattern ORIGIN =
            Pattern.compile(
                    "([a-z][a-z0-9+.-]*://(?:[\\w.-]+|\\[[0-9a-f:]+])(?::([1-9]\\d{0,4}))?)/?");

    private static final int MAX_PORT = 65_535;

    public Settings {
        // These defaults are set here, because the binder treats an empty default as not set.
        id = Objects.requireNonNullElse(id, "");
        node = Objects.requireNonNullElse(node, "");
        config = HomePath.expand(config);
        dataDir = dataDir == null ? null : HomePath.expand(dataDir);
        kvwal = kvwal == null ? null : HomePath.expand(kvwal);
        localNodes = words(localNodes);
        join = words(join);
        published = words(published);
        zone = Objects.requireNonNullElse(zone, "");
        hosts = words(hosts);
        origins = words(origins).stream().map(Settings::origin).toList();
        if (heap != null) {
            require(
                    heap.matches("[1-9]\\d{0,8}[kKmMgG]"),
                    "heap",
                    heap,
                    "a size such as 256m or 1g");
        }
        snapInterval = snapInterval == null || snapInterval.isZero() ? null : snapInterval;
        requireMinDuration("snap-interval", snapInterval == null ? MIN_DURATION : snapInterval);
        requireMinDuration("ae-interval", aeInterval);
        aeMax = aeMax > 0 ? aeMax : DEFAULT_AE_MAX;
        require(
                maxValueBytes > 0 && maxValueBytes <= MAX_VALUE_BYTES,
                "max-value-bytes",
                maxValueBytes,
                "a whole number from 1 to " + MAX_VALUE_BYTES);
        require(
                hosts.stream().allMatch(host -> host.matches("[\\w.-]+")),
                "hosts",
                String.join(",", hosts),
                "host names without ports, separated by commas");
        requirePrintable("secret", secret);
        requirePrintable("other-secret", otherSecret);
        requirePrintable("api-token", apiToken);
    }

    /** Returns the elements of a list, which commas or spaces may also separate. */
    private static List<String> words(@Nullable List<String> texts) {
        return Stream.ofNullable(texts)
                .flatMap(List::stream)
                .filter(Objects::nonNull)
                .flatMap(text -> Stream.of(text.split("[,\\s]+")))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Returns an origin as browsers send it: in lower case, without a slash or a default port. */
    private static String origin(String text) {
        Matcher parts = ORIGIN.matcher(text.toLowerCase(Locale.ROOT));
        require(
                parts.matches()
                        && (parts.group(2) == null || Integer.parseInt(parts.group(2)) <= MAX_PORT),
                "origins",
                text,
                "origins such as http://localhost:8000, without paths or wildcards, separated by"
                        + " commas");
        return parts.group(1).replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2");
    }

    /** Returns the secrets and the API token, which must never be shown. */
    public List<String> confidential() {
        return Stream.of(secret, otherSecret, apiToken)
                .filter(Objects::nonNull)
                .map(String::strip)
                .toList();
    }

    /**
     * Returns the secrets that this server accepts: its own and, while an operator changes the
     * secret, another one. Returns an empty list if no secret is set.
     */
    public List<String> secrets() {
        return secret == null || secret.isEmpty()
                ? List.of()
                : Stream.of(secret, otherSecret).filter(Objects::nonNull).toList();
    }

    /**
     * Returns the bearer tokens that a node accepts at the routes for values: the API token, or
     * else the secrets. Returns an empty list if these routes are open.
     */
    public List<String> keyTokens() {
        if (apiToken != null) {
            return List.of(apiToken);
        }
        return insecure ? List.of() : secrets();
    }

    /**
     * Fails if a credential is set, but not the secret. The routes between the servers would then
     * give the values to anyone.
     */
    public void requireSecretWithOtherCredentials() {
        if (secret == null && !insecure && !confidential().isEmpty()) {
            throw new CommandException(
                    "%s is set, but the server also needs a secret to protect the data; set DYNAMO_SECRET on every node, agent and dashboard."
                            .formatted(apiToken == null ? "other-secret" : "api-token"));
        }
    }

    /** Returns the names in {@link #hosts}, and the hosts of {@link #listen} and {@link #addr}. */
    public Set<String> hostNames() {
        Set<String> names = new TreeSet<>(hosts);
        Stream.of(listen, addr).filter(Objects::nonNull).map(HostPort::host).forEach(names::add);
        return names;
    }

    /** Returns the addresses in {@link #join}. */
    public List<HostPort> seeds() {
        try {
            return join.stream().map(HostPort::parse).toList();
        } catch (IllegalArgumentException e) {
            throw CommandException.invalidValue(
                    "join",
                    String.join(",", join),
                    e.getMessage() + "; separate several with commas");
        }
    }

    private static void require(boolean valid, String name, Object value, String accepted) {
        if (!valid) {
            throw CommandException.invalidValue(name, value.toString(), accepted);
        }
    }

    private static void requireMinDuration(String name, Duration value) {
        require(
                value.compareTo(MIN_DURATION) >= 0,
                name,
                value.isZero() ? "0s" : value.toMillis() + "ms",
                "a duration of at least " + MIN_DURATION.toMillis() + "ms");
    }

    /**
     * Refuses a token with characters that are not allowed in an HTTP header. The error message
     * does not contain the token.
     */
    public static void requirePrintable(String name, @Nullable String token) {
        if (token != null && !token.matches("\\p{Print}*")) {
            throw new CommandException(
                    name
                            + " contains a character that is not allowed in a header; use printable"
                            + " ASCII characters.");
        }
    }

    public HostPort listenOr(String address) {
        return listen == null ? HostPort.parse(address) : listen;
    }

    /** Returns the address of the dashboard if the user has chosen none. */
    public HostPort dashboard() {
        return DefaultCluster.dashboard(firstPort);
    }

    public Path dataOf(NodeId node) {
        if (dataDir != null) {
            return Path.of(dataDir);
        }
        return kvwal == null
                ? Path.of("data", node.value())
                : Path.of(kvwal).resolveSibling(node.value());
    }

    /** Returns the URL of a server of this program. */
    public String url(String address) {
        return (tls == null ? "http://" : "https://") + address;
    }

    /** Returns only the node's id, so that no secret is ever printed. */
    @Override
    public String toString() {
        return "Settings[id=" + id + "]";
    }
}
