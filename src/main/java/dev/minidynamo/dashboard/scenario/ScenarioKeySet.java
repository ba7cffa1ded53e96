package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A group of keys that are written together, with their versions. */
final class ScenarioKeySet {

    /**
     * The number of keys in a scenario that is about one node. They are enough to be visible in the
     * dashboard's counts, and are still written in a moment.
     */
    static final int OF_ONE_NODE = 30;

    /**
     * The number of keys that the table shows. This many rows fit on a screen of little height,
     * with the counts and hints below them.
     */
    static final int SHOWN = 5;

    /**
     * The number of keys that are tried in a search for keys with certain owners. The limit ends
     * the search on a ring in which hardly any key has these owners.
     */
    private static final int MAX_CANDIDATES = 1000 * OF_ONE_NODE;

    static final String COPIES_APPEAR = "Each owner gets a copy. Green values are current.";

    /** Each key has two values that a scenario can write. This enum selects one of them. */
    enum Word {
        FIRST,
        SECOND
    }

    /** The name of a key and its values, which an audience can read and tell apart. */
    private record Subject(String name, String first, String second) {}

    private static final List<Subject> SUBJECTS =
            List.of(
                    new Subject("tea", "chai", "mint"),
                    new Subject("soup", "leek", "bean"),
                    new Subject("fruit", "pear", "fig"),
                    new Subject("bread", "rye", "pita"),
                    new Subject("herb", "basil", "dill"),
                    new Subject("cheese", "brie", "feta"),
                    new Subject("cake", "lemon", "apple"),
                    new Subject("juice", "lime", "mango"),
                    new Subject("nut", "pecan", "hazel"),
                    new Subject("pasta", "penne", "orzo"),
                    new Subject("fish", "cod", "trout"),
                    new Subject("spice", "cumin", "mace"));

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;

    /** The keys, each with the number from which its name and its values are derived. */
    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    private final Map<String, String> versions = new HashMap<>();

    /**
     * Creates an empty set. The keys are chosen only when the first step runs, because the ring can
     * change until then.
     */
    ScenarioKeySet(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
    }

    static String word(int number, Word word) {
        Subject subject = SUBJECTS.get(number % SUBJECTS.size());
        return word == Word.FIRST ? subject.first : subject.second;
    }

    private String key(int number) {
        return operations.key(
                numbered(SUBJECTS.get(number % SUBJECTS.size()).name, number / SUBJECTS.size()));
    }

    /** Returns tea, tea-2, tea-3 and so on. */
    private static String numbered(String name, int index) {
        return index == 0 ? name : name + "-" + (index + 1);
    }

    /** Returns a step that writes keys with any owners. */
    ScenarioStep firstStep(int count, String coordinator, String watch) {
        return firstStep(IntStream.range(0, count).boxed().toList(), coordinator, watch);
    }

    /**
     * Returns a step that writes the keys with these numbers, such as one of the {@link #groups}.
     */
    ScenarioStep firstStep(List<Integer> chosen, String coordinator, String watch) {
        return firstStep("Write " + chosen.size() + " keys", watch, () -> chosen, coordinator);
    }

    /** Returns a step that writes keys which one node owns. */
    ScenarioStep firstStep(String owner, String coordinator) {
        return firstStep(
                "Write " + OF_ONE_NODE + " keys that have a copy on " + owner,
                "The screen follows a sample of these keys. " + COPIES_APPEAR,
                () -> ownedBy(owner, coordinator),
                coordinator);
    }

    private ScenarioStep firstStep(
            String title, String watch, Supplier<List<Integer>> choice, String coordinator) {
        return new ScenarioStep(
                title,
                watch,
                () -> {
                    choice.get().forEach(number -> numbers.put(key(number), number));
                    operations.show(all().stream().limit(SHOWN).toList());
                    put(coordinator, Word.FIRST);
                    cluster.await("every owner to have its keys", () -> onAllOwners(coordinator));
                    operations.evidence(
                            "each key is on its "
                                    + DisplayFormat.count(cluster.config().n(), "owner"));
                });
    }

    private Set<String> all() {
        return numbers.keySet();
    }

