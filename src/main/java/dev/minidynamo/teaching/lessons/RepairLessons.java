package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.List;
import java.util.stream.IntStream;

/** The lessons about replicas that differ, and how they become equal again. */
final class RepairLessons {

    private RepairLessons() {}

    static final Lesson READ_REPAIR =
            Lesson.of("read-repair", "5", LessonSetup.of(3), RepairLessons::readRepair)
                    .about("A read that repairs", "A read finds old copies and updates them.")
                    .live("/?scenario=read-repair#scenario-read-repair")
                    .without(
                            OptionalStoreFeature.READ_REPAIR,
                            "What happens without read repair?",
                            "The read returned fish, but n2 kept soup. It got fish only now, when"
                                + " the nodes compared all their copies. The next lesson shows how"
                                + " they do that.");

    private static void readRepair(LessonScript script) {
        script.step("{owners} store “lunch”. Its value is soup.");
        script.put(1, "soup");
        script.step(
                "{3} cannot be reached for a moment, and misses a write. There is no spare node"
                        + " here, so {1} itself keeps the hint for {3}.");
        missWrite(script);
        script.step(
                "A hint can be lost: it expires in a long outage, or its node runs out of room or"
                    + " loses its disk. This lesson deletes the hint. When {3} is back, it still"
                    + " has soup.");
        script.cut(3, false);
        script.dropHints(3);
        script.run(1_500);
        script.step(
                "A client reads. {1} compares the answers and returns the newest one: {answer}.");
        script.askVisitor(
                "{1} has fish, {3} has soup. What does a read return?", "fish", "soup", "Both");
        script.solution("{answer}");
        script.get(1);
        script.step(
                "{1} has seen that the copy on {3} is old, and sends {3} the new value. This second"
                        + " kind of repair is called read repair.");
        script.await(() -> script.holds(3, "fish"));
        script.settle();
        script.step(
                "A hint helps only if it survives, and read repair only if somebody reads the key."
                    + " So a third kind of repair must find all other old copies. The next lesson"
                    + " shows it.");
    }

    /** Cuts off the third owner, writes fish, and waits until another node keeps a hint for it. */
    private static void missWrite(LessonScript script) {
        script.deliverHints(false);
        script.cut(3, true);
        script.put(1, "fish");
        script.await(script::hasHints);
    }

    static final Lesson MERKLE_TREES =
            Lesson.of(
                            "merkle-trees",
                            "4.7",
                            LessonSetup.of(3)
                                    .showing(LessonMessageTopic.DATA, LessonMessageTopic.TREES),
                            RepairLessons::merkleTrees)
                    .about(
                            "Two Merkle trees",
                            "How two nodes find the one key that differs, with very few messages.")
                    .live("/?scenario=cold-keys#scenario-cold-keys")
                    .without(
                            OptionalStoreFeature.ANTI_ENTROPY,
                            "What happens without anti-entropy?",
                            "n2 still has soup. Its hint is lost and nobody reads the key, so"
                                    + " nothing else finds the old copy. Without anti-entropy, the"
                                    + " copies may never become equal.");

