package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimWaitingClient;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * P17: checks the answers to long polling, and the number of reads that it causes. The numbers are
 * those of the manual and of the Javadoc of {@code ReadBudget}.
 *
 * <ul>
 *   <li>A client's answer is <i>outdated</i> if one of its values has expired, or if all owners of
 *       one of its keys hold something newer. The client is not held for longer with such an answer
 *       than P17 allows, and not beyond the end of its wait.
 *   <li>A client is not sent the answer that it has before its time is over.
 *   <li>A node sends no more requests for reads and lists than its budget allows, apart from the
 *       first and the last read of each wait.
 * </ul>
 *
 * <p>The lists must go forwards, and have no other bounds than a prefix.
 */
public final class WaitingChecker {

    private static final long CHECK_MILLIS = 100;
    private static final long AT_AN_OWNER_MILLIS = 5_100;
    private static final long ELSEWHERE_MILLIS = 300;

    private static final int READS_PER_SECOND = 400;

    /** A watched key or list counts as large if reading it costs more than this many reads. */
    private static final int MAX_SMALL_COST = 10;

    /** The minimum budget for the periodic reads of small, and of large, watched keys and lists. */
    private static final int SMALL_READS_PER_SECOND = 200;

    private static final int LARGE_READS_PER_SECOND = 100;

    /** The cost of a list of a hundred keys, without the reads of its keys. */
    private static final int LIST_COST = 5;

    private static final int RUNNING_LISTS = 8;
    private static final long HEALTHY_READ_MILLIS = 50;

    /** After a fault, nodes take this long to find each other, and to repair their copies. */
    private static final long RECOVERY_MILLIS = 5_000;

    private static final long BUDGET_WINDOW_MILLIS = 2_000;

    /**
     * The reads by which a node may exceed its rate: the budget that it may have saved up, and four
     * expensive reads that it may have begun before paying for them.
     */
    private static final int BURST_READS = 160 + 4 * 120;

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final List<Client> clients = new ArrayList<>();

    /** For each node, the requests that it has sent in the current window. */
    private final int[] sent;

    /** For each node, the cost of the first and last reads of the waits of the current window. */
    private final int[] unbudgeted;

    /** For each ring, the oldest version of each key among its owners, at the current check. */
    private final Map<Integer, Map<Key, Version>> floors = new HashMap<>();

    WaitingChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.sent = new int[cluster.nodes.size()];
        this.unbudgeted = new int[cluster.nodes.size()];
    }

    /** Starts a waiting client. The first call also starts the periodic checks. */
    public void follow(ClientSteps.Waiting step) {
        if (clients.isEmpty()) {
            checkClients();
            beginWindow();
        }
        Client client = new Client(step.read());
        clients.add(client);
        new SimWaitingClient(cluster, step, client).start();
    }

    void asked(SimNode from, Request request) {
        if (request instanceof Request.Read || request instanceof Request.ListKeys) {
            sent[from.index]++;
        }
    }

    private void beginWindow() {
        Arrays.fill(sent, 0);
        Arrays.fill(unbudgeted, 0);
        if (now() < cluster.plan.activeMillis()) {
            cluster.after(BUDGET_WINDOW_MILLIS, this::checkBudget);
        }
    }

    /**
     * Checks that no node has sent more requests than its budget of reads allows. One read may ask
     * three owners, or all nodes if there was a fault.
     */
    private void checkBudget() {
        int perRead = isDisturbedSince(now() - BUDGET_WINDOW_MILLIS) ? cluster.nodes.size() : 3;
        for (SimNode node : cluster.nodes) {
            long reads =
                    READS_PER_SECOND * BUDGET_WINDOW_MILLIS / 1_000
                            + BURST_READS
                            + unbudgeted[node.index];
            InvariantViolation.check(
                    sent[node.index] <= reads * perRead,
                    "P17",
                    () ->
                            "%s exceeds its budget of %d reads with %d requests"
                                    .formatted(node.id, reads, sent[node.index]));
        }
        beginWindow();
    }

    private void checkClients() {
        floors.clear();
        clients.stream().filter(Client::isHeld).forEach(Client::check);
        if (now() < cluster.plan.activeMillis()) {
            cluster.after(CHECK_MILLIS, this::checkClients);
        }
    }

    private Map<Key, Version> floorsOn(int ring) {
        Map<Key, Version> oldest = new HashMap<>();
        for (Key key : cluster.keys) {
            oldest.put(
                    key,
                    cluster.owners(ring, key).stream()
                            .map(owner -> monitor.heldBy(owner, key))
                            .sorted(Comparator.nullsFirst(Comparator.<Version>naturalOrder()))
                            .toList()
                            .getFirst());
        }
        return oldest;
    }

    private boolean isDisturbedSince(long millis) {
        return cluster.plan.steps().stream()
                .filter(step -> step.atMillis() <= now())
                .anyMatch(step ->
                        step instanceof PlanStep.Members
                                || (step instanceof PlanStep.Fault fault
                                        && fault.atMillis() + fault.millis() + RECOVERY_MILLIS
                                                >= millis));
    }

    private long now() {
        return cluster.loop.nowMillis();
    }

    private final class Client implements SimWaitingClient.Observer {

        private final PlanStep.OfClient read;
        private final SimNode node;

        /** The keys that the last answer covers, and the versions of those that had a value. */
        private List<Key> covered = List.of();

        private Map<Key, Version> shown;
        private Key next;

        private final Map<Key, Long> outdatedSince = new HashMap<>();
        private boolean waiting;
        private long askedNanos;
        private long endMillis;

        Client(PlanStep.OfClient read) {
            this.read = read;
            this.node = cluster.nodes.get(read.node());
        }

        @Override
        public void asked(long waitMillis) {
            waiting = true;
            askedNanos = cluster.loop.nowNanos();
            endMillis = now() + waitMillis;
            outdatedSince.clear();
            unbudgeted[node.index] += cost(true);
        }

        @Override
        public void answered(ReadOutcome outcome) {
            end();
            if (!(outcome instanceof ReadOutcome.Unavailable)) {
                Key key = cluster.keys.get(((PlanStep.Request) read).key());
                Map<Key, Version> versions = new TreeMap<>();
                outcome.values()
                        .forEach(value -> {
                            monitor.history().wasWritten(key, value);
                            versions.put(key, value.version());
                        });
                show(List.of(key), versions, null);
            }
        }

        @Override
        public void answered(ListOutcome outcome) {
            end();
            if (outcome instanceof ListOutcome.Page page) {
                String prefix = ((ClientSteps.Listing) read).prefix();
                Map<Key, Version> versions = new TreeMap<>();
                page.entries().forEach(entry -> versions.put(entry.key(), entry.version()));
                show(
                        cluster.keys.stream()
                                .filter(key -> key.toString().startsWith(prefix))
                                .filter(key ->
                                        page.next() == null || key.compareTo(page.next()) <= 0)
                                .toList(),
                        versions,
                        page.next());
            }
        }

        private void end() {
            InvariantViolation.check(waiting, "I11", () -> "answered twice: " + read);
            waiting = false;
            unbudgeted[node.index] += cost(true);
        }

        private void show(List<Key> keys, Map<Key, Version> versions, Key nextKey) {
            cluster.trace.add(24, versions.size(), () -> "client: " + read + " has " + versions);
            InvariantViolation.check(
                    !versions.equals(shown) || !Objects.equals(nextKey, next) || now() >= endMillis,
                    "P17",
                    () -> "is sent what it has before its time is over: " + read);
            covered = keys;
            shown = versions;
            next = nextKey;
        }

        /**
         * Whether the client is waiting at a node that has not been stopped or paused since the
         * request. Otherwise, P17 promises nothing for this wait.
         */
        boolean isHeld() {
            return waiting && node.interruptedNanos() < askedNanos;
        }

        void check() {
            InvariantViolation.check(
                    now() <= endMillis
                            || now()
                                    <= endMillis
                                            + CHECK_MILLIS
                                            + readMillis(isDisturbedSince(endMillis)),
                    "P17",
                    () -> "is held beyond the end of its wait: " + read);
            Map<Key, Version> floor = floors.computeIfAbsent(node.ring(), ring -> floorsOn(ring));
            for (Key key : covered) {
                if (isOutdated(key, floor.get(key))) {
                    long since = outdatedSince.computeIfAbsent(key, _ -> now());
                    InvariantViolation.check(
                            now() - since <= allowedMillis(key, isDisturbedSince(since)),
                            "P17",
                            () ->
                                    "has not heard of the change of %s for %d ms: %s"
                                            .formatted(key, now() - since, read));
                } else {
                    outdatedSince.remove(key);
                }
            }
        }

        private boolean isOutdated(Key key, Version floor) {
            Version has = shown.get(key);
            return has == null
                    ? floor != null && isAlive(key, floor)
                    : !isAlive(key, has) || (floor != null && floor.isNewerThan(has));
        }

        private boolean isAlive(Key key, Version version) {
            return !monitor.versions().isDelete(key, version)
                    && monitor.versions().deadSinceMillis(key, version)
                            > SimClock.START_MILLIS + now();
        }

        private long allowedMillis(Key key, boolean disturbed) {
            boolean owner =
                    read instanceof ClientSteps.Listing
                            ? cluster.spec.nodes() - cluster.spec.spares() <= cluster.spec.n()
                            : cluster.owners(node.ring(), key).contains(node);
            // Owners repeat their reads less often. A node that has just ceased to be an owner
            // still uses that longer interval.
            boolean rarely = owner || cluster.rings() > 1;
            return (rarely ? AT_AN_OWNER_MILLIS : ELSEWHERE_MILLIS)
                    + turnMillis(disturbed)
                    + readMillis(disturbed);
        }

        /**
         * Returns the time that the node's budget needs for one read of each watched key or list
         * that shares the budget with this client.
         */
        private long turnMillis(boolean disturbed) {
            boolean large = cost(disturbed) > MAX_SMALL_COST;
            long reads =
                    atSameNode()
                            .filter(other -> large || other.cost(false) <= MAX_SMALL_COST)
                            .mapToInt(other -> other.cost(disturbed && large))
                            .sum();
            return reads * 1_000 / (large ? LARGE_READS_PER_SECOND : SMALL_READS_PER_SECOND);
        }

        /**
         * Returns the time that two reads may take. A list may also have to wait for the lists that
         * run before it.
         */
        private long readMillis(boolean disturbed) {
            long one = disturbed ? ClientHistoryChecker.MAX_MILLIS : HEALTHY_READ_MILLIS;
            long lists =
                    atSameNode().filter(other -> other.read instanceof ClientSteps.Listing).count();
            return read instanceof ClientSteps.Listing
                    ? 2 * one * (2 + lists / RUNNING_LISTS)
                    : 2 * one;
        }

        private Stream<Client> atSameNode() {
            return clients.stream().filter(other -> other.node == node);
        }

        /**
         * Returns the cost of one read of the watched key or list. If the owners disagree, every
         * list has to read each of its keys.
         */
        private int cost(boolean ownersDisagree) {
            if (!(read instanceof ClientSteps.Listing listing)) {
                return 1;
            }
            boolean readsKeys = ownersDisagree || listing.strict() || listing.withValues();
            return LIST_COST + (readsKeys ? listing.limit() : 0);
        }
    }
}