    /**
     * Returns the numbers of keys that {@code owner} owns. Prefers keys that the coordinator owns
     * too, because otherwise the coordinator could also be their fallback.
     */
    private List<Integer> ownedBy(String owner, String coordinator) {
        return ownedBy(
                        OF_ONE_NODE,
                        cluster.ring(),
                        List.of(new NodeId(owner), new NodeId(coordinator)))
                .or(() -> ownedBy(OF_ONE_NODE, cluster.ring(), List.of(new NodeId(owner))))
                .orElseThrow(() ->
                        new ScenarioFailedException(
                                owner + " is a replica of too few keys for this scenario."));
    }

    /** Returns the numbers of {@code size} keys that all of these nodes own on a ring. */
    Optional<List<Integer>> ownedBy(int size, Ring ring, List<NodeId> wanted) {
        return Optional.ofNullable(
                groups(size, ring, nodes -> nodes.owners().containsAll(wanted)).get(true));
    }

    /**
     * Groups keys by a property of their preference lists, and returns the numbers of {@code size}
     * keys for each value of the property. Leaves out the values that too few keys have.
     */
    <T> Map<T, List<Integer>> groups(int size, Ring ring, Function<PreferenceList, T> property) {
        Map<T, List<Integer>> groups = new HashMap<>();
        for (int number = 0; number < MAX_CANDIDATES; number++) {
            T value = property.apply(ring.preferenceList(Key.utf8(key(number))));
            List<Integer> group = groups.computeIfAbsent(value, _ -> new ArrayList<>());
            if (group.size() < size) {
                group.add(number);
            }
        }
        groups.values().removeIf(group -> group.size() < size);
        return groups;
    }

    /** Returns a key with this prefix whose replicas include the first two nodes. */
    static String ofTwoNodes(ScenarioOperations operations, String prefix, String name) {
        List<NodeId> two = operations.cluster().ring().nodes().stream().limit(2).toList();
        return keyOf(operations, two, prefix, name)
                .orElseThrow(() ->
                        new ScenarioFailedException(
                                "This scenario needs keys with at least two replicas."));
    }

    /** Returns a key that a node owns. */
    static String ofNode(ScenarioOperations operations, String owner, String name) {
        return keyOf(operations, List.of(new NodeId(owner)), "", name)
                .orElseThrow(() ->
                        new ScenarioFailedException(
                                owner + " is a replica of too few keys for this scenario."));
    }

    private static Optional<String> keyOf(
            ScenarioOperations operations, List<NodeId> owners, String prefix, String name) {
        return IntStream.range(0, MAX_CANDIDATES)
                .mapToObj(i -> prefix + operations.key(numbered(name, i)))
                .filter(key ->
                        preferenceList(operations.cluster(), key).owners().containsAll(owners))
                .findFirst();
    }

    private static PreferenceList preferenceList(ScenarioCluster cluster, String key) {
        return cluster.ring().preferenceList(Key.utf8(key));
    }

    /** Writes every key through one node; fails if a write is not acknowledged. */
    void put(String coordinator, Word word) {
        write(
                coordinator,
                "write",
                (key, number) -> cluster.write(coordinator, key, word(number, word)));
        showRequests(describePuts(coordinator, word), "all stored");
    }

    /**
     * Like {@link #put}, but in sloppy mode. The pages show the response beside the response to the
     * strict writes.
     */
    void putSloppily(String coordinator, Word word, String why) {
        write(
                coordinator,
                "write",
                (key, number) ->
                        cluster.write(coordinator, key, word(number, word), QuorumChoice.SLOPPY));
        operations.show(
                ScenarioExchange.success(
                                first(), describePuts(coordinator, word) + " (sloppy)", "stored")
                        .compared(why, List.of()));
    }

    /** Tries a strict write of every key; fails unless each one is refused and stored nowhere. */
    void checkStrictPutsRefused(String coordinator, Word word, String why) {
        numbers.forEach((key, number) -> {
            ExplainedRequest write =
                    cluster.write(coordinator, key, word(number, word), QuorumChoice.STRICT);
            operations.check(
                    write.rejected(),
                    ScenarioExchange.describe("write", key, write)
                            + " It should have been rejected.");
        });
        operations.show(
                ScenarioExchange.failure(
                                first(),
                                describePuts(coordinator, word) + " (strict)",
                                "refused",
                                "")
                        .compared(why, List.of()));
        operations.evidence(numbers.size() + " writes were refused, and nothing was stored");
    }

