package dev.minidynamo.config;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.Map;
import java.util.Stack;

/**
 * The flags of the commands that start servers. Picocli reads them as text, and {@link
 * CommandLineFlags} turns them into Spring properties, which are checked together with the other
 * settings.
 */
public final class FlagDefinitions {

    private final CommandSpec command;

    public FlagDefinitions(CommandSpec command) {
        this.command = command;
    }

    public CommandSpec command() {
        return command;
    }

    /** Adds the flags of the program without a command, which runs a whole cluster or one node. */
    public void addClusterFlags() {
        addValueFlag("--id", "ID", "Run only this node, given by its id in nodes.json.");
        // If a flag has two names, the longer one is the name of the property.
        add(
                flag("--nodes", "--cluster-size")
                        .paramLabel("COUNT")
                        .description(
                                "The number of nodes if there is no nodes.json (default: 3)."));
        add(
                flag("--port", "--first-port")
                        .paramLabel("PORT")
                        .description(
                                "The port of the dashboard if there is no nodes.json; the nodes get"
                                    + " the ports after it (default: 8080 for the dashboard, 9001"
                                    + " and up for the nodes)."));
        addValueFlag(
                "--heap",
                "SIZE",
                "The Java heap of each node, which limits the number of keys (default: a twelfth of"
                        + " the memory, 256m to 2g). With --id, use Java's -Xmx instead.");
        addReadOnlyFlag();
        addHidden(onOff("--supervised"));
        addNodeFlags();
    }

    /** Adds the flags of an agent, which passes most of them on to its node. */
    public void addAgentFlags() {
        add(
                flag("--node")
                        .paramLabel("ID")
                        .required(true)
                        .description("The node to run, given by its id in nodes.json."));
        addValueFlag(
                "--heap",
                "SIZE",
                "The Java heap of the node, which limits the number of keys (default: a twelfth of"
                        + " the memory, 256m to 2g).");
        addNodeFlags();
    }

    /** Adds the flags of a dashboard without nodes. */
    public void addDashboardFlags() {
        addServerFlags();
        addReadOnlyFlag();
    }

    /** Adds the flags of the command {@code simulate}. */
    public void addLessonsFlags() {
        addValueFlag(
                "--listen", "HOST:PORT", "The address to listen on (default: 127.0.0.1:8080).");
    }

    private void addReadOnlyFlag() {
        onOff(
                "--read-only",
                "Disable all actions of the dashboard that change something (default: false).");
    }

    private void addServerFlags() {
        addValueFlag(
                "--config", "FILE", "The file that describes the cluster (default: nodes.json).");
        addValueFlag(
                "--listen",
                "HOST:PORT",
                "The address to listen on (default: for a node, its address in nodes.json; for a"
                        + " dashboard, 127.0.0.1:8080).");
        addValueFlag("--tls", "BUNDLE", "Use TLS with this Spring SSL bundle (default: no TLS).");
        addValueFlag(
                "--hosts",
                "NAME[,NAME]",
                "Additional host names under which clients and proxies reach this server.");
        addValueFlag(
                "--origins",
                "URL[,URL]",
                "The origins of web pages that may use /kv, such as http://localhost:8000 (default:"
                        + " none).");
        onOff(
                "--insecure",
                "Accept connections from other machines without a secret (default: false).");
    }

    private void addNodeFlags() {
        addServerFlags();
        addValueFlag(
                "--join",
                "HOST:PORT[,HOST:PORT]",
                "Join the cluster of these members; nodes.json is not needed then.");
        addValueFlag(
                "--addr",
                "HOST:PORT",
                "With --join: the address at which the other nodes reach this one (default: the"
                        + " address it listens on).");
        addValueFlag("--zone", "NAME", "With --join: the zone of the node (default: none).");
        addValueFlag(
                "--agent",
                "HOST:PORT",
                "With --join: the address on which the node's agent listens (default: none).");
        addValueFlag(
                "--data-dir",
                "DIR",
                "The data folder (default: data/ID for a node, data for a whole cluster).");
        addValueFlag(
                "--snap-interval",
                "TIME",
                "The time between index snapshots (default: whenever the log has grown by 64"
                        + " MiB).");
        onOff("--ae", "Compare and repair replicas in the background (default: true).");
        addValueFlag("--ae-interval", "TIME", "The time between two comparisons (default: 5s).");
        addValueFlag(
                "--ae-max",
                "KEYS",
                "The maximum number of keys that one comparison transfers (default: 20000).");
        addValueFlag(
                "--sync",
                "MODE",
                "When writes are synced to disk: always, interval(100ms) or os (default: always).");
        addValueFlag(
                "--mode",
                "MODE",
                "sloppy: other nodes stand in for unreachable replicas; strict: they do not"
                        + " (default: sloppy).");
        onOff(
                "--hints",
                "Keep hints: writes that a replica missed, to deliver them later (default: true).");
        addValueFlag(
                "--drain",
                "TIME",
                "How long a node that stops or leaves still serves requests after it has reported"
                        + " that it is not ready (default: 0s).");
        onOff(
                "--fault-injection",
                "Allow requests that cut or slow links between nodes (default: true for a whole"
                        + " cluster, otherwise false).");
        addValueFlag(
                "--tls-client-auth",
                "none|need",
                "Whether clients must present a certificate (default: none).");
        onOff(
                "--start-cache",
                "Record a class cache once, in the background, so that nodes start faster (default:"
                        + " true).");
        // Flags of the first Mini Dynamo. --kvwal changes the default data folder; the others have
        // no effect.
        addHidden(flag("--kvwal"));
        addHidden(onOff("--kvsnap"));
        addHidden(onOff("--hintwal"));
    }

    private void addValueFlag(String name, String label, String description) {
        add(flag(name).paramLabel(label).description(description));
    }

    /** Adds a flag that is true or false; without a value it is true. */
    private void onOff(String name, String description) {
        add(onOff(name).description(description));
    }

    private void addHidden(OptionSpec.Builder flag) {
        add(flag.hidden(true));
    }

    private void add(OptionSpec.Builder flag) {
        command.addOption(flag.build());
    }

    private static OptionSpec.Builder onOff(String name) {
        return flag(name)
                .paramLabel("true|false")
                .arity("0..1")
                .fallbackValue("true")
                .preprocessor(FlagDefinitions::skipNextFlag);
    }

    /** Picocli would take a command, or an unknown flag such as a Spring property, as the value. */
    @SuppressWarnings("JdkObsolete") // Picocli passes a Stack
    private static boolean skipNextFlag(
            Stack<String> rest, CommandSpec command, ArgSpec flag, Map<String, Object> parser) {
        if (!rest.isEmpty()
                && (rest.peek().startsWith("--")
                        || command.subcommands().containsKey(rest.peek()))) {
            rest.push("true");
        }
        return false;
    }

    private static OptionSpec.Builder flag(String... names) {
        return OptionSpec.builder(names).type(String.class);
    }
}
