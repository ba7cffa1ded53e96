package dev.minidynamo.server;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.replication.HttpTransport;
import dev.minidynamo.server.runtime.DiskWorkerThread;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.server.runtime.ReadOnlyFileDisk;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.server.runtime.SystemClock;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.membership.MembershipOptions;
import dev.minidynamo.store.membership.NodesFileDifference;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.state.RingFile;
import dev.minidynamo.store.storage.wal.LogOptions;
import dev.minidynamo.web.ApiOptions;

import org.eclipse.jetty.ee11.webapp.WebAppContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates what a node runs on: its options, threads, clock and network. {@link StoreConfiguration}
 * builds the node on top of these.
 */
@Configuration(proxyBeanMethods = false)
public class NodeConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(NodeConfiguration.class);

    /** The exit status after a fatal error; EX_SOFTWARE in sysexits.h. */
    private static final int EXIT_FATAL = 70;

    /**
     * The maximum total size of the values that wait to be written to the disk. The same limit
     * applies to the values in unfinished requests.
     */
    private static final long MAX_QUEUED_BYTES = 64 << 20;

    /**
     * The heap that a node needs without any data. The index of the keys can use half of the rest.
     */
    private static final long BASE_HEAP_BYTES = 32 << 20;

    /**
     * The disk space that a node keeps free. It is enough for some minutes of writes, during which
     * tombstones and expired values are removed.
     */
    private static final long MIN_FREE_DISK_BYTES = 256 << 20;

    private final Settings settings;
    private final ClusterConfig cluster;
    private final NodesFileDifference.Source fileSource;
    private final NodeId self;
    private final ServerProcess process;

    NodeConfiguration(
            Settings settings,
            ClusterConfig cluster,
            ObjectProvider<NodesFileDifference.Source> fileSource,
            ServerProcess process) {
        this.fileSource = fileSource.getIfAvailable(() -> NodesFileDifference.Source.DEFAULT);
        this.process = process;
        this.settings = settings;
        this.cluster = cluster;
        this.self = new NodeId(settings.id());
    }

    /** Ends the process at once, because its memory may be corrupt. The log on disk is correct. */
    private void halt(String reason) {
        try {
            LOG.error("{} The process ends.", reason);
        } finally { // logging can fail if a class cannot be loaded
            process.halt(EXIT_FATAL);
        }
    }

    private void halt(Throwable bug) {
        if (ThreadLimit.noticeIn(bug)) {
            process.halt(EXIT_FATAL);
        } else {
            halt("A bug: " + bug + ".");
        }
    }

    @Bean
    EventLoop eventLoop() {
        return new EventLoop("node-" + self, this::halt).start();
    }

    @Bean
    Clock clock() {
        return new SystemClock();
    }

    @Bean
    DiskWorkerThread logWorker(EventLoop loop) {
        return new DiskWorkerThread("log-" + self, loop, this::halt);
    }

    @Bean
    DiskWorkerThread hintWorker(EventLoop loop) {
        return new DiskWorkerThread("hints-" + self, loop, this::halt);
    }

    @Bean
    DiskWorkerThread backgroundWorker(EventLoop loop) {
        return new DiskWorkerThread("background-" + self, loop, this::halt);
    }

    @Bean
    DiskWorkerThread readWorker(EventLoop loop) {
        return new DiskWorkerThread("reads-" + self, loop, this::halt);
    }

    @Bean
    ApplicationListener<WebServerInitializedEvent> noWaitsWhileServing(
            FileDisk disk, EventLoop loop) {
        return _ -> disk.neverWaitOn(loop);
    }

    @Bean
    LinkFaults linkFaults(Clock clock) {
        return new LinkFaults(
                Boolean.TRUE.equals(settings.faultInjection()), clock::monotonicNanos);
    }

    @Bean
    HttpTransport transport(EventLoop loop, TlsSettings tls) {
        return new HttpTransport(self, loop, settings.secret(), tls.context());
    }

    /**
     * Creates the {@link NodeAssembly}, which builds the parts of the store, with this node's
     * options and the real disk, network and threads.
     */
    @Bean
    NodeAssembly nodeAssembly(
            Clock clock,
            FileDisk disk,
            DiskWorkerThread logWorker,
            DiskWorkerThread hintWorker,
            DiskWorkerThread backgroundWorker,
            DiskWorkerThread readWorker,
            HttpTransport transport,
            SpringTaskTimers timers,
            ObjectProvider<NodeAssemblyCustomizer> assemblies) {
        NodeEnvironment environment =
                new NodeEnvironment(
                        clock,
                        timers.scheduler(),
                        disk,
                        logWorker,
                        hintWorker,
                        backgroundWorker,
                        readWorker,
                        new SecureRandom(),
                        transport,
                        this::halt,
                        LOG::info);
        return assemblies.getIfAvailable(() -> NodeAssembly::new).create(options(), environment);
    }

    @Bean
    @Primary
    RequestHandler requestHandler(Node node) {
        return node.handler();
    }

    @Bean
    BatchAdmissionCheck batchAdmission(Node node) {
        return new BatchAdmissionCheck(
                node,
                peer -> node.ring().members().contains(peer),
                BatchAdmissionCheck.MAX_AGE_MILLIS);
    }

    private NodeOptions options() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        // The writes that wait for the disk may use an eighth of the heap. The unfinished requests
        // may use another eighth.
        long queuedBytes = Math.min(MAX_QUEUED_BYTES, heapBytes / 8);
        // The index gets at least a sixteenth of the heap, so that a node whose heap is hardly
        // larger than BASE_HEAP_BYTES can still store some keys.
        long indexBytes = Math.max(heapBytes / 16, (heapBytes - BASE_HEAP_BYTES) / 2);
        // Large reads get only a small share of the heap, because a large value is copied several
        // times on its way to a peer.
        long largeReadBytes = heapBytes / 32;

        StoreOptions defaults = StoreOptions.defaults(cluster.cluster(), self);
        LogOptions log = defaults.log().withSync(settings.sync()).withMaxQueueBytes(queuedBytes);
        StoreOptions store =
                defaults.withLog(log)
                        .withIndexBytes(indexBytes)
                        .withMinFreeDiskBytes(MIN_FREE_DISK_BYTES);
        Duration snapshotInterval = settings.snapInterval();
        return new NodeOptions(
                self,
                cluster,
                snapshotInterval == null
                        ? store
                        : store.withSnapshotEvery(snapshotInterval.toMillis()),
                HintOptions.of(settings.hints(), settings.sync()),
                AntiEntropyOptions.of(
                        settings.ae(), settings.aeInterval().toMillis(), settings.aeMax()),
                CoordinatorOptions.of(queuedBytes).withMaxLargeReadBytes(largeReadBytes),
                new MembershipOptions(fileSource, settings.drain().toMillis(), namedMembers()));
    }

    /**
     * Returns the members whose cluster id the operator vouches for. Only the saved ring has those
     * that have joined the running cluster.
     */
    List<NodeId> namedMembers() {
        Membership saved = new RingFile(new ReadOnlyFileDisk(settings.dataOf(self))).read();
        ClusterConfig known = saved == null ? cluster : saved.config();
        return Stream.concat(cluster.nodes().stream(), known.nodes().stream())
                .filter(member ->
                        settings.localNodes().contains(member.id().value())
                                || settings.seeds().stream()
                                        .anyMatch(HostPort.parse(member.address())::isSameAs))
                .map(ClusterConfig.Member::id)
                .distinct()
                .toList();
    }

    /**
     * Puts Jetty's temporary folder, which holds only uploads in progress, into the node's data
     * folder. In the system's temporary folder, each killed node would leave an empty folder
     * behind. The folder is never deleted, because a full disk may have no space to create it
     * again.
     */
    @Bean
    WebServerFactoryCustomizer<JettyServletWebServerFactory> folderOfJetty() throws IOException {
        File inDataFolder = settings.dataOf(self).resolve("jetty").toFile();
        boolean exists = inDataFolder.mkdir() || inDataFolder.isDirectory();
        File folder =
                exists ? inDataFolder : Files.createTempDirectory("mini-dynamo-jetty-").toFile();
        return factory -> {
            factory.setDocumentRoot(folder);
            factory.addServerCustomizers(server -> {
                WebAppContext context = server.getDescendant(WebAppContext.class);
                server.setTempDirectory(folder);
                context.setTempDirectory(folder);
                context.setTempDirectoryPersistent(true);
            });
        };
    }

    @Bean
    LocalNodeRingView nodeView(Node node, HttpTransport transport) {
        return new LocalNodeRingView(
                self,
                node.ring(),
                transport::mismatchedPeers,
                node.gossip()::sloppyConfig,
                node.failureDetector()::recentClusterMillis,
                node.gossip().addresses()::bypassProblem);
    }

    @Bean
    ApiOptions apiOptions() {
        return new ApiOptions(
                ApiOptions.Limits.forValueSize(settings.maxValueBytes()),
                ApiOptions.Timeouts.DEFAULT.withDrain(settings.drain()),
                settings.mode(),
                new ApiOptions.Access(
                        settings.secrets(),
                        settings.keyTokens(),
                        settings.hostNames(),
                        settings.origins()));
    }
}
