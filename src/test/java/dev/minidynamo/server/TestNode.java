package dev.minidynamo.server;

import dev.minidynamo.app.environment.ApiProperties;
import dev.minidynamo.server.admin.HealthController;
import dev.minidynamo.server.admin.LinkFaultController;
import dev.minidynamo.server.admin.OpenApiController;
import dev.minidynamo.server.admin.OwnCopyController;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.http.ShutdownDrain;
import dev.minidynamo.server.kv.KeyController;
import dev.minidynamo.server.kv.KeyRequestShutdown;
import dev.minidynamo.server.kv.KeyService;
import dev.minidynamo.server.kv.Rejections;
import dev.minidynamo.server.replication.HttpTransport;
import dev.minidynamo.server.replication.ReplicationController;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.SystemClock;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.extensions.Extensions;
import dev.minidynamo.store.extensions.batches.BatchCoordinator;
import dev.minidynamo.store.extensions.conditions.ConditionalWriteCoordinator;
import dev.minidynamo.store.extensions.lists.ListCoordinator;
import dev.minidynamo.store.extensions.waiting.WaitingReads;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.BatchHeaderExchange;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.IncarnationReport;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.version.ExactVersionSource;
import dev.minidynamo.store.version.HybridLogicalClock;
import dev.minidynamo.store.version.VersionSource;
import dev.minidynamo.web.ApiOptions;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jetty.autoconfigure.servlet.JettyServletWebServerAutoConfiguration;
import org.springframework.boot.servlet.autoconfigure.MultipartAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A node with a real web server, loop, transport and coordinator, and a replica in memory. */
public final class TestNode implements AutoCloseable {

    public static final ApiOptions.Access OPEN =
            new ApiOptions.Access(List.of(), List.of(), Set.of(), List.of());
    public static final ApiOptions OPTIONS =
            new ApiOptions(
                    ApiOptions.Limits.forValueSize(1 << 20),
                    ApiOptions.Timeouts.DEFAULT,
                    QuorumMode.SLOPPY,
                    OPEN);

    private final AtomicLong wallAheadMillis = new AtomicLong();

    /**
     * If set, handles the requests of every batch that names its sending process. This imitates how
     * a node answers a process that has been replaced.
     */
    public volatile RequestHandler restrictedHandler;

    public final MemoryReplica replica = new MemoryReplica();
    public final LinkFaults faults = new LinkFaults(true, System::nanoTime);
    public final EventLoop loop;
    public final HttpTransport transport;
    final QuorumCoordinator coordinator;
    private final WaitingReads waiting;
    public final Ring ring;
    public final ClusterConfig config;
    public final NodeId self;
    public final Set<NodeId> down = ConcurrentHashMap.newKeySet();
    public final List<Throwable> bugs = new CopyOnWriteArrayList<>();
    private final AtomicLong ahead = new AtomicLong();
    private final ConfigurableApplicationContext context;

    /** Has no {@code @Configuration}, so that the scan of a real node does not find it. */
    @Import({
        ApiConfiguration.class,
        WebServerConfiguration.class,
        ShutdownDrain.class,
        KeyController.class,
        KeyService.class,
        Rejections.class,
        KeyRequestShutdown.class,
        ReplicationController.class,
        HealthController.class,
        LinkFaultController.class,
        OpenApiController.class,
        OwnCopyController.class
    })
    @ImportAutoConfiguration({
        ApplicationAvailabilityAutoConfiguration.class,
        DispatcherServletAutoConfiguration.class,
        JettyServletWebServerAutoConfiguration.class,
        LifecycleAutoConfiguration.class,
        MultipartAutoConfiguration.class,
        WebMvcAutoConfiguration.class
    })
    static class Application {}

    /** A cluster of one node. */
    public static TestNode alone(ApiOptions options) {
        ClusterConfig config = cluster(1);
        return new TestNode(config, config.ids().getFirst(), options);
    }

    /** Starts a cluster of one node, whose keys with the prefix {@code cart/} keep siblings. */
    public static TestNode withCarts() {
        return withCarts(OPTIONS);
    }

