package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.scenario.ScenarioClient.Write;

import java.util.List;
import java.util.function.Predicate;

/**
 * Two people fill one shopping cart on the two sides of a split network (Dynamo §4.4). They write
 * the same to an ordinary key, which keeps only the later write.
 */
final class ShoppingCartScenario implements Scenario.Script {

    private final ScenarioOperations cluster;
    private final String alone;
    private final List<String> others;
    private final String cart;
    private final String ordinary;

    ShoppingCartScenario(ScenarioOperations cluster) {
        List<String> prefixes = cluster.config().siblings();
        cluster.check(
                !prefixes.isEmpty(),
                "This cluster has no keys that keep both values. Configure some in nodes.json:"
                        + " \"siblings\": [\"cart/\"].");
        List<String> nodes = cluster.nodes();
        this.cluster = cluster;
        this.alone = nodes.getFirst();
        this.others = nodes.subList(1, nodes.size());
        this.cart = ScenarioKeySet.ofTwoNodes(cluster, prefixes.getFirst(), "ann");
        this.ordinary = ScenarioKeySet.ofTwoNodes(cluster, "", "plain");
    }

    @Override
    public List<ScenarioStep> steps() {
        String second = others.getFirst();
        return List.of(
                new ScenarioStep(
                        "Cut " + alone + " off from " + DisplayFormat.list(others),
                        cluster.withoutPrefix(
                                "The key %s is a cart, which keeps concurrent values. The key %s is an ordinary one."
                                        .formatted(cart, ordinary)),
                        this::split),
                new ScenarioStep(
                        "Write milk to both keys through " + alone,
                        "Only " + alone + " gets the milk.",
                        () -> add(alone, "milk")),
                new ScenarioStep(
                        "Write bread to both keys through " + second,
                        "The two sides now disagree about both keys.",
                        () -> add(second, "bread")),
                new ScenarioStep(
                        "Heal the network",
                        "The cart gets both values. The ordinary key keeps only the last write, so"
                                + " its milk is lost.",
                        this::heal),
                new ScenarioStep(
                        "Read the cart, and write the merged value",
                        "One value replaces the two values of the cart.",
                        this::merge));
    }

    private void split() {
        cluster.show(List.of(cart, ordinary));
        cluster.cutOff(alone);
        cluster.evidence(alone + " and the others cannot exchange messages");
    }

    private void add(String coordinator, String item) {
        for (String key : List.of(ordinary, cart)) {
            Write write = cluster.write(coordinator, key, item, "", 1);
            cluster.showPut(coordinator, key, item, write);
            cluster.checkStored(key, write);
        }
        cluster.evidence("both writes succeeded, with w=1");
    }

    private void heal() throws InterruptedException {
        cluster.clearLinkFaults();
        await(cart, List.of("bread", "milk"));
        await(ordinary, List.of("bread"));
        cluster.readAndShow(alone, ordinary);
        cluster.readAndShow(alone, cart);
        cluster.evidence("the cart has bread and milk, the ordinary key only bread");
    }

    private void merge() throws InterruptedException {
        ScenarioClient.Read both = cluster.read(alone, cart);
        Write merged = cluster.write(alone, cart, "bread, milk", both.context(), 0);
        cluster.showPut(alone, cart, "bread, milk", merged);
        cluster.checkStored(cart, merged);
        await(cart, List.of("bread, milk"));
        cluster.evidence("every node answers with the one value “bread, milk”");
    }

    private void await(String key, List<String> values) throws InterruptedException {
        Predicate<String> answers = node -> cluster.read(node, key).values().equals(values);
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
