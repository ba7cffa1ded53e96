package dev.minidynamo.config;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.PlaceholderResolutionException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Reads {@code nodes.json}. Its fields have the lowest precedence of all settings, so the
 * environment can override them. Their names are not case-sensitive.
 */
public final class NodesFile {

    public static final String NAME = "nodes.json";

    /** The value of {@code config} for the default cluster, whatever files the folder has. */
    public static final String NONE = "none";

    private NodesFile() {}

    record Node(
            @Nullable String id,
            @Nullable HostPort addr,
            @Nullable String zone,
            @Nullable HostPort agent) {}

    /**
     * The fields of the file.
     *
     * @param cluster the name of the cluster
     * @param nodes the nodes, each with id, addr, zone and agent
     * @param vnodes the number of points that each node has on the ring
     * @param n the number of replicas of a key
     * @param r the number of answers that a read needs
     * @param w the number of acknowledgements that a write needs
     * @param siblings the prefixes of the keys that keep both of two concurrent writes
     */
    @ConfigurationProperties(SettingsBinder.PREFIX)
    record Fields(
            @DefaultValue("default") String cluster,
            @DefaultValue List<Node> nodes,
            @Nullable Integer vnodes,
            @Nullable Integer n,
            @Nullable Integer r,
            @Nullable Integer w,
            @DefaultValue List<String> siblings) {

        ClusterConfig toClusterConfig() {
            List<ClusterConfig.Member> members = new ArrayList<>();
            for (Node node : nodes) {
                String prefix = "nodes[" + members.size() + "].";
                members.add(
                        new ClusterConfig.Member(
                                new NodeId(required(prefix + "id", node.id())),
                                reachable(prefix + "addr", required(prefix + "addr", node.addr())),
                                Objects.requireNonNullElse(node.zone(), ""),
                                node.agent() == null
                                        ? null
                                        : reachable(prefix + "agent", node.agent())));
            }
            return new ClusterConfig(
                    cluster,
                    members,
                    required("vnodes", vnodes),
                    required("n", n),
                    required("r", r),
                    required("w", w),
                    siblings);
        }

        private static <T> T required(String field, @Nullable T value) {
            if (value == null) {
                throw new IllegalArgumentException(field + " is missing");
            }
            return value;
        }

        private static String reachable(String field, HostPort address) {
            if (address.host().equals("0.0.0.0")) {
                throw new IllegalArgumentException(
                        ("%s is \"%s\"; it must be an address that other nodes can reach, such as"
                                        + " 127.0.0.1:9001")
                                .formatted(field, address));
            }
            return address.toString();
        }
    }

    /**
     * Returns the cluster in the file. If there is no {@code nodes.json}, or it describes the
     * default cluster (see {@link #isDefault}), returns a default cluster with as many nodes as
     * {@code --nodes} says. Adds the fields of the cluster to the Spring environment.
     */
    public static ClusterConfig read(Settings settings, ConfigurableEnvironment environment) {
        if (isDefault(settings.config())) {
            int size = Objects.requireNonNullElse(settings.clusterSize(), DefaultCluster.SIZE);
            return readDefault(size, settings, environment);
        }
        ClusterConfig cluster = read(settings.config(), environment);
        requireFittingFlags(settings, cluster);
        return cluster;
    }

    /** Returns a default cluster, and adds its fields to the Spring environment. */
    public static ClusterConfig readDefault(
            int size, Settings settings, ConfigurableEnvironment environment) {
        String json = new DefaultCluster(size, settings.firstPort()).json();
        return parse(NAME, json.getBytes(StandardCharsets.UTF_8), environment);
    }

    /** Fails if {@code --nodes} or {@code --port} contradicts a file that the user has written. */
    public static void requireFittingFlags(Settings settings, ClusterConfig file) {
        Integer requestedSize = settings.clusterSize();
        int nodes = file.nodes().size();
        if (requestedSize != null && requestedSize != nodes) {
            throw new CommandException(
                    "--nodes=%d conflicts with %s, where the number of nodes is %d; edit that file, or start in a folder without one."
                            .formatted(requestedSize, settings.config(), nodes));
        }
        if (settings.firstPort() != null) {
            throw new CommandException(
                    "--port conflicts with %s, which sets the ports of the nodes; edit that file, and set the port of the dashboard with --listen."
                            .formatted(settings.config()));
        }
    }

