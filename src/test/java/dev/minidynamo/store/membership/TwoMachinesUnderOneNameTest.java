package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.LockAndCounter;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.membership.AddressedMachines.Machine;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The old machine of n2 keeps running, although the manual says to stop it. */
@DisplayName("P5 and P18: of two machines that run as one member, only one counts")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class TwoMachinesUnderOneNameTest {

    private final AddressedMachines story =
            new AddressedMachines(/* n= */ 3, /* r= */ 2, /* w= */ 2);
    private final Machine n1 = story.machineOf("n1");
    private final Machine oldN2 = story.machineOf("n2");
    private final Machine newN2 = story.machineOf("n2");
    private final Machine n3 = story.machineOf("n3");
    private final Machine n4 = story.machineOf("n4");
    private final LockAndCounter clients = new LockAndCounter(story.cluster());

    @BeforeEach
    void startFourNodes() {
        Stream.of(n1, oldN2, n3, n4).forEach(node -> node.startWithFile(n1, oldN2, n3, n4));
        story.waitFor(seconds(6));
    }

    private void startWithNewFile(Machine... machines) {
        for (Machine machine : machines) {
            machine.startWithFile(n1, newN2, n3, n4);
            story.waitFor(seconds(5));
        }
    }

    private void replaceN2() {
        oldN2.stop();
        startWithNewFile(n1, n3, n4, newN2);
        assertThat(newN2.hasCaughtUp()).isTrue();
    }

    private void addClient(Machine machine) {
        clients.addClient(
                new LockAndCounter.Connection() {
                    @Override
                    public void get(Key key, Consumer<ReadOutcome> done) {
                        machine.run(node -> node.coordinator().get(key, r(2, STRICT), done));
                    }

                    @Override
                    public void writeIf(ConditionalWrite write, Consumer<WriteOutcome> done) {
                        machine.run(node ->
                                node.extensions().conditions().writeIf(write, w(2, STRICT), done));
                    }
                });
    }

    private static WriteOutcome create(Machine machine, Key key) {
        ConditionalWrite write = new ConditionalWrite(key, text("Ann"), WriteCondition.ABSENT);
        return machine.ask(
                (node, done) -> node.extensions().conditions().writeIf(write, w(2, STRICT), done));
    }

    /**
     * Older members do not check the senders of requests, so the new machine has to wait itself.
     */
    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "true, false"})
    void aLockAndACounterStayExact(boolean newMachineFirst, boolean membersCheckSenders) {
        Stream.of(oldN2, newN2)
                .forEach(node -> SimNodeTools.setSendsProcessName(node.host, membersCheckSenders));
        Stream.of(n1, n3, n4).forEach(this::addClient);
        story.waitUntil(clients.progress(), seconds(10));
        // Each member now forms its quorums with the n2 that it uses.
        story.slowLink(n1, n3, 300);
        story.slowLink(n1, n4, 300);
        story.slowLink(n3, n4, 300);

        if (newMachineFirst) {
            startWithNewFile(newN2, n3, n4, n1);
        } else {
            startWithNewFile(n3, n4, n1, newN2);
        }

        story.cluster().network.links().heal();
        story.waitUntil(newN2::hasCaughtUp, seconds(10));
        story.waitUntil(clients.progress(), seconds(20));
        clients.assertExact();
    }

    @Test
    void theNewMachineNamesTheMembersThatItWaitsFor() {
        startWithNewFile(newN2, n3);

        assertThat(newN2.node().status().problems())
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.subject()).isEqualTo(NodeProblem.REPLACEMENT);
                    assertThat(problem.text()).endsWith("another address for n2: n1, n4.");
                });

        startWithNewFile(n1, n4);
        assertThat(newN2.hasCaughtUp()).isTrue();
        assertThat(newN2.node().status().problems()).isEmpty();
    }

    @Test
    void theNewMachineWaitsForMembersThatHaveNotSaidWhereTheyLookForIt() {
        newN2.stopSharingRings();

        newN2.startWithFile(n1, newN2, n3, n4);

        assertThat(story.happens(newN2::hasCaughtUp, seconds(2))).isFalse();
    }

    @Test
    void theNewMachineComparesEverythingAgainIfAMemberReturnsWithTheOldAddress() {
        n1.stop();
        startWithNewFile(n3, n4, newN2);
        int owned = newN2.node().ring().ownedBy(newN2.member.id()).cardinality();
        assertThat(newN2.node().catchUp().pendingPartitions()).isLessThan(owned);

        n1.restart();
        story.waitFor(seconds(5));

        assertThat(newN2.node().catchUp().pendingPartitions()).isEqualTo(owned);
    }

    @Test
    void aMemberThatHasSwitchedStoresNoWriteOfTheOldMachine() {
        startWithNewFile(n3, n4);
        assertThat(oldN2.servesKeys()).as("n1 still uses the old machine").isTrue();

        WriteOutcome outcome =
                oldN2.ask((node, done) ->
                        node.coordinator().put(key("seat"), text("Ann"), w(3), done));

        assertThat(outcome).isNotInstanceOf(WriteOutcome.Written.class);
        assertThat(Stream.of(n3, n4))
                .allMatch(member -> member.node().store().version(key("seat")) == null);
    }

    @Test
    void aReplacedMachineDoesNotCountItsOwnCopy() {
        Key key =
                keys(0, 20).stream()
                        .filter(each -> n1.node().ring().isOwner(oldN2.member.id(), each))
                        .findFirst()
                        .orElseThrow();
        assertThat(create(n1, key)).isWritten();
        replaceN2();
        oldN2.restart();
        story.waitFor(seconds(10));

        ReadOutcome read = oldN2.ask((node, done) -> node.coordinator().get(key, r(1), done));
        WriteOutcome write =
                oldN2.ask((node, done) -> node.coordinator().put(key, text("Bob"), w(1), done));

        assertThat(read).isInstanceOf(ReadOutcome.Unavailable.class);
        assertThat(write).isNotInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void theHeaderOfARequestForDataCountsBeforeItsProcessHasNamedItsAddress() {
        BatchHeader usual = n3.node().header();
        BatchHeader ofEmptyNode =
                new BatchHeader(
                                usual.sender(),
                                usual.ringFingerprint(),
                                usual.timestamp(),
                                n3.node().failureDetector().clusterMillis(),
                                RecordCountWatermark.NONE)
                        .with(
                                usual.horizon(),
                                usual.claim(),
                                usual.incarnations(),
                                usual.deadEntryCost(),
                                false);
        RequestBatch.Item item =
                new RequestBatch.Item(1_000, Priority.CLIENT, new Request.TreeHashes(0, List.of()));
        assertThat(n1.node().failureDetector().mayAnswer(usual.sender())).isTrue();

        n1.node().admit(new RequestBatch(ofEmptyNode, List.of(item)), "new", n1.node().handler());

        assertThat(n1.node().failureDetector().mayAnswer(usual.sender())).isFalse();
    }

    @Test
    void oneMemberWithAWrongAddressDoesNotMakeANodeCatchUpAgain() {
        startWithNewFile(n3);
        story.waitFor(seconds(5));

        assertThat(oldN2.node().gossip().addresses().lookingElsewhere())
                .containsExactly(n3.member.id());
        assertThat(oldN2.node().catchUp().pendingPartitions()).isZero();
    }
}
