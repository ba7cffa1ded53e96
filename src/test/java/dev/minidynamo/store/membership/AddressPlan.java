package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.story.LockAndCounter;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.membership.AddressedMachines.Machine;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A random plan in which an operator changes addresses and settings, while nodes are killed, links
 * are cut, messages are lost, and clients use a lock and a counter.
 *
 * <p>The operator does only what the manual demands, and what the health of a node advises. In the
 * end, all members must reach and admit each other, also after a restart with unchanged files.
 */
public final class AddressPlan {

    private static final long PATIENCE_MILLIS = seconds(90);
    private static final long POLL_MILLIS = 500;

    /** A node that has just started may refuse writes for this long. */
    private static final long START_MILLIS = seconds(3);

    /** N, R and W with which conditional writes work, and one lost disk loses no write. */
    private static final List<List<Integer>> QUORUMS =
            List.of(List.of(2, 1, 2), List.of(2, 2, 2), List.of(3, 2, 2), List.of(3, 2, 3));

    private final SimRandom random;
    private final AddressedMachines story =
            new AddressedMachines(/* n= */ 3, /* r= */ 2, /* w= */ 2);
    private final LockAndCounter clients = new LockAndCounter(story.cluster());
    private final List<Machine> members = new ArrayList<>();
    private final List<Machine> replaced = new ArrayList<>();
    private final List<String> addresses =
            new ArrayList<>(IntStream.range(0, 8).mapToObj(i -> "moved:" + i).toList());
    private final List<Key> written = new ArrayList<>();
    private final List<String> log = new ArrayList<>();

    /** The operator's {@code nodes.json}. A member that has a file reads it at each start. */
    private ClusterConfig file = story.cluster().spec.config();

    private AddressPlan(long seed) {
        random = new SimRandom(seed);
    }

    /** Runs a seed. Returns what has gone wrong, followed by the steps until then; or null. */
    public static @Nullable InvariantViolation run(long seed) {
        AddressPlan plan = new AddressPlan(seed);
        try {
            plan.run();
            return null;
        } catch (AssertionError failed) {
            return new InvariantViolation(
                    "addresses",
                    String.valueOf(failed.getMessage()).strip() + "\n" + plan.describe());
        }
    }

    private void run() {
        start();
        List<Runnable> acts =
                List.of(
                        this::move,
                        this::swap,
                        this::replace,
                        this::addAgain,
                        this::changeSettings,
                        this::restartSome);
        for (int left = 2 + random.nextInt(3); left > 0; left--) {
            any(acts).run();
        }
        settle();
        check();
        note("all members restart with unchanged files");
        shuffled(members).forEach(this::restart);
        await("the members find each other after the restart", this::isSettled);
        check();
        await("the clients go on", clients.progress());
        clients.assertExact();
    }

    private void start() {
        int listed = 3 + random.nextInt(2);
        IntStream.rangeClosed(1, listed).forEach(i -> members.add(newMachine("n" + i)));
        file = file.withNodes(members.stream().map(machine -> machine.member).toList());
        members.forEach(machine -> machine.startWithFile(file));
        settle();
        check();
        for (int size = Math.max(4, listed + random.nextInt(3));
                members.size() < Math.min(size, 5); ) {
            // The member with the lowest name leads the changes of the ring.
            join((random.nextInt(4) == 0 ? "a" : "n") + (members.size() + 1));
        }
        addClient(0);
        addClient(members.size() - 1);
    }

    // ---- the acts

    private void move() {
        Machine machine = any(members);
        String address = any(addresses.stream().filter(this::isFree).toList());
        note(machine.member.id() + " moves from " + machine.address() + " to " + address);
        machine.stop();
        machine.moveTo(address);
        publishAddresses(List.of(machine));
    }

    private void swap() {
        List<Machine> two = shuffled(members).subList(0, 2);
        note(two.getFirst().member.id() + " and " + two.getLast().member.id() + " swap addresses");
        two.forEach(Machine::stop);
        String first = two.getFirst().address();
        two.getFirst().moveTo(two.getLast().address());
        two.getLast().moveTo(first);
        publishAddresses(two);
    }

    private void replace() {
        settle();
        Machine old = any(members);
        Machine fresh = newMachine(old.member.id().value());
        note(old.member.id() + " is replaced by a machine at " + fresh.address());
        old.stop();
        members.set(members.indexOf(old), fresh);
        publishAddresses(List.of(fresh));
        settle();
        note("the old machine starts again");
        replaced.add(old);
        old.restart();
        disturb();
    }