    private String describePuts(String coordinator, Word word) {
        return "Put %d %s through %s"
                .formatted(numbers.size(), word == Word.FIRST ? "keys" : "new values", coordinator);
    }

    void delete(String coordinator) {
        write(coordinator, "delete", (key, _) -> cluster.write(coordinator, key, null));
        showRequests("Delete " + numbers.size() + " keys through " + coordinator, "all deleted");
    }

    /**
     * Writes every key by calling {@code request} with the key and its number, and records the
     * versions.
     */
    private void write(
            String coordinator,
            String operation,
            BiFunction<String, Integer, ExplainedRequest> request) {
        numbers.forEach((key, number) -> {
            ExplainedRequest write = request.apply(key, number);
            operations.checkStored(key, write);
            versions.put(key, write.version());
        });
        operations.evidence(
                DisplayFormat.count(numbers.size(), operation)
                        + " succeeded through "
                        + coordinator);
    }

    private String first() {
        return all().iterator().next();
    }

    /** Shows many successful requests as one line beside the copies. */
    void showRequests(String requests, String outcome) {
        operations.show(ScenarioExchange.success(first(), requests, outcome));
    }

    /** Shows many requests as one line, whose outcome is a failure. */
    void showFailedRequests(String requests, String outcome) {
        operations.show(ScenarioExchange.failure(first(), requests, outcome, ""));
    }

    /**
     * Returns the nodes that store the last acknowledged version of a key, which may be a delete.
     */
    private Set<NodeId> holders(String key, String coordinator) {
        return cluster.inspect(coordinator, key).stream()
                .filter(replica -> Objects.equals(versions.get(key), replica.version()))
                .map(replica -> new NodeId(replica.node()))
                .collect(Collectors.toSet());
    }

    /** Returns the number of keys whose last acknowledged version a node does not have. */
    long missingOn(String node, String coordinator) {
        return all().stream()
                .filter(key -> !holders(key, coordinator).contains(new NodeId(node)))
                .count();
    }

    /** Waits until a node has the last version of every key; returns the time in milliseconds. */
    long awaitOn(String node, String coordinator) throws InterruptedException {
        return cluster.await(
                node + " to hold every version",
                () -> {
                    long missing = missingOn(node, coordinator);
                    operations.progress(numbers.size() - missing, numbers.size());
                    return missing == 0;
                });
    }

    /** Whether all owners of each key have its last acknowledged version. */
    boolean onAllOwners(String coordinator) {
        return all().stream()
                .allMatch(key ->
                        holders(key, coordinator)
                                .containsAll(preferenceList(cluster, key).owners()));
    }

    /**
     * Returns the number of keys on each node. Fails if an owner lacks a key, or if another node
     * stores it.
     */
    Map<NodeId, Integer> countByNode(String coordinator) {
        Map<NodeId, Integer> counts = new TreeMap<>();
        for (String key : all()) {
            Set<NodeId> holders = holders(key, coordinator);
            operations.check(
                    holders.equals(Set.copyOf(preferenceList(cluster, key).owners())),
                    key + " is not on the nodes that the ring assigns to it.");
            holders.forEach(node -> counts.merge(node, 1, Integer::sum));
        }
        return counts;
    }

    void checkAllReadable(String coordinator, Word word) {
        numbers.forEach((key, number) ->
                operations.check(
                        word(number, word).equals(cluster.get(coordinator, key)),
                        key + " was lost."));
    }

    /**
     * Reads every key through every node; returns the number of reads.
     *
     * @param occasion a word such as "again" that distinguishes this line on the pages, which show
     *     identical consecutive requests only once
     */
    int checkAllDeleted(String occasion) {
        int reads = 0;
        for (String node : cluster.nodes()) {
            for (String key : all()) {
                String value = cluster.get(node, key);
                operations.check(value == null, key + " came back through " + node + ": " + value);
                reads++;
            }
        }
        showRequests("Get " + numbers.size() + " keys through each node " + occasion, "none found");
        operations.evidence("none of " + reads + " reads returned a value");
        return reads;
    }
}