    private static void merkleTrees(LessonScript script) {
        script.step(
                "{3} has missed a write, the hint is lost, and nobody reads that key. To find the"
                    + " old copy, the nodes could send each other all their keys, but there can be"
                    + " millions.");
        script.put(1, "soup");
        missWrite(script);
        script.cut(3, false);
        script.dropHints(3);
        script.run(1_500);
        script.step(
                "Instead, each node keeps a Merkle tree. Each hash in it is computed from the"
                    + " hashes below it. So the top hash, the root, depends on every key that two"
                    + " nodes both own.");
        script.trees(
                "{3} asks {peer} for its root. If the nodes were equal, this one hash would be all"
                        + " that they compare. But the roots differ, so at least one key differs.");
        script.compare(3);
        script.await(() -> script.comparedUpTo(0));
        script.trees(
                "The ring is cut into small equal ranges. Here, “partition” means such a range, not"
                        + " a split. The partitions form "
                        + children(0)
                        + " groups, and the hash of only one group differs.");
        script.askVisitor(
                "The roots differ. What should {3} do next?",
                "Fetch all keys", "Compare the hashes below");
        script.solution("Compare the hashes below");
        script.await(() -> script.comparedUpTo(1));
        script.trees(
                "Where two hashes are equal, so is everything below them. So {3} continues only in"
                        + " this group. Of its "
                        + children(1)
                        + " partitions, one differs.");
        script.await(() -> script.comparedUpTo(2));
        script.trees(
                "A partition is cut into "
                        + children(2)
                        + " leaves. The hash of a leaf is computed from its keys and their"
                        + " versions. One leaf differs.");
        script.await(() -> script.comparedUpTo(3));
        script.trees("{3} asks for the keys of this leaf only. The key that differs is “lunch”!");
        script.await(() -> script.comparedUpTo(4));
        script.step(
                "{3} fetches this one value. Nodes compare their trees regularly. This third kind"
                    + " of repair, anti-entropy, finds every old copy, but usually later than the"
                    + " other two.");
        script.await(() -> script.holds(3, "fish"));
        script.settle();
        script.trees(
                "This run compared "
                        + script.hashesCompared()
                        + " hashes for the lesson's "
                        + script.keyCount()
                        + " keys, which saves nothing. But one difference among a million keys"
                        + " takes only "
                        + (1
                                + IntStream.range(0, MerkleTree.LEAF_LEVEL)
                                        .map(RepairLessons::children)
                                        .sum())
                        + " hashes and one leaf of about "
                        + 1_000_000 / MerkleTree.LEAVES
                        + " keys.");
    }

    /** Returns the number of hashes below each hash of one level of a Merkle tree. */
    private static int children(int level) {
        return MerkleTree.width(level + 1) / MerkleTree.width(level);
    }

    static final Lesson DELETE =
            Lesson.of(
                            "delete",
                            "4.6, and what it leaves open",
                            LessonSetup.of(3)
                                    .showing(
                                            LessonMessageTopic.DATA,
                                            LessonMessageTopic.HOUSEKEEPING),
                            RepairLessons::delete)
                    .about(
                            "A delete that stays deleted",
                            "Why a store must remember which keys were deleted.")
                    .live("/?scenario=tombstone#scenario-tombstone")
                    .without(
                            OptionalStoreFeature.TOMBSTONES,
                            "What if a delete just removes the value?",
                            "The deleted soup is back on all three nodes. Without a tombstone, the"
                                + " other nodes looked as if they had missed a write, so they were"
                                + " repaired with the old value.");

    private static void delete(LessonScript script) {
        script.step("{owners} store “lunch”. Its value is soup.");
        script.put(1, "soup");
        script.step("{3} is killed.");
        script.kill(3);
        script.run(3_000);
        script.step(
                "A client deletes lunch. The other nodes do not just remove the value. They store a"
                        + " marker that says “deleted”: a tombstone.");
        script.deliverHints(false);
        script.delete(1);
        script.step(
                "{3} is back and still has soup. If the other nodes had no tombstone, soup would"
                        + " now spread to them again.");
        script.start(3);
        script.run(200);
        script.step("The tombstone is newer than soup, so it wins: {3} stores the tombstone too.");
        script.askVisitor(
                "{3} has soup, the other nodes have a tombstone. Which one wins?",
                "soup", "The tombstone");
        script.solution("The tombstone");
        script.deliverHints(true);
        script.await(() -> script.holds(3, "deleted") && !script.hasHints());
        script.settle();
        script.step(
                "After a grace period, the nodes ask each other whether they have the tombstone."
                        + " All of them do, so all can remove it.");
        script.await(() -> script.holds(1, "") && script.holds(2, "") && script.holds(3, ""));
        script.settle();
    }

    static final Lesson CART =
            Lesson.of(
                            "shopping-cart",
                            "4.4 and 6.3",
                            LessonSetup.of(5).ofCart(),
                            RepairLessons::cart)
                    .about(
                            "The shopping cart",
                            "Two people write at the same time, and neither write may be lost.")
                    .live("/?scenario=shopping-cart#scenario-shopping-cart")
                    .without(
                            OptionalStoreFeature.SIBLINGS,
                            "What if only the later write is kept?",
                            "Ann read only the bread. Her milk was lost when the network worked"
                                    + " again, although her write had succeeded.");