    private void addAgain() {
        settle();
        Machine former = any(members);
        NodeId id = former.member.id();
        boolean dead = random.nextInt(3) == 0;
        note(id + (dead ? " is removed as dead" : " leaves"));
        members.remove(former);
        if (dead) {
            former.stop();
        }
        changeRing(ring -> dead ? ring.without(id) : ring.leaving(id));
        settle();
        former.stop();
        join(id.value());
        if (random.nextInt(2) == 0) {
            restartSome(); // before the operator has read the advice
        }
        settle();
    }

    private void changeSettings() {
        settle();
        List<Integer> quorums = any(QUORUMS);
        file =
                new ClusterConfig(
                        file.cluster(),
                        members.stream().map(machine -> machine.member).toList(),
                        4 + random.nextInt(8),
                        quorums.get(0),
                        quorums.get(1),
                        quorums.get(2),
                        random.nextInt(2) == 0 ? List.of() : List.of("cart/"));
        note("the settings become " + file.describeSettings());
        restartWithFile(members);
        settle();
    }

    private void restartSome() {
        for (Machine machine : shuffled(members).subList(0, 1 + random.nextInt(members.size()))) {
            restart(machine);
            disturb();
        }
    }

    /** Lets some time pass, in which messages may be lost, or a member may be killed. */
    private void disturb() {
        List<Machine> two = shuffled(members).subList(0, 2);
        int fault = random.nextInt(6);
        if (fault == 0) {
            note(
                    "the link of "
                            + two.getFirst().member.id()
                            + " and "
                            + two.getLast().member.id()
                            + " is cut");
            cut(two, 1);
            story.cluster().after(random.nextInt(6_000), () -> cut(two, -1));
        }
        if (fault == 2 || fault == 3) {
            int percent = 10 + random.nextInt(30);
            note(percent + " % of all messages are lost");
            story.cluster().network.links().lose(percent);
        }
        Machine killed = fault == 1 && two.getFirst().node() != null ? two.getFirst() : null;
        if (killed != null) {
            note(killed.member.id() + " is killed");
            killed.stop();
        }
        story.waitFor(random.nextInt(random.nextInt(3) == 0 ? 5_000 : 500));
        story.cluster().network.links().lose(0);
        if (killed != null) {
            restart(killed);
        }
    }

    private void cut(List<Machine> two, int by) {
        SimNetwork.Links links = story.cluster().network.links();
        links.cut(two.getFirst().host.index, two.getLast().host.index, by);
        links.cut(two.getLast().host.index, two.getFirst().host.index, by);
    }

    // ---- the operator

    private Machine newMachine(String name) {
        Machine machine = story.machineOf(name);
        addresses.add(machine.address());
        return machine;
    }

    private boolean isFree(String address) {
        return Stream.concat(members.stream(), replaced.stream())
                        .noneMatch(machine -> machine.address().equals(address))
                && file.nodes().stream().noneMatch(listed -> listed.address().equals(address));
    }

    private void join(String name) {
        Machine machine = newMachine(name);
        note(name + " joins at " + machine.address());
        machine.startWithoutFile(any(members));
        changeRing(ring -> ring.with(machine.member));
        members.add(machine);
        await(name + " has joined", this::isSettled);
    }

    private void changeRing(UnaryOperator<Membership> change) {
        await("the ring changes", () -> any(members).changeRing(change).isEmpty());
    }

    /** Lists machines in the file, and restarts them and each member that has the file. */
    private void publishAddresses(List<Machine> machines) {
        List<Member> listed = new ArrayList<>(file.nodes());
        for (Machine machine : machines) {
            listed.removeIf(entry -> entry.id().equals(machine.member.id()));
            listed.add(machine.member);
        }
        file = file.withNodes(listed);
        restartWithFile(
                members.stream()
                        .filter(each -> each.hasFile() || machines.contains(each))
                        .toList());
    }

    private void restartWithFile(List<Machine> machines) {
        for (Machine machine : shuffled(machines)) {
            note(machine.member.id() + " starts with the file");
            machine.startWithFile(file);
            disturb();
        }
    }

    private void restart(Machine machine) {
        note(machine.member.id() + " restarts");
        if (machine.hasFile()) {
            machine.startWithFile(file);
        } else {
            machine.restart();
        }
    }

    /** Stops replaced machines, and follows the advice of the nodes until all is well. */
    private void settle() {
        replaced.forEach(Machine::stop);
        replaced.clear();
        await(
                "the members find each other",
                () -> {
                    List<Machine> misplaced =
                            members.stream().filter(this::isAdvisedToList).toList();
                    if (!misplaced.isEmpty()) {
                        note("the operator corrects the file");
                        correctFile(misplaced);
                    }
                    return misplaced.isEmpty() && isSettled();
                });
    }

