package dev.minidynamo.app.setup;

import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.Settings;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.store.model.NodeId;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the arguments of a node that this process starts, from the flags of this process. */
public record NodeArguments(CommandLineFlags flags, Settings settings) {

    /**
     * Returns the description of a child process.
     *
     * @param address the address at which this process calls the node
     * @param cluster the flags that the node needs besides {@code --config} to find its cluster
     */
    public NodeLaunchSpec launchSpec(
            NodeId id,
            String address,
            HostPort listen,
            Path data,
            List<String> cluster,
            boolean faultInjection) {
        List<String> arguments = new ArrayList<>();
        arguments.add("--id=" + id);
        arguments.add("--config=" + settings.config());
        arguments.addAll(cluster);
        arguments.add("--listen=" + listen);
        arguments.add("--data-dir=" + data);
        arguments.add("--fault-injection=" + faultInjection);
        arguments.add("--supervised");
        // The setting may be a default of the container image, which a node would not inherit.
        if (settings.insecure() && !flags.has("insecure")) {
            arguments.add("--insecure=true");
        }
        arguments.addAll(flags.inherited());
        return new NodeLaunchSpec(id, address, arguments, settings.drain());
    }
}
