package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestHandler;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.function.Consumer;

/**
 * Builds nodes in which some {@link OptionalStoreFeature}s are disabled, for example read repair. A
 * request to a disabled part gets a fake success or a refusal.
 *
 * @param usesHorizon false if the nodes believe that each peer has consented to every removal of
 *     tombstones, and knows of none
 */
public record FeatureDisablingNodeFactory(Set<OptionalStoreFeature> parts, boolean usesHorizon)
        implements SimNodeFactory {

    private static final long ANSWER_MILLIS = 200;
    private static final Reply OFF = new Reply.Refused(Reason.UNSUPPORTED, "this part is disabled");

    public FeatureDisablingNodeFactory(Set<OptionalStoreFeature> parts) {
        this(parts, true);
    }

    public FeatureDisablingNodeFactory withoutHorizon() {
        return new FeatureDisablingNodeFactory(parts, false);
    }

    @Override
    public NodeAssembly assembly(NodeOptions options, NodeEnvironment ports) {
        NodeEnvironment lacking = SimNodeFactory.withRemote(ports, sendingThrough(ports));
        if (!parts.contains(OptionalStoreFeature.SIBLINGS)) {
            return new PartialNode(options, lacking);
        }
        ClusterConfig c = options.cluster();
        ClusterConfig plain =
                new ClusterConfig(c.cluster(), c.nodes(), c.vnodes(), c.n(), c.r(), c.w());
        NodeOptions other =
                new NodeOptions(
                        options.self(),
                        plain,
                        options.store(),
                        options.hints(),
                        options.antiEntropy(),
                        options.coordinator());
        return new PartialNode(other, lacking);
    }

    /**
     * Returns a transport that does not send the requests of disabled parts. It sends a heartbeat
     * instead, so that dead nodes are still detected. If the node's own heartbeats are disabled,
     * they get a fake success. The replies are delayed, because some callers repeat a request as
     * soon as it has been answered.
     */
    private Transport sendingThrough(NodeEnvironment ports) {
        return (to, request, priority, timeout, onReply) -> {
            Reply instead = instead(request);
            if (request instanceof Request.Ping
                    && parts.contains(OptionalStoreFeature.HEARTBEATS)) {
                long now = ports.clock().wallMillis();
                Reply alive = new Reply.Pong(now, true, -1L, RecordCountWatermark.NONE);
                ports.scheduler().after(ANSWER_MILLIS, () -> onReply.accept(alive));
            } else if (instead == null) {
                ports.remote().send(to, request, priority, timeout, onReply);
            } else {
                Consumer<Reply> lie =
                        reply -> onReply.accept(reply instanceof Reply.Pong ? instead : reply);
                Consumer<Reply> later =
                        reply -> ports.scheduler().after(ANSWER_MILLIS, () -> lie.accept(reply));
                ports.remote().send(to, new Request.Ping(0), priority, timeout, later);
            }
        };
    }

    private @Nullable Reply instead(Request request) {
        return switch (request) {
            case Request.Write write -> instead(write);
            case Request.TreeHashes _, Request.LeafList _, Request.Fetch _ ->
                    parts.contains(OptionalStoreFeature.ANTI_ENTROPY) ? OFF : null;
            default -> null;
        };
    }

    private @Nullable Reply instead(Request.Write write) {
        if (write.hintFor() != null) {
            boolean forgotten =
                    write.cell() instanceof Cell.Tombstone
                            && parts.contains(OptionalStoreFeature.TOMBSTONES);
            return parts.contains(OptionalStoreFeature.HINTS)
                    ? OFF
                    : forgotten ? new Reply.Written() : null;
        }
        return switch (write.cause()) {
            case READ_REPAIR ->
                    parts.contains(OptionalStoreFeature.READ_REPAIR) ? new Reply.Written() : null;
            case ANTI_ENTROPY -> parts.contains(OptionalStoreFeature.ANTI_ENTROPY) ? OFF : null;
            default -> null;
        };
    }

    private final class PartialNode extends Production {

        PartialNode(NodeOptions options, NodeEnvironment ports) {
            super(options, ports);
        }

        @Override
        public AntiEntropyScheduler antiEntropyScheduler(
                Ring ring,
                WalStore store,
                HintManager hints,
                Transport transport,
                FailureDetector failureDetector) {
            if (usesHorizon) {
                return super.antiEntropyScheduler(ring, store, hints, transport, failureDetector);
            }
            return new AntiEntropyScheduler(
                    self,
                    ring,
                    store,
                    hints::all,
                    transport,
                    failureDetector,
                    environment,
                    options.antiEntropy()) {
                @Override
                public void observeHorizon(NodeId member, @Nullable Horizon theirs) {
                    long consented =
                            Math.max(
                                    store.horizon().own().consented(),
                                    theirs == null ? 0 : theirs.consented());
                    super.observeHorizon(member, new Horizon(consented, 0));
                }
            };
        }

        @Override
        protected RequestHandler handler(
                RequestHandler real, Ring ring, WalStore store, HintManager hints) {
            return (from, request, onReply) -> {
                Reply instead = instead(request);
                if (instead == null) {
                    real.handle(from, request, forgetting(store, request, onReply));
                } else {
                    onReply.accept(instead);
                }
            };
        }

        /**
         * If tombstones are disabled, removes each tombstone as soon as it has replaced the older
         * value.
         */
        private Consumer<Reply> forgetting(
                WalStore held, Request request, Consumer<Reply> onReply) {
            if (!parts.contains(OptionalStoreFeature.TOMBSTONES)
                    || !(request instanceof Request.Write write)
                    || !(write.cell() instanceof Cell.Tombstone delete)) {
                return onReply;
            }
            return reply -> held.giveUp(write.key(), delete.version(), _ -> onReply.accept(reply));
        }
    }
}