    private boolean isAdvisedToList(Machine machine) {
        String advice =
                "write %s into nodes.json as the address of %s,"
                        .formatted(machine.address(), machine.member.id());
        return members.stream().anyMatch(member -> healthOf(member).contains(advice));
    }

    private void correctFile(List<Machine> misplaced) {
        file =
                Membership.of(file)
                        .withMoves(misplaced.stream().map(each -> each.member).toList())
                        .config();
        restartWithFile(members.stream().filter(Machine::hasFile).toList());
    }

    // ---- the clients and the checks

    private void addClient(int place) {
        clients.addClient(
                new LockAndCounter.Connection() {
                    @Override
                    public void get(Key key, Consumer<ReadOutcome> done) {
                        run(node ->
                                node.coordinator().get(key, r(configOf(node).r(), STRICT), done));
                    }

                    @Override
                    public void writeIf(ConditionalWrite write, Consumer<WriteOutcome> done) {
                        run(node ->
                                node.extensions()
                                        .conditions()
                                        .writeIf(write, w(configOf(node).w(), STRICT), done));
                    }

                    private void run(Consumer<Node> request) {
                        // Requests in every third second are enough, and keep a plan cheap.
                        if (story.cluster().loop.nowMillis() / seconds(1) % 3 == 0) {
                            members.get(place % members.size()).run(request);
                        }
                    }
                });
    }

    private static ClusterConfig configOf(Node node) {
        return node.ring().members().config();
    }

    private static String healthOf(Machine machine) {
        return machine.problems() + " " + machine.node().ringChanges().fileMonitor().difference();
    }

    private boolean isSettled() {
        return members.stream()
                .allMatch(machine ->
                        isSettled(machine)
                                && members.stream().allMatch(other -> reaches(machine, other)));
    }

    private boolean isSettled(Machine machine) {
        Node node = machine.node();
        return node.ring().nodes().size() == members.size()
                && configOf(node).describeSettings().equals(file.describeSettings())
                && machine.hasCaughtUp()
                && node.catchUp().pendingPartitions() == 0
                && node.catchUp().copiesToHandOver() == 0
                && machine.problems().isEmpty();
    }

    private boolean reaches(Machine machine, Machine other) {
        return machine.uses(other)
                && machine.node().ring().fingerprint() == other.node().ring().fingerprint()
                && (machine == other
                        || machine.node().failureDetector().upMillis(other.member.id())
                                >= seconds(1))
                && !story.cluster().network.links().isCut(machine.host.index, other.host.index);
    }

    private void check() {
        story.waitFor(START_MILLIS);
        for (Machine machine : members) {
            // Unlike a heartbeat, this request is refused if it comes from another address.
            Map<NodeId, Reply> replies =
                    machine.ask((node, done) ->
                            node.coordinator()
                                    .askAll(
                                            node.ring().nodes(),
                                            new Request.PrepareChange(),
                                            seconds(1),
                                            done));
            assertThat(replies.values())
                    .as("all members admit %s", machine.member.id())
                    .hasSize(members.size())
                    .allMatch(Reply.Prepared.class::isInstance);
            Key key = key(written.size());
            WriteOutcome write =
                    machine.ask((node, done) ->
                            node.coordinator().put(key, text("v"), w(file.n(), STRICT), done));
            assertThat(write).as("a write with W=N at %s", machine.member.id()).isWritten();
            written.add(key);
        }
        for (Key key : written) {
            ReadOutcome read =
                    any(members)
                            .ask((node, done) ->
                                    node.coordinator().get(key, r(file.r(), STRICT), done));
            assertThat(read).as("a strict read of %s", key).isFound();
        }
    }

    private void await(String what, BooleanSupplier condition) {
        long deadline = story.cluster().loop.nowMillis() + PATIENCE_MILLIS;
        while (!condition.getAsBoolean()) {
            assertThat(story.cluster().loop.nowMillis())
                    .as("in time, %s", what)
                    .isLessThan(deadline);
            story.waitFor(POLL_MILLIS);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<Machine> shuffled(List<Machine> machines) {
        List<Machine> shuffled = new ArrayList<>(machines);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    private void note(String step) {
        log.add(story.cluster().loop.nowMillis() + " ms: " + step);
    }

    private String describe() {
        List<String> lines = new ArrayList<>(log);
        for (Machine machine : members) {
            if (machine.node() != null) {
                List<String> used =
                        configOf(machine.node()).nodes().stream()
                                .map(each -> each.id() + "=" + each.address())
                                .toList();
                lines.add(
                        "%s at %s, %s a file, uses %s: %s"
                                .formatted(
                                        machine.member.id(),
                                        machine.address(),
                                        machine.hasFile() ? "with" : "without",
                                        used,
                                        healthOf(machine)));
            }
        }
        return String.join("\n", lines);
    }
}
