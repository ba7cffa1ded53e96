package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.scenario.ScenarioClient.Write;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Two people fill one shopping cart on the two sides of a split network (Dynamo §4.4). */
final class ShoppingCartScenario {

    private ShoppingCartScenario() {}

    static void run(ScenarioOperations cluster) throws InterruptedException {
        List<String> prefixes = cluster.config().siblings();
        cluster.check(
                !prefixes.isEmpty(),
                "This cluster has no keys that keep both values. Configure some in nodes.json:"
                        + " \"siblings\": [\"cart/\"].");
        String cart = ScenarioKeySet.ofTwoNodes(cluster, prefixes.getFirst());
        split(cluster, cart);
        String first = cluster.nodes().get(0);
        String second = cluster.nodes().get(1);
        await(cluster, cart, List.of("bread", "milk"));
        cluster.evidence("nothing was lost: the cart has both values, bread and milk");

        cluster.step("Merge them");
        ScenarioClient.Read both = cluster.read(first, cart);
        Write merged = cluster.write(first, cart, "bread, milk", both.context(), 0);
        cluster.check(
                merged.acknowledged(), "The merge was answered with " + merged.status() + ".");
        await(cluster, cart, List.of("bread, milk"));
        cluster.evidence("the merged value has replaced both");

        String ordinary = ScenarioKeySet.ofTwoNodes(cluster, "");
        split(cluster, ordinary);
        await(cluster, ordinary, List.of("bread"));
        cluster.evidence(
                "milk was lost: for an ordinary key, the last write wins, here the bread through "
                        + second);
    }

    /** Adds milk through the first node, which is cut off, and then bread through the second. */
    private static void split(ScenarioOperations cluster, String key) throws InterruptedException {
        List<String> nodes = cluster.nodes();
        String alone = nodes.getFirst();
        List<String> others = nodes.subList(1, nodes.size());

        cluster.step("Cut " + alone + " off from " + DisplayFormat.list(others));
        cluster.cutOff(alone);
        cluster.evidence(alone + " and the others cannot exchange messages");

        cluster.step("Add milk on one side and bread on the other side of " + key);
        add(cluster, alone, key, "milk");
        add(cluster, others.getFirst(), key, "bread");

        cluster.step("Heal the network");
        cluster.clearLinkFaults();
    }

    private static void add(ScenarioOperations cluster, String coordinator, String key, String item)
            throws InterruptedException {
        Write write = cluster.write(coordinator, key, item, "", 1);
        cluster.check(write.acknowledged(), item + " was answered with " + write.status() + ".");
        cluster.evidence(item + " was added through " + coordinator + ", with w=1");
    }

    private static void await(ScenarioOperations cluster, String key, List<String> values)
            throws InterruptedException {
        String quoted =
                values.stream().map("\"%s\""::formatted).collect(Collectors.joining(" and "));
        Predicate<String> answers = node -> cluster.read(node, key).values().equals(values);
        long tookMillis =
                cluster.await(
                        "every node to answer " + quoted,
                        () -> cluster.nodes().stream().allMatch(answers));
        cluster.evidence("every node answers " + quoted + " after " + tookMillis + " ms");
    }
}