    /** Returns the cluster in the file and adds its fields to the Spring environment. */
    public static ClusterConfig read(String file, ConfigurableEnvironment environment) {
        try {
            return parse(file, Files.readAllBytes(Path.of(file)), environment);
        } catch (NoSuchFileException e) {
            throw new CommandException(
                    "config is \"%s\", which does not exist; use --config=FILE.".formatted(file));
        } catch (IOException e) {
            throw new CommandException(
                    "config is \"%s\", which cannot be read: %s."
                            .formatted(file, CommandException.cause(e)));
        }
    }

    /**
     * Returns the cluster in the file. Returns null if the file is missing, or if it does not
     * contain the node.
     */
    public static @Nullable ClusterConfig readIfContains(
            NodeId node, String file, ConfigurableEnvironment environment) {
        if (!Files.exists(Path.of(file))) {
            return null;
        }
        ClusterConfig cluster = read(file, environment);
        return cluster.ids().contains(node) ? cluster : null;
    }

    private static ClusterConfig parse(
            String file, byte[] json, ConfigurableEnvironment environment) {
        try {
            return bind(file, json, environment);
        } catch (IllegalArgumentException e) {
            if (parseWithoutOverrides(json) != null) {
                throw new CommandException(
                        "%s. %s is valid, but a flag, an environment variable or application.yaml overrides it."
                                .formatted(e.getMessage(), file));
            }
            throw new CommandException(file + ": " + e.getMessage() + ".");
        }
    }

    /**
     * Adds the fields of the file to the Spring environment, and returns the resulting cluster.
     * Throws an {@link IllegalArgumentException} with a message for the user if the cluster is
     * invalid.
     */
    private static ClusterConfig bind(
            String file, byte[] json, ConfigurableEnvironment environment) {
        Map<String, Object> properties = new HashMap<>();
        NodesFileParser.parse(json)
                .forEach(
                        (name, value) -> properties.put(SettingsBinder.PREFIX + "." + name, value));
        environment.getPropertySources().addLast(new MapPropertySource(file, properties));
        try {
            return SettingsBinder.bind(environment, Fields.class).toClusterConfig();
        } catch (CommandException e) {
            throw new IllegalArgumentException(e.sentence().replaceFirst("\\.$", ""), e);
        } catch (BindException e) {
            if (e.getCause() instanceof PlaceholderResolutionException unset) {
                throw new IllegalArgumentException(
                        "the variable " + unset.getPlaceholder() + " is not set", e);
            }
            throw e;
        }
    }

    /** Returns the cluster that a file describes without other settings; null if it is invalid. */
    private static @Nullable ClusterConfig parseWithoutOverrides(byte[] json) {
        try {
            return bind(NAME, json, new AbstractEnvironment() {});
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    /**
     * Whether the cluster is the default one: the file is {@link #NONE}, there is no {@code
     * nodes.json}, or it describes the cluster that {@code init} writes without flags.
     */
    public static boolean isDefault(String file) {
        try {
            return file.equals(NONE)
                    || (file.equals(NAME) && describesDefault(Files.readAllBytes(Path.of(file))));
        } catch (NoSuchFileException e) {
            return true;
        } catch (IOException e) {
            return false; // the next read reports the error
        }
    }

    /** Whether a file describes this cluster by itself, without flags and other settings. */
    public static boolean saysExactly(String file, ClusterConfig cluster) {
        try {
            ClusterConfig written = parseWithoutOverrides(Files.readAllBytes(Path.of(file)));
            return written != null
                    && Set.copyOf(written.nodes()).equals(Set.copyOf(cluster.nodes()))
                    && written.describeSettings().equals(cluster.describeSettings());
        } catch (IOException e) {
            return false;
        }
    }

    static boolean describesDefault(byte[] json) {
        ClusterConfig cluster = parseWithoutOverrides(json);
        if (cluster == null) {
            return false;
        }
        List<ClusterConfig.Member> sorted =
                cluster.nodes().stream()
                        .sorted(Comparator.comparing(node -> node.id().value()))
                        .toList();
        String defaultJson = new DefaultCluster(DefaultCluster.SIZE, null).json();
        return cluster.withNodes(sorted)
                .equals(parseWithoutOverrides(defaultJson.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Returns the node with this id. Fails if there is none; the message then names {@code flag},
     * which set the id.
     */
    public static ClusterConfig.Member member(String flag, String id, ClusterConfig cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.id().value().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        CommandException.invalidValue(
                                flag, id, "one of the nodes in nodes.json, " + cluster.ids()));
    }
}
