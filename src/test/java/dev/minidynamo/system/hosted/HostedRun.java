package dev.minidynamo.system.hosted;

import dev.minidynamo.cli.servers.MainCommand;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.process.RunningNode;
import dev.minidynamo.server.replication.HttpTransport;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.system.support.RunningProgram;
import dev.minidynamo.system.support.ThreadOutput;

import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.jetty.JettyWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One run of a server or command, in threads of this JVM instead of a process. */
public final class HostedRun implements RunningProgram, RunningNode, ServerProcess {

    private static final int KILLED = 128 + 9;
    private static final int TERMINATED = 128 + 15;

    /**
     * How long to wait for a run to end. It is long, because a server can end only after it has
     * finished starting, and the first start in a JVM is slow.
     */
    private static final Duration END_TIMEOUT = Duration.ofMinutes(1);

    private record Ending(int status, boolean orderly) {}

    private final HostedNodeStarter nodes;
    private final List<Runnable> exitTasks = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Ending> ending = new CompletableFuture<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** The future for which a paused event loop waits. Completing it resumes the loop. */
    private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

    /** The Spring context of a server; null for a command, and after the server has ended. */
    private volatile ConfigurableApplicationContext context;

    /** Starts the run, which closes {@code output} at its end. */
    HostedRun(List<String> arguments, Map<String, String> variables, OutputStream output) {
        nodes = new HostedNodeStarter(variables);
        Thread thread =
                Thread.ofPlatform()
                        .name("hosted " + arguments.getFirst())
                        .daemon()
                        .unstarted(() -> run(arguments.toArray(String[]::new), variables, output));
        thread.setContextClassLoader(getClass().getClassLoader());
        thread.start();
    }

    /** Called by {@code HostedProgram} through reflection. */
    public static RunningProgram start(
            List<String> arguments, Map<String, String> variables, Path log) throws IOException {
        return new HostedRun(arguments, variables, new FileOutputStream(log.toFile(), true));
    }

    private void run(String[] words, Map<String, String> variables, OutputStream output) {
        ThreadOutput.redirect(output);
        try (output) {
            int result =
                    SpringApplication.withHook(
                            new HostedSpring(variables, this::prepare),
                            () ->
                                    MainCommand.commandLine(words)
                                            .execute(CommandLineFlags.normalise(words)));
            started.complete(null);
            if (result >= 0) { // it was a command, or the start was refused
                exit(result);
            }
            end(ending.join().orderly());
        } catch (Throwable failure) {
            status.completeExceptionally(failure);
            return;
        } finally {
            started.complete(null);
            context = null;
            exitTasks.clear();
        }
        status.complete(ending.join().status());
    }

    private void prepare(ConfigurableApplicationContext prepared) {
        context = prepared;
        prepared.getBeanFactory().registerSingleton("serverProcess", this);
        prepared.getBeanFactory().registerSingleton("nodeStarter", nodes);
        ((GenericApplicationContext) prepared).registerBean(RestartDelay.class);
    }

    private void end(boolean orderly) throws Exception {
        if (orderly) {
            resumed.complete(null);
            exitTasks.forEach(Runnable::run);
            if (context != null) {
                context.close();
            }
        } else if (context != null && context.isActive()) {
            crash();
        }
    }

    /**
     * Closes the sockets while the event loop is blocked, and then stops it. The lifecycle of the
     * beans is skipped, so a node neither drains nor closes its store.
     */
    private void crash() throws Exception {
        Optional<EventLoop> loop = eventLoop();
        // After a halt, the loop may have ended already.
        boolean blocked = loop.isPresent() && ending.join().status() == KILLED;
        if (blocked) {
            block(loop.get());
            context.getBean(HttpTransport.class).close();
        }
        JettyWebServer web =
                (JettyWebServer) ((WebServerApplicationContext) context).getWebServer();
        Server jetty = web.getServer();
        jetty.setStopTimeout(0);
        for (Connector connector : jetty.getConnectors()) {
            connector.stop();
        }
        if (blocked) {
            // The loop still has to close the connections that were accepted meanwhile.
            CompletableFuture<Void> stopped =
                    CompletableFuture.runAsync(loop.get()::close, loop.get()::execute);
            resumed.complete(null);
            stopped.join();
        }
        nodes.killAll();
        context.publishEvent(new ContextClosedEvent(context));
        web.destroy();
        context.getBeanFactory().destroySingletons();
    }

    private Optional<EventLoop> eventLoop() {
        return context.getBeanProvider(EventLoop.class).stream().findFirst();
    }

    @Override
    public void exit(int exitStatus) {
        ending.complete(new Ending(exitStatus, true));
    }

    @Override
    public void halt(int exitStatus) {
        ending.complete(new Ending(exitStatus, false));
    }

    @Override
    public void atExit(Runnable task) {
        exitTasks.add(task);
    }

    @Override
    public void terminate() {
        exit(TERMINATED);
        exitStatus();
    }

    @Override
    public void kill() {
        halt(KILLED);
        exitStatus();
    }

    @Override
    public void setPaused(boolean paused) {
        if (paused) {
            started.join();
            block(eventLoop().orElseThrow());
        } else {
            resumed.complete(null);
        }
    }

    /** Pauses the event loop, and returns once the loop is waiting for {@link #resumed}. */
    private synchronized void block(EventLoop loop) {
        if (resumed.isDone()) {
            CompletableFuture<Void> blocked = new CompletableFuture<>();
            CompletableFuture<Void> pause = new CompletableFuture<>();
            resumed = pause;
            loop.execute(() -> {
                blocked.complete(null);
                pause.join();
            });
            blocked.orTimeout(END_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        }
    }

    @Override
    public Optional<Boolean> isPaused() {
        return Optional.of(!resumed.isDone());
    }

    @Override
    public boolean isAlive() {
        return !status.isDone();
    }

    @Override
    public boolean awaitExit(Duration timeout) {
        try {
            status.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException("The hosted program has failed.", e.getCause());
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public int exitStatus() {
        if (!awaitExit(END_TIMEOUT)) {
            throw new AssertionError("The hosted program has not ended.");
        }
        return status.join();
    }

    @Override
    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public boolean hasNode(String id) {
        return nodes.hasNode(id);
    }
}