    public static TestNode withCarts(ApiOptions options) {
        ClusterConfig config =
                new ClusterConfig("test", cluster(1).nodes(), 16, 1, 1, 1, List.of("cart/"));
        return new TestNode(config, config.ids().getFirst(), options);
    }

    /** A cluster on free ports of this machine. */
    public static ClusterConfig cluster(int nodes) {
        List<ClusterConfig.Member> members = new ArrayList<>();
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 1; i <= nodes; i++) {
                ServerSocket socket = new ServerSocket(0);
                held.add(socket);
                String address = "127.0.0.1:" + socket.getLocalPort();
                members.add(new ClusterConfig.Member(new NodeId("n" + i), address, "", null));
            }
            for (ServerSocket socket : held) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int quorum = nodes / 2 + 1;
        return new ClusterConfig("test", members, 16, nodes, quorum, quorum);
    }

    public volatile DeadEntryCost deadEntryCost = DeadEntryCost.LOW;

    public volatile boolean full;
    public volatile boolean peerFull;

    /** How far the time of the majority is ahead of this machine's. */
    public volatile long clusterAheadMillis;

    /** The cost of dead entries that a peer has reported in its last message. */
    public volatile DeadEntryCost peerDeadEntryCost;

    public TestNode(ClusterConfig config, NodeId self, ApiOptions options) {
        this.config = config;
        this.self = self;
        this.ring = new Ring(config);
        loop = new EventLoop("loop-" + self, bugs::add).start();
        String secret = options.access().secrets().stream().findFirst().orElse(null);
        transport = new HttpTransport(self, loop, secret, null);
        Clock clock = new AdvancedClock();
        HybridLogicalClock hlc = new HybridLogicalClock(clock, 0);
        BatchHeaderExchange identity = identity(clock, hlc);
        transport.connect(config, identity, faults);
        NodeContext node =
                new NodeContext(self, ring, clock, loop, this::send, failureDetector(clock));
        VersionSource versions = new ExactVersionSource(self, clock, hlc);
        CoordinatorOptions limits = CoordinatorOptions.of(64 << 20);
        coordinator = new QuorumCoordinator(node, versions, new SplittableRandom(), limits);
        ConditionalWriteCoordinator conditions =
                new ConditionalWriteCoordinator(
                        node, coordinator, versions, new SplittableRandom());
        BatchCoordinator batches = new BatchCoordinator(node, coordinator, limits);
        ListCoordinator lists =
                new ListCoordinator(node, coordinator, _ -> null, versions, batches.window());
        waiting =
                new WaitingReads(
                        node, coordinator, lists, versions::nowMillis, limits.maxLargeReadBytes());
        Extensions extensions = new Extensions(conditions, lists, batches, waiting);
        String address = config.member(self).address();
        context =
                new SpringApplicationBuilder(Application.class)
                        .properties(
                                "server.port=" + address.substring(address.indexOf(':') + 1),
                                "server.address=127.0.0.1",
                                "spring.main.register-shutdown-hook=false")
                        .initializers((GenericApplicationContext c) -> {
                            ApiProperties.applyTo(c.getEnvironment());
                            c.registerBean("loop", EventLoop.class, () -> loop);
                            c.registerBean(Clock.class, () -> clock);
                            c.registerBean(QuorumCoordinator.class, () -> coordinator);
                            c.registerBean(Extensions.class, () -> extensions);
                            c.registerBean(
                                    LocalNodeRingView.class,
                                    () ->
                                            new LocalNodeRingView(
                                                    self,
                                                    ring,
                                                    transport::mismatchedPeers,
                                                    () -> ring.members().config(),
                                                    () ->
                                                            System.currentTimeMillis()
                                                                    + clusterAheadMillis,
                                                    () -> ""));
                            c.registerBean(Ring.class, () -> ring);
                            c.registerBean(ApiOptions.class, () -> options);
                            c.registerBean(BatchHeaderExchange.class, () -> identity);
                            c.registerBean(
                                    BatchAdmissionCheck.class,
                                    () ->
                                            new BatchAdmissionCheck(
                                                    identity,
                                                    config.ids()::contains,
                                                    BatchAdmissionCheck.MAX_AGE_MILLIS));
                            c.registerBean(RequestHandler.class, () -> replica);
                            c.registerBean(LinkFaults.class, () -> faults);
                        })
                        .run();
    }

    /** Returns the number of clients that wait for a change. */
    public int waitingClients() {
        return CompletableFuture.supplyAsync(waiting::clients, loop::execute).join();
    }

    /** Tells the coordinator of a write, as a real store does. */
    public void signal(String key) {
        loop.execute(() -> waiting.onChange(Key.utf8(key)));
    }

    /** Moves the node's monotonic clock forward by this time. */
    public void advance(Duration time) {
        ahead.addAndGet(time.toNanos());
    }

    public void setClockForward(Duration time) {
        wallAheadMillis.addAndGet(time.toMillis());
    }

    /** The system's clock, moved forward by the times that the test has chosen. */
    private final class AdvancedClock implements Clock {

        private final Clock system = new SystemClock();

        @Override
        public long wallMillis() {
            return system.wallMillis() + wallAheadMillis.get();
        }

        @Override
        public long monotonicNanos() {
            return system.monotonicNanos() + ahead.get();
        }
    }

    public WebServerApplicationContext application() {
        return (WebServerApplicationContext) context;
    }

    public int port() {
        String address = config.member(self).address();
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    private BatchHeaderExchange identity(Clock clock, HybridLogicalClock hlc) {
        return new BatchHeaderExchange() {
            @Override
            public BatchHeader header() {
                return new BatchHeader(
                        self,
                        ring.fingerprint(),
                        hlc.last(),
                        clock.wallMillis(),
                        RecordCountWatermark.NONE,
                        Horizon.NEW,
                        null,
                        IncarnationReport.NONE,
                        deadEntryCost,
                        full);
            }

            @Override
            public void observe(BatchHeader peer, String process) {
                hlc.observe(peer.timestamp());
                peerDeadEntryCost = peer.deadEntryCost();
                peerFull = peer.full();
            }

            @Override
            public RequestHandler admit(
                    RequestBatch batch, String process, RequestHandler handler) {
                observe(batch.header(), process);
                RequestHandler restricted = restrictedHandler;
                return restricted == null || process.isEmpty() ? handler : restricted;
            }

            @Override
            public String ringDescription() {
                return ring.describe();
            }
        };
    }

    private void send(
            NodeId to,
            Request request,
            Transport.Priority priority,
            long timeoutMillis,
            Consumer<Reply> onReply) {
        if (to.equals(self)) {
            Consumer<Reply> once = once(onReply);
            loop.execute(() -> replica.handle(self, request, once));
            loop.after(
                    timeoutMillis,
                    () ->
                            once.accept(
                                    new Reply.Failed(
                                            Reply.Failure.TIMEOUT, "the replica is silent")));
        } else {
            transport.send(to, request, priority, timeoutMillis, onReply);
        }
    }

    private static Consumer<Reply> once(Consumer<Reply> onReply) {
        boolean[] answered = {false};
        return reply -> {
            if (!answered[0]) {
                answered[0] = true;
                onReply.accept(reply);
            }
        };
    }

    /** Returns a failure detector that considers exactly the nodes in {@code down} to be down. */
    private FailureDetector failureDetector(Clock clock) {
        return new FailureDetector(self, ring.nodes(), clock, loop, this::send) {
            @Override
            public Liveness liveness(NodeId node) {
                return down.contains(node) ? Liveness.DOWN : Liveness.UP;
            }
        };
    }

    /**
     * Runs the action during the shutdown, after the node has ceased to be ready and before any of
     * its beans has stopped.
     */
    public void whenNotReady(Runnable action) {
        ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
        context.addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent
                    && availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC) {
                action.run();
            }
        });
    }

    /** Shuts down only the web server, in an orderly way. */
    public void endServing() {
        context.close();
    }

    @Override
    public void close() {
        endServing();
        transport.close();
        loop.close();
    }
}
