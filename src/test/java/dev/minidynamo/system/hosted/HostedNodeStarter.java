package dev.minidynamo.system.hosted;

import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.process.NodeStarter;
import dev.minidynamo.process.RunningNode;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Has a hosted dashboard or agent start its nodes in this JVM too. */
final class HostedNodeStarter implements NodeStarter {

    private final Map<String, String> variables;
    private final Map<String, HostedRun> nodes = new ConcurrentHashMap<>();

    HostedNodeStarter(Map<String, String> variables) {
        this.variables = variables;
    }

    @Override
    public RunningNode start(NodeLaunchSpec launchSpec, Consumer<String> output) {
        // The flag --supervised is removed, because it would make the node end when the JVM's
        // standard input ends.
        List<String> arguments =
                launchSpec.arguments().stream()
                        .filter(word -> !word.equals("--supervised"))
                        .toList();
        HostedRun node = new HostedRun(arguments, variables, new Lines(output));
        nodes.put(launchSpec.id().value(), node);
        return node;
    }

    @Override
    public boolean canPause() {
        return true;
    }

    boolean hasNode(String id) {
        return nodes.containsKey(id) && nodes.get(id).isAlive();
    }

    /** The nodes die with the process that has started them. */
    void killAll() {
        nodes.values().forEach(HostedRun::kill);
    }

    /**
     * Passes a node's output to the dashboard line by line. It does so in a thread that the
     * dashboard has started, so that the lines are printed to the dashboard's output.
     */
    private static final class Lines extends OutputStream {

        private final Consumer<String> output;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final ThreadPoolExecutor thread =
                new ThreadPoolExecutor(
                        1,
                        1,
                        0,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        new ThreadPoolExecutor.DiscardPolicy());

        Lines(Consumer<String> output) {
            this.output = output;
            thread.prestartCoreThread();
        }

        @Override
        public synchronized void write(int single) {
            if (single == '\n') {
                String text = line.toString(StandardCharsets.UTF_8);
                line.reset();
                thread.execute(() -> output.accept(text));
            } else {
                line.write(single);
            }
        }

        @Override
        public void close() {
            thread.close();
        }
    }
}
