package dev.minidynamo.config;

import static dev.minidynamo.config.ServerFlag.Children.INHERIT;
import static dev.minidynamo.config.ServerFlag.Children.OWN;
import static dev.minidynamo.config.ServerFlag.Command.AGENT;
import static dev.minidynamo.config.ServerFlag.Command.CONSOLE;
import static dev.minidynamo.config.ServerFlag.Command.MAIN;
import static dev.minidynamo.config.ServerFlag.Command.SIMULATE;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The table of all flags of the commands that start servers. {@link FlagOptions} gives them to
 * Picocli, {@link CommandLineFlags} turns their values into Spring properties, and {@link Settings}
 * has the result.
 *
 * @param names the names without dashes. Messages use the first one, and the last one is the name
 *     of the property.
 * @param commands the commands that accept the flag
 * @param label the word for the value in the help
 * @param help the description in the help; empty for a flag that the help leaves out
 */
public record ServerFlag(
        List<String> names,
        Set<Command> commands,
        Kind kind,
        String label,
        Children children,
        String help) {

    /** A command that starts a server. */
    public enum Command {
        /** The program without a command, which runs a whole cluster or one node. */
        MAIN,
        AGENT,
        CONSOLE,
        SIMULATE
    }

    /** The kind of a flag's value. */
    enum Kind {
        TEXT,
        /** A text without which the command does not start. */
        REQUIRED,
        /** Texts with commas between them. */
        LIST,
        /** True or false; the flag alone means true. */
        SWITCH,
        /** A switch of the first Mini Dynamo, which is accepted but has no effect. */
        OBSOLETE
    }

    /**
     * Whether a dashboard or an agent passes a flag on to the nodes that it starts. A setting that
     * has no row in the table is always passed on.
     */
    enum Children {
        INHERIT,
        /** The flag is not passed on: each node gets a value of its own, or has no use for it. */
        OWN
    }

    private static final Set<Command> WITH_NODES = Set.of(MAIN, AGENT);
    private static final Set<Command> OF_CLUSTER = Set.of(MAIN, AGENT, CONSOLE);

    /**
     * A space separates the two names of a flag. A flag has two rows if its help differs by
     * command.
     */
    static final List<ServerFlag> ALL =
            List.of(
                    // What runs
                    text("id", "ID", Set.of(MAIN), OWN)
                            .withHelp("Run only this node, given by its id in nodes.json."),
                    flag("node", Kind.REQUIRED, "ID", Set.of(AGENT), OWN)
                            .withHelp("The node to run, given by its id in nodes.json."),
                    text("nodes cluster-size", "COUNT", Set.of(MAIN), OWN)
                            .withHelp(
                                    "The number of nodes, unless you have written your own"
                                            + " nodes.json (default: 3)."),
                    text("port first-port", "PORT", Set.of(MAIN), OWN)
                            .withHelp(
                                    "The port of the dashboard, unless you have written your own"
                                        + " nodes.json; the nodes get the ports after it (default:"
                                        + " 8080 for the dashboard, 9001 and up for the nodes)."),
                    text("port first-port", "PORT", Set.of(SIMULATE), OWN)
                            .withHelp("The port of the lessons (default: 8080)."),
                    text("config", "FILE", OF_CLUSTER, OWN)
                            .withHelp("The file that describes the cluster (default: nodes.json)."),
                    text("heap", "SIZE", Set.of(MAIN), OWN)
                            .withHelp(
                                    "The Java heap of each node, which limits the number of keys"
                                        + " (default: a twelfth of the memory, 256m to 2g). With"
                                        + " --id, use Java's -Xmx instead."),
                    text("heap", "SIZE", Set.of(AGENT), OWN)
                            .withHelp(
                                    "The Java heap of the node, which limits the number of keys"
                                            + " (default: a twelfth of the memory, 256m to 2g)."),
                    onOff("start-cache", WITH_NODES, INHERIT)
                            .withHelp(
                                    "Record a class cache once, in the background, so that nodes"
                                            + " start faster (default: true)."),
                    onOff("supervised", Set.of(MAIN), INHERIT),
                    list("local-nodes", "NAME[,NAME]", Set.of(MAIN), OWN),
                    // Addresses
                    text("listen", "HOST:PORT", OF_CLUSTER, OWN)
                            .withHelp(
                                    "The address to listen on (default: for a node, its address in"
                                            + " nodes.json; for a dashboard, 127.0.0.1:8080)."),
                    text("listen", "HOST:PORT", Set.of(SIMULATE), OWN)
                            .withHelp("The address to listen on (default: 127.0.0.1:8080)."),
                    list("join", "HOST:PORT[,HOST:PORT]", WITH_NODES, OWN)
                            .withHelp(
                                    "Join the cluster of these members; nodes.json is not needed"
                                            + " then. Without --id: let empty or copied nodes"
                                            + " trust these members."),
                    text("addr", "HOST:PORT", WITH_NODES, INHERIT)
                            .withHelp(
                                    "With --join: the address at which the other nodes reach this"
                                            + " one (default: the address it listens on)."),
                    text("zone", "NAME", WITH_NODES, INHERIT)
                            .withHelp("With --join: the zone of the node (default: none)."),
                    text("agent", "HOST:PORT", WITH_NODES, INHERIT)
                            .withHelp(
                                    "With --join: the address on which the node's agent listens"
                                            + " (default: none)."),
                    // The store
                    text("data-dir", "DIR", WITH_NODES, OWN)
                            .withHelp(
                                    "The data folder (default: data/ID for a node, data for a whole"
                                            + " cluster)."),
                    text("sync", "MODE", WITH_NODES, INHERIT)
                            .withHelp(
                                    "When writes are synced to disk: always, interval(100ms) or os"
                                            + " (default: always)."),
                    text("mode", "MODE", WITH_NODES, INHERIT)
                            .withHelp(
                                    "sloppy: other nodes stand in for unreachable replicas; strict:"
                                            + " they do not (default: sloppy)."),
                    text("snap-interval", "TIME", WITH_NODES, INHERIT)
                            .withHelp(
                                    "The time between index snapshots (default: whenever the log"
                                            + " has grown by 64 MiB)."),
                    onOff("hints", WITH_NODES, INHERIT)
                            .withHelp(
                                    "Keep hints: writes that a replica missed, to deliver them"
                                            + " later (default: true)."),
                    onOff("ae", WITH_NODES, INHERIT)
                            .withHelp(
                                    "Compare and repair replicas in the background (default:"
                                            + " true)."),
                    text("ae-interval", "TIME", WITH_NODES, INHERIT)
                            .withHelp("The time between two comparisons (default: 5s)."),
                    text("ae-max", "KEYS", WITH_NODES, INHERIT)
                            .withHelp(
                                    "The maximum number of keys that one comparison transfers"
                                            + " (default: 20000)."),
                    // Operation
                    text("drain", "TIME", WITH_NODES, INHERIT)
                            .withHelp(
                                    "How long a node that stops or leaves still serves requests"
                                        + " after it has reported that it is not ready (default:"
                                        + " 0s)."),
                    onOff("fault-injection", WITH_NODES, OWN)
                            .withHelp(
                                    "Allow requests that cut or slow links between nodes (default:"
                                            + " true for a whole cluster, otherwise false)."),
                    onOff("read-only", Set.of(MAIN, CONSOLE), OWN)
                            .withHelp(
                                    "Disable all actions of the dashboard that change something"
                                            + " (default: false)."),
                    // Access
                    text("tls", "BUNDLE", OF_CLUSTER, INHERIT)
                            .withHelp("Use TLS with this Spring SSL bundle (default: no TLS)."),
                    text("tls-client-auth", "none|need", WITH_NODES, INHERIT)
                            .withHelp(
                                    "Whether clients must present a certificate (default: none)."),
                    list("hosts", "NAME[,NAME]", OF_CLUSTER, INHERIT)
                            .withHelp(
                                    "Additional host names under which clients and proxies reach"
                                            + " this server."),
                    list("origins", "URL[,URL]", OF_CLUSTER, INHERIT)
                            .withHelp(
                                    "The origins of web pages that may use /kv, such as"
                                            + " http://localhost:8000 (default: none)."),
                    onOff("insecure", OF_CLUSTER, INHERIT)
                            .withHelp(
                                    "Leave the dashboard open to every visitor, and the keys too"
                                            + " unless there is an API token; other machines may"
                                            + " connect without a secret (default: false)."),
                    // Flags of the first Mini Dynamo
                    text("kvwal", "PARAM", WITH_NODES, INHERIT),
                    flag("hintwal", Kind.OBSOLETE, "true|false", WITH_NODES, INHERIT),
                    flag("kvsnap", Kind.OBSOLETE, "true|false", WITH_NODES, INHERIT));

    /** The names of the settings that are accepted but have no effect. */
    public static final List<String> OBSOLETE_NAMES =
            ALL.stream()
                    .filter(flag -> flag.kind == Kind.OBSOLETE)
                    .map(flag -> flag.names.getLast())
                    .toList();

    private static ServerFlag text(
            String names, String label, Set<Command> commands, Children children) {
        return flag(names, Kind.TEXT, label, commands, children);
    }

    private static ServerFlag list(
            String names, String label, Set<Command> commands, Children children) {
        return flag(names, Kind.LIST, label, commands, children);
    }

    private static ServerFlag onOff(String names, Set<Command> commands, Children children) {
        return flag(names, Kind.SWITCH, "true|false", commands, children);
    }

    private static ServerFlag flag(
            String names, Kind kind, String label, Set<Command> commands, Children children) {
        return new ServerFlag(List.of(names.split(" ")), commands, kind, label, children, "");
    }

    private ServerFlag withHelp(String text) {
        return new ServerFlag(names, commands, kind, label, children, text);
    }

    /** Returns the flag that sets a property; nothing for a setting that has no flag. */
    static Optional<ServerFlag> ofProperty(String property) {
        return ALL.stream().filter(flag -> flag.names.getLast().equals(property)).findFirst();
    }
}
