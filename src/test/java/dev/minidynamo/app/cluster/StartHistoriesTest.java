package dev.minidynamo.app.cluster;

import static dev.minidynamo.app.cluster.ClusterModel.SHIPPED;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Goes through all short histories of edits, flags and buttons. After each one, the user starts the
 * cluster without a flag, reads the terminal, and does what it advises.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class StartHistoriesTest {

    private static final int MAX_ACTS = Boolean.getBoolean("thorough") ? 7 : 5;

    private static final Pattern GROW = Pattern.compile("start once with --nodes=(\\d)");
    private static final Pattern COMMAND = Pattern.compile("\"nodes (add|remove) ([^\"]+)\"");

    private static final Map<String, UnaryOperator<ClusterModel>> ACTS = new LinkedHashMap<>();

    static {
        ACTS.put("start", model -> model.start(null));
        for (int size : List.of(1, 2, 3, 5)) {
            ACTS.put("start with --nodes=" + size, model -> startWithFlag(model, size));
        }
        edit("add a node to the file", file -> withNode(file, file.nodes()));
        edit("delete the last node", file -> without(file, file.ids().getLast()));
        edit("delete n2", file -> without(file, new NodeId("n2")));
        edit("rename the last node", StartHistoriesTest::renamed);
        edit("set n=2", file -> withQuorums(file, 2, 1, 2));
        edit("set n=4", file -> withQuorums(file, 4, 2, 3));
        edit("set r=1, w=n", file -> withQuorums(file, file.n(), 1, file.n()));
        edit("put the shipped file back", _ -> SHIPPED);
        press("add a node", model -> model.add(nextName(model), model.plan(null).file()));
        press("remove the last node", model -> model.remove(model.ring().staying().getLast()));
        press("remove n1", model -> model.remove(new NodeId("n1")));
        press("run a scenario", StartHistoriesTest::visit);
    }

    private static ClusterModel startWithFlag(ClusterModel model, int size) {
        boolean fits = model.facts(size).isDefault() || model.file().nodes().size() == size;
        return fits ? model.start(size) : model;
    }

    private static void edit(String name, UnaryOperator<ClusterConfig> edit) {
        ACTS.put(name, model -> model.withFile(edit.apply(model.file())));
    }

    /** Adds an action of the dashboard, which is possible only while the cluster runs. */
    private static void press(String name, UnaryOperator<ClusterModel> button) {
        ACTS.put(
                "start, and " + name,
                model ->
                        model.plan(null).refusal().isEmpty()
                                ? button.apply(model.start(null))
                                : model);
    }

    private static ClusterConfig withNode(ClusterConfig file, List<Member> others) {
        int number =
                IntStream.iterate(others.size() + 1, i -> i + 1)
                        .filter(i -> !file.ids().contains(new NodeId("n" + i)))
                        .findFirst()
                        .orElseThrow();
        List<Member> nodes = new ArrayList<>(others);
        nodes.add(ClusterModel.member("n" + number, 9000 + number));
        return file.withNodes(nodes);
    }

    /**
     * Returns the file without a node. Also lowers N, R and W if they no longer fit, as a user
     * would have to do for the file to be accepted.
     */
    private static ClusterConfig without(ClusterConfig file, NodeId node) {
        List<Member> nodes = file.nodes().stream().filter(one -> !one.id().equals(node)).toList();
        int n = Math.min(file.n(), nodes.size());
        return withQuorums(file, n, Math.min(file.r(), n), Math.min(file.w(), n)).withNodes(nodes);
    }

    private static ClusterConfig renamed(ClusterConfig file) {
        List<Member> nodes = new ArrayList<>(file.nodes());
        nodes.add(new Member(new NodeId("x"), nodes.removeLast().address(), "", null));
        return file.withNodes(nodes);
    }

    private static ClusterConfig withQuorums(ClusterConfig file, int n, int r, int w) {
        return new ClusterConfig(
                file.cluster(), file.nodes(), file.vnodes(), n, r, w, file.siblings());
    }

    private static NodeId nextName(ClusterModel model) {
        return IntStream.iterate(model.ring().staying().size() + 1, i -> i + 1)
                .mapToObj(i -> new NodeId("n" + i))
                .filter(name -> !model.ring().contains(name))
                .findFirst()
                .orElseThrow();
    }

    private static ClusterModel visit(ClusterModel model) {
        NodeId visitor = nextName(model);
        ClusterModel after = model.add(visitor, model.plan(null).file()).remove(visitor);
        return new ClusterModel(
                after.file(),
                after.ring().withMembersFromFile(model.ring().membersFromFile()),
                after.folders());
    }

    @Test
    void theClusterMatchesTheFileOrALineSaysWhyNotAndItsAdviceHelps() {
        Map<ClusterModel, String> seen = new HashMap<>(Map.of(ClusterModel.CLONE, "clone"));
        List<ClusterModel> newest = List.of(ClusterModel.CLONE);
        for (int acts = 0; acts < MAX_ACTS; acts++) {
            List<ClusterModel> next = new ArrayList<>();
            for (ClusterModel before : newest) {
                ACTS.forEach((name, act) -> {
                    ClusterModel after = after(act, before);
                    if (seen.putIfAbsent(after, seen.get(before) + "; " + name) == null) {
                        next.add(after);
                    }
                });
            }
            newest = next;
        }

        assertThat(seen).hasSizeGreaterThan(1_000);
        seen.forEach((model, history) -> {
            try {
                check(model);
            } catch (AssertionError | IllegalArgumentException failure) {
                throw new AssertionError(history + "\n" + model.lines(null), failure);
            }
        });
    }

    /** An invalid file or an impossible change of the ring is refused, and changes nothing. */
    private static ClusterModel after(UnaryOperator<ClusterModel> act, ClusterModel before) {
        try {
            ClusterModel after = act.apply(before);
            Membership ring = after.ring();
            return ring == null // Histories that differ only in the epoch are the same.
                    ? after
                    : new ClusterModel(
                            after.file(),
                            new Membership(1, ring.config(), null, ring.membersFromFile()),
                            after.folders());
        } catch (IllegalArgumentException refused) {
            return before;
        }
    }

    private static void check(ClusterModel before) {
        StartPlan plan = before.plan(null);
        if (!plan.refusal().isEmpty()) {
            assertThat(plan.refusal()).contains("List all");
            assertMatches(listingTheMembers(before).start(null));
            return;
        }
        ClusterModel after = before.start(null);
        ClusterConfig cluster = after.ring().config();
        assertThat(plan.cluster().ids()).hasSameElementsAs(cluster.ids());
        assertThat(plan.cluster().describeSettings()).isEqualTo(cluster.describeSettings());
        assertThat(plan.nodes()).hasSameElementsAs(cluster.nodes());
        if (before.ring() != null) {
            checkThatEachChangeIsNamed(before.ring(), cluster, String.join(", ", plan.changes()));
        }
        if (matches(after)) {
            assertThat(plan.differences()).isEmpty();
        } else {
            assertThat(plan.differences()).hasSize(1);
            String line = plan.differences().getFirst();
            checkThatEachDifferenceIsNamed(after.file(), cluster, line);
            assertMatches(follow(line, after).start(null));
        }
    }

    private static void checkThatEachChangeIsNamed(
            Membership saved, ClusterConfig now, String changes) {
        ClusterConfig before = saved.config();
        if (!saved.membersFromFile()) {
            assertThat(now.ids()).as("after a join or a leave").hasSameElementsAs(before.ids());
        }
        for (NodeId node : now.ids()) {
            assertThat(changes.matches(".*" + node + "( and \\w+|, \\w+)* joins?\\b.*"))
                    .as("%s is said to join", node)
                    .isEqualTo(!saved.contains(node));
        }
        for (NodeId node : before.ids()) {
            if (!now.ids().contains(node)) {
                assertThat(changes).containsPattern(node + "( and \\w+|, \\w+)* (is|are) removed");
            }
        }
        assertThat(changes.contains("N goes from " + before.n() + " to " + now.n()))
                .isEqualTo(before.n() != now.n());
        assertThat(changes.contains("R goes from " + before.r() + " to " + now.r()))
                .isEqualTo(before.r() != now.r());
        assertThat(changes.contains("W goes from " + before.w() + " to " + now.w()))
                .isEqualTo(before.w() != now.w());
    }

    private static void checkThatEachDifferenceIsNamed(
            ClusterConfig file, ClusterConfig cluster, String line) {
        String sizes =
                "lists %d nodes, but the cluster in data has %d"
                        .formatted(file.nodes().size(), cluster.nodes().size());
        if (!line.contains(sizes)) {
            String[] sides = line.split(", but the cluster in data has |\\. ");
            file.ids().forEach(node -> assertThat(sides[0]).contains(node.value()));
            cluster.ids().forEach(node -> assertThat(sides[1]).contains(node.value()));
        }
        assertThat(line.contains("N=" + cluster.n())).isEqualTo(file.n() != cluster.n());
        assertThat(line.contains("R=" + cluster.r())).isEqualTo(file.r() != cluster.r());
        assertThat(line.contains("W=" + cluster.w())).isEqualTo(file.w() != cluster.w());
    }

    /** Follows the advice in a line of output literally, like a user who knows nothing else. */
    private static ClusterModel follow(String line, ClusterModel running) {
        Matcher grow = GROW.matcher(line);
        if (grow.find()) {
            return running.start(Integer.valueOf(grow.group(1)));
        }
        ClusterModel model = running;
        ClusterConfig fileOfNodes = running.plan(null).file();
        for (Matcher command = COMMAND.matcher(line); command.find(); ) {
            for (String name : command.group(2).split(" ")) {
                NodeId node = new NodeId(name);
                model =
                        command.group(1).equals("add")
                                ? model.add(node, fileOfNodes)
                                : model.remove(node);
            }
        }
        if (model == running) {
            assertThat(line).contains("list exactly the members");
            return listingTheMembers(running);
        }
        assertThat(matches(model) || line.contains("start again")).isTrue();
        return model;
    }

    private static ClusterModel listingTheMembers(ClusterModel model) {
        ClusterConfig file = model.file();
        List<Member> members = model.ring().config().nodes();
        int n = Math.min(file.n(), members.size());
        return model.withFile(
                withQuorums(file, n, Math.min(file.r(), n), Math.min(file.w(), n))
                        .withNodes(members));
    }

    private static boolean matches(ClusterModel model) {
        ClusterConfig cluster = model.ring().config();
        return Set.copyOf(cluster.ids()).equals(Set.copyOf(model.file().ids()))
                && cluster.describeSettings().equals(model.file().describeSettings());
    }

    private static void assertMatches(ClusterModel model) {
        assertThat(matches(model)).as("after the advice, %s matches its file", model).isTrue();
        assertThat(model.lines(null)).isEmpty();
    }
}
