package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.scenario.ScenarioClient.Write;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Two people fill one shopping cart on the two sides of a split network (Dynamo §4.4). */
final class ShoppingCartScenario {

    private ShoppingCartScenario() {}

    static void run(ScenarioOperations run) throws InterruptedException {
        List<String> prefixes = run.config().siblings();
        run.check(
                !prefixes.isEmpty(),
                "This cluster has no keys that keep both values. Configure some in nodes.json:"
                        + " \"siblings\": [\"cart/\"].");
        String cart = ScenarioKeySet.ofTwoNodes(run, prefixes.getFirst());
        split(run, cart);
        String here = run.nodes().get(0);
        String there = run.nodes().get(1);
        await(run, cart, List.of("bread", "milk"));
        run.evidence("nothing was lost: the cart has both values, bread and milk");

        run.step("Merge them");
        ScenarioClient.Read both = run.read(here, cart);
        Write merged = run.write(here, cart, "bread, milk", both.context(), 0);
        run.check(merged.acknowledged(), "The merge was answered with " + merged.status() + ".");
        await(run, cart, List.of("bread, milk"));
        run.evidence("the merged value has replaced both");

        String ordinary = ScenarioKeySet.ofTwoNodes(run, "");
        split(run, ordinary);
        await(run, ordinary, List.of("bread"));
        run.evidence(
                "milk was lost: for an ordinary key, the last write wins, here the bread through "
                        + there);
    }

    /** Adds milk through the first node, which is cut off, and then bread through the second. */
    private static void split(ScenarioOperations run, String key) throws InterruptedException {
        List<String> nodes = run.nodes();
        String alone = nodes.getFirst();
        List<String> others = nodes.subList(1, nodes.size());

        run.step("Cut " + alone + " off from " + DisplayFormat.list(others));
        run.cutOff(alone);
        run.evidence(alone + " and the others cannot exchange messages");

        run.step("Add milk on one side and bread on the other side of " + key);
        add(run, alone, key, "milk");
        add(run, others.getFirst(), key, "bread");

        run.step("Heal the network");
        run.mendLinks();
    }

    private static void add(ScenarioOperations run, String through, String key, String thing)
            throws InterruptedException {
        Write write = run.write(through, key, thing, "", 1);
        run.check(write.acknowledged(), thing + " was answered with " + write.status() + ".");
        run.evidence(thing + " was added through " + through + ", with w=1");
    }

    private static void await(ScenarioOperations run, String key, List<String> values)
            throws InterruptedException {
        String words =
                values.stream().map("\"%s\""::formatted).collect(Collectors.joining(" and "));
        Predicate<String> answers = node -> run.read(node, key).values().equals(values);
        long took =
                run.await(
                        "every node to answer " + words,
                        () -> run.nodes().stream().allMatch(answers));
        run.evidence("every node answers " + words + " after " + took + " ms");
    }
}
