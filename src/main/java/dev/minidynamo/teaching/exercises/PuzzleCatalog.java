package dev.minidynamo.teaching.exercises;

import dev.minidynamo.teaching.exercises.Puzzle.Setup;
import dev.minidynamo.teaching.lessons.LessonScript;
import dev.minidynamo.teaching.lessons.LessonSetup;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The puzzles, the easiest first. */
public final class PuzzleCatalog {

    private static final LessonSetup THREE = LessonSetup.of(3);

    public static final List<Puzzle> ALL =
            List.of(
                    new Puzzle(
                            "refused",
                            "A write fails",
                            "Every write needs all three nodes here: N = 3 and W = 3. Make a write"
                                    + " fail while two nodes are up.",
                            2,
                            "Stop one node first, and then send a write to another one.",
                            "With W = N, one dead owner stops a write, unless a spare node stands"
                                + " in for it. This cluster has no spare node. Most services at"
                                + " Amazon used N = 3, R = 2 and W = 2 (§6): two nodes are enough.",
                            "quorums",
                            new Setup(THREE.with(Map.of("w", 3)), Set.of(), _ -> {}),
                            PuzzleGoals::refused),
                    new Puzzle(
                            "both",
                            "Two values at once",
                            "The key “cart/ann” keeps concurrent writes. Make it hold two values at"
                                    + " the same time.",
                            2,
                            "A write replaces only what its client has read. What if two clients"
                                    + " write without reading?",
                            "A write replaces only what its client has read. Neither client had"
                                    + " read the other's value, so the store keeps both, and the"
                                    + " next reader merges them (§4.4).",
                            "vector-clocks",
                            new Setup(THREE.ofCart(), Set.of(), _ -> {}),
                            PuzzleGoals::both),
                    new Puzzle(
                            "caught-up",
                            "Caught up without a hint",
                            "Lunch is soup, and hints are off. Make a node miss a write and get it"
                                    + " later, although nobody reads.",
                            3,
                            "A node that is down misses every write. What does it do once it is"
                                    + " back?",
                            "Nodes compare hash trees of their keys all the time. So they find and"
                                    + " fetch what they lack, even if nobody reads the key"
                                    + " (§4.7).",
                            "merkle-trees",
                            new Setup(
                                    THREE, Set.of(OptionalStoreFeature.HINTS), PuzzleCatalog::soup),
                            PuzzleGoals::caughtUp),
                    new Puzzle(
                            "back",
                            "A deleted value comes back",
                            "Lunch is soup. Here, nodes forget a delete at once, and keep no hint"
                                    + " of it. Make soup come back after a client has deleted it.",
                            3,
                            "One node must miss the delete, so the order of your acts matters.",
                            "Without a mark of the delete, nobody can tell an old copy from a new"
                                    + " value. So real nodes keep such a mark, a tombstone, until"
                                    + " all of them have it. The Dynamo paper does not describe"
                                    + " this.",
                            "delete",
                            new Setup(
                                    THREE,
                                    Set.of(OptionalStoreFeature.TOMBSTONES),
                                    PuzzleCatalog::soup),
                            PuzzleGoals::back),
                    new Puzzle(
                            "lost",
                            "Written, and lost",
                            "One copy is enough for a write here: W = 1. n2 is down. Make a value"
                                    + " disappear from all nodes after a client was told that it is"
                                    + " written.",
                            3,
                            "A write that only one node stores is on only one disk.",
                            "With W = 1 the client has its answer while only one disk has the"
                                    + " value. If that disk fails, the value is gone. A higher W"
                                    + " costs time and makes this less likely (§6).",
                            "quorums",
                            new Setup(THREE.with(Map.of("w", 1)), Set.of(), PuzzleCatalog::oneDown),
                            PuzzleGoals::lost),
                    new Puzzle(
                            "one-left",
                            "Both written, one left",
                            "W = 1, n2 is down, and n1 and n3 cannot reach each other. Let two"
                                    + " clients write, both with success, and make one of the two"
                                    + " values disappear.",
                            3,
                            "Write on both sides of the cut link, and then let the two nodes meet.",
                            "Neither node knew of the other's write. For an ordinary key the higher"
                                    + " timestamp wins, and the other value is lost: “last write"
                                    + " wins” (§6.1). Keys like “cart/ann” keep both.",
                            "shopping-cart",
                            new Setup(THREE.with(Map.of("w", 1)), Set.of(), PuzzleCatalog::apart),
                            PuzzleGoals::oneLeft),
                    new Puzzle(
                            "old",
                            "Old, although R + W > N",
                            "Lunch is soup on n1, n3 and n5. The network is split: n1 and n3 reach"
                                    + " only each other. R + W = 4 is more than N = 3. Make a read"
                                    + " return an old value anyway.",
                            2,
                            "The larger side can take a write without n1 and n3. Which side should"
                                    + " the read ask?",
                            "If R + W > N, a read asks at least one node that has the latest write,"
                                    + " as long as the key's own nodes answer. Here some of them"
                                    + " could not be reached, and other nodes took their place: a"
                                    + " sloppy quorum. The store stays available, but a read can"
                                    + " return an old value (§4.6).",
                            "sloppy-quorum",
                            new Setup(LessonSetup.of(5), Set.of(), PuzzleCatalog::split),
                            PuzzleGoals::old));

    private PuzzleCatalog() {}

    // ---- scripts that run before the visitor takes over

    private static void soup(LessonScript script) {
        script.put(1, "soup");
    }

    private static void oneDown(LessonScript script) {
        script.kill(3);
        script.wait3Seconds();
    }

    private static void apart(LessonScript script) {
        script.cut(1, 2, true);
        oneDown(script);
    }

    private static void split(LessonScript script) {
        soup(script);
        for (int other : List.of(2, 4, 5)) {
            script.cut(1, other, true);
            script.cut(3, other, true);
        }
        script.wait3Seconds();
    }
}
