package dev.minidynamo.simulation.story;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.membership.MembershipOptions;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The cluster of a {@link Story}. By default, N is 3, R and W are 2, and the nodes have the short
 * times and small limits of {@link SimNodeOptions}.
 *
 * <p>The functions that change options are applied in their order, at each start of a node.
 */
public final class StorySetup {

    /**
     * The time that {@link #start} waits. It is long enough for new nodes to meet, and to agree on
     * their ring.
     */
    static final long START_MILLIS = 6_000;

    private static final SimNetwork.Rates RELIABLE_NETWORK =
            new SimNetwork.Rates(0, 0, 0, 100, 300);

    private final int members;
    private int spares;
    private int n = 3;
    private int r = 2;
    private int w = 2;
    private long seed = 1;
    private long drainMillis;
    private boolean joinsAll;
    private SimClusterSpec.Comparison comparison = SimClusterSpec.Comparison.ALWAYS;
    private SyncMode sync = SyncMode.ALWAYS;
    private BiFunction<Integer, StoreOptions, StoreOptions> store = (_, options) -> options;
    private Function<HintOptions, HintOptions> hints = Function.identity();
    private Function<AntiEntropyOptions, AntiEntropyOptions> antiEntropy = Function.identity();
    private Function<CoordinatorOptions, CoordinatorOptions> coordinator = Function.identity();
    private SimNodeFactory factory = SimNodeFactory.PRODUCTION;

    StorySetup(int members) {
        this.members = members;
    }

    /** Adds nodes that are not started, and can join later. */
    public StorySetup spares(int count) {
        spares = count;
        return this;
    }

    public StorySetup n(int copies) {
        n = copies;
        return this;
    }

    public StorySetup r(int answers) {
        r = answers;
        return this;
    }

    public StorySetup w(int acknowledgements) {
        w = acknowledgements;
        return this;
    }

    public StorySetup sync(SyncMode mode) {
        sync = mode;
        return this;
    }

    /** Sets the minimum time for which a leaving node stays a member. */
    public StorySetup drain(long millis) {
        drainMillis = millis;
        return this;
    }

    /**
     * Starts each node with a {@code --join} that names all nodes, as Compose does. An empty or
     * restored node then takes the id of a single peer.
     */
    public StorySetup withJoin() {
        joinsAll = true;
        return this;
    }

    boolean joinsAll() {
        return joinsAll;
    }

    /** Chooses other latencies of messages and disks. */
    public StorySetup seed(long number) {
        seed = number;
        return this;
    }

    /** Leaves repairs to hints and reads. Hints and tombstones then live five times as long. */
    public StorySetup withoutAntiEntropy() {
        comparison = SimClusterSpec.Comparison.NEVER;
        return this;
    }

    /** Lets replicas compare their copies every three seconds, instead of twice a second. */
    public StorySetup rareAntiEntropy() {
        comparison = SimClusterSpec.Comparison.SELDOM;
        return this;
    }

    /** Gives hints, tombstones, anti-entropy and requests the times of a real node. */
    public StorySetup productionTimes() {
        return hints(_ -> HintOptions.of(true, sync))
                .antiEntropy(given -> AntiEntropyOptions.of(given.enabled(), 1_000, 2_048))
                .coordinator(_ -> CoordinatorOptions.of(1 << 20));
    }

    /** Like {@link #productionTimes}, with stores that take many thousands of keys at once. */
    public StorySetup asInProduction() {
        return productionTimes()
                .stores((node, _) -> {
                    StoreOptions real = StoreOptions.defaults("sim", SimClusterSpec.id(node));
                    return real.withLog(
                            real.log()
                                    .withSync(sync)
                                    .withSegments(1 << 20, 1 << 16)
                                    .withReserve(1 << 16));
                });
    }

    public StorySetup stores(UnaryOperator<StoreOptions> change) {
        return stores((_, options) -> change.apply(options));
    }

    /** Changes the options of each node's store separately, so that nodes can be unequal. */
    public StorySetup stores(BiFunction<Integer, StoreOptions, StoreOptions> change) {
        BiFunction<Integer, StoreOptions, StoreOptions> earlier = store;
        store = (node, options) -> change.apply(node, earlier.apply(node, options));
        return this;
    }

    public StorySetup hints(UnaryOperator<HintOptions> change) {
        hints = hints.andThen(change);
        return this;
    }

    public StorySetup antiEntropy(UnaryOperator<AntiEntropyOptions> change) {
        antiEntropy = antiEntropy.andThen(change);
        return this;
    }

    public StorySetup coordinator(UnaryOperator<CoordinatorOptions> change) {
        coordinator = coordinator.andThen(change);
        return this;
    }

    /** Replaces the assembly of the nodes, for example to wrap their ports. */
    public StorySetup builtBy(SimNodeFactory nodes) {
        factory = nodes;
        return this;
    }

    /** Starts the members, and waits until they know each other. */
    public Story start() {
        Story story = notStarted();
        story.startAll();
        story.waitFor(START_MILLIS);
        return story;
    }

    /** Like {@link #start}, and gives the owners values that are a minute old. */
    public Story startWithKeys(int count) {
        Story story = start();
        StoryCopies copies = story.copies();
        StoryTerms.keys(0, count)
                .forEach(key -> copies.plantOnOwners(key, copies.value(60_000, 20)));
        story.waitFor(100);
        return story;
    }

    public Story notStarted() {
        return new Story(this);
    }

    SimulationPlan plan() {
        SimClusterSpec spec =
                new SimClusterSpec(
                        members + spares,
                        spares,
                        n,
                        r,
                        w,
                        SimClusterSpec.Traffic.MIXED,
                        /* keys= */ 0,
                        /* activeMillis= */ 0,
                        RELIABLE_NETWORK,
                        comparison,
                        sync,
                        SimClusterSpec.DEFAULT_VNODES,
                        /* patient= */ false);
        return new SimulationPlan(seed, spec, List.of());
    }

    NodeAssembly assembly(NodeOptions given, ClusterConfig nodesFile, NodeEnvironment environment) {
        return factory.assembly(
                new NodeOptions(
                        given.self(),
                        nodesFile,
                        store.apply(SimClusterSpec.index(given.self()), given.store()),
                        hints.apply(given.hints()),
                        antiEntropy.apply(given.antiEntropy()),
                        coordinator.apply(given.coordinator()),
                        new MembershipOptions(
                                given.membership().fileSource(),
                                drainMillis,
                                given.membership().named())),
                environment);
    }
}