    private static void cart(LessonScript script) {
        script.step(
                "{owners} own Ann's cart. The network splits: {1} and {4} are cut off from the"
                        + " other three nodes.");
        split(script, true);
        script.run(3_000);
        script.step(
                "Ann adds milk through {1}. Neither of the other owners can be reached, so {4}"
                        + " takes the write in place of one of them.");
        script.as("Ann").put(1, "milk");
        script.step("On the other side, Bob adds bread through {2}. He cannot see the milk.");
        script.as("Bob").put(2, "bread");
        script.step(
                "The network works again. The versions show that neither write is based on the"
                        + " other, so the owners keep both values.");
        script.askVisitor(
                "One side has milk, the other has bread. What is in the cart once the network works"
                        + " again?",
                "milk",
                "bread",
                "Both");
        script.solution("Both");
        split(script, false);
        script.await(() -> script.holdAll("milk + bread") && !script.hasHints());
        script.settle();
        script.step(
                "Ann reads the cart, and gets both values. She also gets a context, which says"
                        + " which versions she has seen.");
        script.as("Ann").get(3);
        script.settle();
        script.step(
                "Ann's app merges the two carts and writes the result with this context. So the new"
                        + " value replaces both.");
        script.merge(3, "milk,bread");
        script.await(() -> script.holdAll("milk,bread"));
        script.step(
                "An ordinary key would have kept only the later write. The file nodes.json lists"
                        + " which keys keep both.");
    }

    private static void split(LessonScript script, boolean cut) {
        for (int other : List.of(2, 3, 5)) {
            script.cut(1, other, cut);
            script.cut(4, other, cut);
        }
    }

    static final Lesson VECTOR_CLOCKS =
            Lesson.of(
                            "vector-clocks",
                            "4.4, Figure 3",
                            LessonSetup.of(3).ofCart(),
                            RepairLessons::vectorClocks)
                    .about(
                            "Vector clocks",
                            "Counters show whether one version replaces the other, or both must"
                                    + " stay.")
                    .live("/?key=cart/ann&value=milk#console")
                    .without(
                            OptionalStoreFeature.SIBLINGS,
                            "What if only the later write is kept?",
                            "D4 replaced D3, although Bob had never seen D3. So Ann's write was"
                                + " lost without an error, and her last read returned only D4.");

    private static void vectorClocks(LessonScript script) {
        script.step(
                "This is Figure 3 of the paper. {1} takes the first write of a cart, D1, and sets"
                        + " its counter to 1. The counters of all nodes form a vector clock.");
        script.as("Ann").put(1, "D1");
        script.step(
                "Ann reads D1 and writes D2, again through {1}. The counter is now 2, which"
                        + " shows that D2 is based on D1. So D2 replaces D1.");
        script.get(1);
        script.settle();
        script.merge(1, "D2");
        script.step(
                "Ann and Bob both read D2. Then the link between {2} and {3} is cut, and Ann writes"
                        + " D3 through {2}.");
        script.as("Bob").get(1);
        script.settle();
        script.as("Ann").get(1);
        script.settle();
        script.cut(2, 3, true);
        script.merge(2, "D3");
        script.step(
                "Bob writes D4 through {3}. D3 and D4 each have a counter that the"
                        + " other lacks, so neither is based on the other.");
        script.askVisitor(
                "Bob has read only D2, and now writes D4. Which value replaces the other?",
                "D3",
                "D4",
                "Neither");
        script.solution("Neither");
        script.as("Bob").merge(3, "D4");
        script.step(
                "All nodes can reach each other again. Neither D3 nor D4 replaces the other, so the"
                        + " nodes keep both.");
        script.cut(2, 3, false);
        script.await(() -> script.holdAll("D3 + D4") && !script.hasHints());
        script.settle();
        script.step(
                "Ann reads both and writes D5. It includes both counters, so it replaces both.");
        script.as("Ann").get(1);
        script.settle();
        script.merge(1, "D5");
        script.await(() -> script.holdAll("D5"));
    }
}
