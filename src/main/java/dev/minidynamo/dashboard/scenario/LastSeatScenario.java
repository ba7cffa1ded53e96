package dev.minidynamo.dashboard.scenario;

import static dev.minidynamo.api.ScenarioKeyNames.withoutRun;

import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.console.ExplainedRequest;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Two clients book a seat that both have read as free: first without a condition, then with one.
 */
final class LastSeatScenario implements Scenario.Script {

    private static final String FREE = "free";

    /** A client, and the node that coordinates its requests. */
    private record Customer(String name, String node) {}

    private final ScenarioOperations operations;
    private final ScenarioCluster cluster;
    private final Customer ann;
    private final Customer bob;
    private final String plainSeat;
    private final String guardedSeat;
    private final Map<Customer, String> readVersions = new HashMap<>();

    LastSeatScenario(ScenarioOperations operations) {
        this.operations = operations;
        this.cluster = operations.cluster();
        this.ann = new Customer("Ann", cluster.nodes().getFirst());
        this.bob = new Customer("Bob", cluster.nodes().getLast());
        this.plainSeat = operations.key("seat-1");
        this.guardedSeat = operations.key("seat-2");
    }

    @Override
    public List<ScenarioStep> steps() {
        return List.of(
                new ScenarioStep(
                        "Ann and Bob both read that seat-1 is free",
                        "Both reads are strict, and both are correct.",
                        this::offerPlainSeat),
                new ScenarioStep(
                        "Ann books seat-1",
                        "The owners store Ann. Bob still believes that the seat is free.",
                        () -> bookWithoutCondition(ann)),
                new ScenarioStep(
                        "Bob books seat-1 too",
                        "Bob replaces Ann, and both were told that they have the seat. A quorum"
                                + " does not check what a client has read.",
                        () -> bookWithoutCondition(bob)),
                new ScenarioStep(
                        "Ann and Bob both read that seat-2 is free",
                        "This time, each of them keeps the version that the read returns.",
                        this::offerGuardedSeat),
                new ScenarioStep(
                        "Ann books seat-2, only if it is unchanged",
                        "The seat still has the version that Ann has read, so the owners store"
                                + " Ann.",
                        this::annWins),
                new ScenarioStep(
                        "Bob books seat-2, only if it is unchanged",
                        "The seat has changed since Bob read it. He gets 412, and Ann keeps the"
                                + " seat.",
                        this::bobLoses),
                new ScenarioStep(
                        "Compare the two seats",
                        "Each seat ends with one name, but only the condition has prevented a"
                                + " double booking.",
                        this::compare));
    }

    private void offerPlainSeat() throws InterruptedException {

        operations.show(List.of(plainSeat));
        operations.checkStored(
                plainSeat, cluster.write(ann.node, plainSeat, FREE, QuorumChoice.STRICT));
        bothRead(plainSeat);
    }

    private void offerGuardedSeat() {
        operations.show(List.of(plainSeat, guardedSeat));
        ExplainedRequest offer =
                cluster.write(
                        ann.node,
                        guardedSeat,
                        FREE,
                        "",
                        QuorumChoice.STRICT,
                        ConditionHeader.IF_ABSENT);
        operations.check(
                offer.succeeded(),
                "The cluster did not accept a conditional write. " + offer.why());

        bothRead(guardedSeat);
    }

    private void bothRead(String seat) {
        for (Customer customer : List.of(ann, bob)) {
            ExplainedRequest read = read(customer, seat, FREE);
            readVersions.put(customer, read.version());
            String request =
                    "%s reads %s through %s (strict)"
                            .formatted(customer.name, withoutRun(seat), customer.node);
            operations.show(ScenarioExchange.of(seat, request, read));
        }
        operations.evidence("both reads returned “free”");
    }

    private void bookWithoutCondition(Customer customer) {
        operations.checkStored(plainSeat, book(customer, plainSeat, null));
        read(customer, plainSeat, customer.name);
        operations.evidence("the booking succeeded, and the seat is " + customer.name + "'s");
    }

    private void annWins() {
        operations.checkStored(guardedSeat, bookIfUnchanged(ann));
        read(ann, guardedSeat, ann.name);
        operations.evidence("the booking succeeded, and the seat is Ann's");
    }

    private void bobLoses() {
        ExplainedRequest booking = bookIfUnchanged(bob);
        operations.check(
                booking.status() == 412,
                ScenarioExchange.describe("write", guardedSeat, booking)
                        + " It should have got 412.");
        read(bob, guardedSeat, ann.name);
        operations.evidence("the booking got 412, and the seat is still Ann's");
    }

    private void compare() {
        showSeat(
                plainSeat,
                bob,
                "Without a condition, Ann and Bob were both told that they have the seat.");
        showSeat(guardedSeat, ann, "With a condition, only Ann was told that she has the seat.");
        operations.evidence("seat-1 is Bob's, although Ann booked it too, and seat-2 is Ann's");
    }

    private void showSeat(String seat, Customer holder, String explanation) {
        ExplainedRequest read = read(holder, seat, holder.name);
        operations.show(
                ScenarioExchange.of(seat, "Get " + withoutRun(seat) + " (strict)", read)
                        .compared(explanation, List.of()));
    }

    private ExplainedRequest bookIfUnchanged(Customer customer) {
        String version = Objects.requireNonNull(readVersions.get(customer));
        return book(customer, guardedSeat, ConditionHeader.ifMatch('"' + version + '"'));
    }

    private ExplainedRequest book(
            Customer customer, String seat, @Nullable ConditionHeader condition) {
        ExplainedRequest write =
                cluster.write(
                        customer.node, seat, customer.name, "", QuorumChoice.STRICT, condition);
        String request =
                customer.name
                        + " books "
                        + withoutRun(seat)
                        + (condition == null ? "" : " if unchanged")
                        + " (strict)";
        operations.show(ScenarioExchange.of(seat, request, write));
        return write;
    }

    private ExplainedRequest read(Customer customer, String seat, String expected) {
        ExplainedRequest read = cluster.read(customer.node, seat, QuorumChoice.STRICT);
        operations.check(
                read.values().equals(List.of(expected)),
                "A read of %s returned %s instead of [%s]."
                        .formatted(seat, read.values(), expected));
        return read;
    }

    @Override
    public String result() {
        return "Without a condition, both bookings of seat-1 succeeded, and Ann's was lost. With a"
                + " condition, Ann got seat-2, and Bob got 412.";
    }
}
