package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.dashboard.scenario.MissedWritesScenario.Repair;

import java.util.List;

/** All scenarios, in the order in which the page shows them: roughly, the short ones first. */
final class ScenarioCatalog {

    static final List<Scenario> ALL =
            List.of(
                    new Scenario(
                            "read-repair",
                            "Read repair",
                            "A replica missed writes, the hints for them are lost, and anti-entropy"
                                    + " is paused. Reading a key repairs its copy on the replica.",
                            List.of("P4"),
                            35,
                            "read-repair",
                            operations -> new MissedWritesScenario(operations, Repair.READS)),
                    new Scenario(
                            "shopping-cart",
                            "The shopping cart",
                            "One client adds milk on one side of a split network, another adds"
                                    + " bread on the other side. A cart keeps both until a client"
                                    + " merges them. An ordinary key loses one write.",
                            List.of("P14"),
                            40,
                            "shopping-cart",
                            ShoppingCartScenario::new),
                    new Scenario(
                            "last-seat",
                            "The last seat",
                            "Ann and Bob both read that a seat is free, and both book it. Without a"
                                + " condition, both bookings succeed. With a condition, only one"
                                + " does.",
                            List.of("P18"),
                            45,
                            "last-seat",
                            LastSeatScenario::new),
                    new Scenario(
                            "quorum-loss",
                            "Too few nodes",
                            "With fewer than W nodes, a write gets 503, and the answer says whether"
                                    + " it may still appear. Writes succeed again as soon as enough"
                                    + " nodes are back.",
                            List.of("P2", "P3"),
                            40,
                            "why",
                            QuorumLossScenario::new),
                    new Scenario(
                            "cold-keys",
                            "Cold keys",
                            "A replica missed writes, the hints for them are lost, and no client"
                                + " reads the keys. Anti-entropy alone brings the replica all of"
                                + " them.",
                            List.of("P4"),
                            40,
                            "merkle-trees",
                            operations ->
                                    new MissedWritesScenario(operations, Repair.ANTI_ENTROPY)),
                    new Scenario(
                            "gray-failure",
                            "Gray failure",
                            "The other nodes stop waiting for a paused node within seconds, so"
                                    + " writes stay fast. The node catches up when it is resumed.",
                            List.of("P4", "P12"),
                            40,
                            "failure-detection",
                            GrayFailureScenario::new),
                    new Scenario(
                            "tombstone",
                            "A delete that stays deleted",
                            "A replica that was down during a delete comes back with the old"
                                    + " values. Handoff, read repair and anti-entropy do not spread"
                                    + " them: the keys stay deleted.",
                            List.of("P4", "P7"),
                            45,
                            "delete",
                            TombstoneScenario::new),
                    new Scenario(
                            "durability",
                            "Everything dies at once",
                            "All nodes get SIGKILL in the middle of writing. After the restart,"
                                + " every acknowledged write can be read. A snapshot shortens the"
                                + " replay of the log.",
                            List.of("P1", "P2"),
                            50,
                            "log",
                            DurabilityScenario::new),
                    new Scenario(
                            "grow-and-shrink",
                            "Grow and shrink",
                            "Under load, a node joins and leaves again. No request fails, no key is"
                                    + " lost, and only the keys move that the ring assigns to other"
                                    + " nodes.",
                            List.of("P1", "P3", "P4"),
                            60,
                            "join",
                            GrowAndShrinkScenario::new),
                    new Scenario(
                            "quorums",
                            "Compare quorums",
                            "Requests with several choices of R and W meet a healthy cluster, a"
                                    + " slow node, a split and a dead node. A table shows how many"
                                    + " fail, how many reads are old, and how long they take.",
                            List.of("P3", "P5"),
                            70,
                            "quorums",
                            CompareQuorumsScenario::new),
                    new Scenario(
                            "handoff",
                            "Sloppy quorum and hinted handoff",
                            "Too few owners of a key are up, so a strict write is refused. A sloppy"
                                    + " write succeeds, because a fallback keeps it as a hint, and"
                                    + " delivers it when the owner is back.",
                            List.of("P2", "P3", "P4"),
                            75,
                            "sloppy-quorum",
                            HandoffScenario::new));

    private ScenarioCatalog() {}
}
