package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.dashboard.scenario.ScenarioDisplay.Focus;
import dev.minidynamo.dashboard.scenario.ScenarioExchange.CompetingWrite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Two people fill one shopping cart on the two sides of a split network (Dynamo §4.4). They also
 * write the same values to an ordinary key, which keeps only the later write.
 */
final class ShoppingCartScenario implements Scenario.Script {

    private record Item(String value, String writer, String time) {}

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final String alone;
    private final List<String> others;
    private final String cart;
    private final String ordinary;

    /** The writes of each key, oldest first. */
    private final Map<String, List<Item>> items = new HashMap<>();

    ShoppingCartScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        List<String> prefixes = cluster.config().siblings();
        operations.check(
                !prefixes.isEmpty(),
                "This cluster has no keys that keep both values. Configure some in nodes.json:"
                        + " \"siblings\": [\"cart/\"].");
        List<String> nodes = cluster.nodes();
        this.alone = nodes.getFirst();
        this.others = nodes.subList(1, nodes.size());
        this.cart = ScenarioKeySet.ofTwoNodes(operations, prefixes.getFirst(), "ann");
        this.ordinary = ScenarioKeySet.ofTwoNodes(operations, "", "plain");
    }

    @Override
    public List<ScenarioStep> steps() {
        String second = others.getFirst();
        return List.of(
                new ScenarioStep(
                        "Cut " + alone + " off from " + DisplayFormat.list(others),
                        operations.withoutPrefix(
                                "The key %s is a cart, which keeps concurrent values. The key %s is an ordinary one."
                                        .formatted(cart, ordinary)),
                        this::split),
                new ScenarioStep(
                        "Write milk to both keys through " + alone,
                        "These writes ask for only one copy (W=1), so "
                                + alone
                                + " can store the milk alone.",
                        () -> add(alone, "milk")),
                new ScenarioStep(
                        "Write bread to both keys through " + second,
                        "The two sides now disagree about both keys. Each copy of the cart is"
                                + " incomplete, because it lacks the value of the other side.",
                        () -> add(second, "bread")),
                new ScenarioStep(
                        "Heal the network",
                        operations.withoutPrefix(
                                "The cart gets both values. In %s, the write with the later time wins, so its milk is lost."
                                        .formatted(ordinary)),
                        this::heal),
                new ScenarioStep(
                        "Read the cart, and write the merged value",
                        "One value replaces the two values of the cart.",
                        this::merge),
                new ScenarioStep(
                        "Compare the two keys",
                        "Both keys got the same two writes. Only the ordinary key has lost one,"
                                + " because its last write wins.",
                        this::compare));
    }

    private void split() {
        operations.focusOn(Focus.ALL_KEYS);
        operations.show(List.of(ordinary, cart));
        cluster.cutOff(alone);
        operations.evidence(alone + " and the others cannot exchange messages");
    }

    private void add(String coordinator, String item) {
        for (String key : List.of(ordinary, cart)) {
            ExplainedRequest write =
                    cluster.write(coordinator, key, item, new QuorumChoice(null, 1, null));
            ScenarioExchange put = operations.exchangeOf(coordinator, key, item, 1, write);
            boolean timeDecides = key.equals(ordinary) && write.succeeded();
            String time = timeDecides ? DisplayFormat.exactClock(write.writtenAtMillis()) : "";
            operations.show(timeDecides ? put.explained("written at " + time) : put);
            operations.checkStored(key, write);
            items.computeIfAbsent(key, _ -> new ArrayList<>())
                    .add(new Item(item, coordinator, time));
        }
        operations.evidence("both writes succeeded, with w=1");
    }

    private void heal() throws InterruptedException {
        cluster.clearLinkFaults();
        await(cart, List.of("bread", "milk"));
        await(ordinary, List.of("bread"));
        operations.evidence("the cart has bread and milk, the ordinary key only bread");
    }

    private void merge() throws InterruptedException {
        ExplainedRequest both = operations.readAndShow(alone, cart);
        ExplainedRequest merged =
                cluster.write(
                        alone, cart, "bread, milk", both.context(), QuorumChoice.DEFAULT, null);
        operations.showPut(alone, cart, "bread, milk", merged);
        operations.checkStored(cart, merged);
        await(cart, List.of("bread, milk"));
        operations.evidence("every node answers with the one value “bread, milk”");
    }

    private void compare() {
        showKey(ordinary, "Last write wins: the later time decides.");
        showKey(cart, "A cart keeps both, and the client merges them.");
        operations.evidence(
                "the ordinary key has kept the later of its two writes, and the cart both");
    }

    private void showKey(String key, String explanation) {
        ExplainedRequest read = cluster.read(alone, key, QuorumChoice.DEFAULT);
        List<CompetingWrite> writes =
                items.getOrDefault(key, List.of()).stream()
                        .map(item ->
                                new CompetingWrite(
                                        item.value,
                                        item.writer,
                                        item.time,
                                        key.equals(ordinary)
                                                && !read.values().contains(item.value)))
                        .toList();
        operations.show(
                ScenarioExchange.of(key, "Get " + operations.withoutPrefix(key), read)
                        .compared(explanation, writes));
    }

    private void await(String key, List<String> values) throws InterruptedException {
        Predicate<String> answers =
                node -> cluster.read(node, key, QuorumChoice.DEFAULT).values().equals(values);
        cluster.await(
                "every node to answer " + values + " for " + key,
                () -> cluster.nodes().stream().allMatch(answers));
    }

    @Override
    public String result() {
        return "After the split, all %d nodes returned both values of the cart, until a client merged them. The ordinary key kept 1 of its 2 acknowledged writes: the milk was lost."
                .formatted(others.size() + 1);
    }
}
