package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

/**
 * Builds nodes that keep hints and tombstones three times as long as other simulated nodes do. This
 * keeps a hint from expiring in the seconds that pass after each action of a visitor.
 */
final class LongRetentionNodeFactory implements SimNodeFactory {

    private static final int FACTOR = 3;

    private final SimNodeFactory delegate;

    LongRetentionNodeFactory(SimNodeFactory delegate) {
        this.delegate = delegate;
    }

    @Override
    public NodeAssembly assembly(NodeOptions options, NodeEnvironment environment) {
        HintOptions hints = options.hints();
        AntiEntropyOptions repair = options.antiEntropy();
        NodeOptions longer =
                new NodeOptions(
                        options.self(),
                        options.cluster(),
                        options.store(),
                        new HintOptions(
                                hints.maxBytesPerTarget(),
                                hints.maxHintsPerTarget(),
                                hints.maxAgeMillis() * FACTOR,
                                hints.sync(),
                                hints.segmentBytes()),
                        repair.withTombstoneAges(
                                repair.minTombstoneAgeMillis() * FACTOR,
                                repair.graceMillis() * FACTOR),
                        options.coordinator(),
                        options.membership());
        return delegate.assembly(longer, environment);
    }
}
