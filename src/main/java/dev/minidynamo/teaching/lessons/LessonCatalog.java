package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.ring.RingShares;
import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The lessons, in the order in which they should be taught. */
public final class LessonCatalog {

    private static final long HOUR_MILLIS = 3_600_000;

    /** Less than the half second from which nodes notice that a clock is ahead. */
    private static final long SMALL_SKEW_MILLIS = 400;

    /** Longer than the silence after which peers consider a node down. */
    private static final long STANDSTILL_MILLIS = 3_200;

    private static final Lesson KEYS =
            Lesson.of("keys", "4.2 and 4.3", LessonSetup.of(5), LessonCatalog::keys)
                    .about(
                            "Where a key lives",
                            "A hash decides which nodes store a key, so no central table is"
                                    + " needed.")
                    .live("/?key=" + LessonScript.KEY + "&value=soup#console")
                    .knobs("vnodes")
                    .without(
                            OptionalStoreFeature.HINTS,
                            "What if an owner is down, and no other node takes its place?",
                            "The write and the read succeeded without n5, because two of the three"
                                + " owners are enough. But n5 has no copy. Later lessons show how"
                                + " it gets one.",
                            "0ms:kill:n5");

    private static void keys(LessonScript script) {
        script.marks(
                Recording.Step.NO_RING,
                "If every node stored every key, more nodes would add no room. So each key is"
                    + " stored on only a few nodes, and every node must be able to tell on which"
                    + " ones.");
        script.marks(
                1,
                "A hash function turns each key into a number. The ring is the range of all these"
                        + " numbers, bent into a circle. This is the position of “lunch”.");
        script.marks(
                1,
                "The nodes have positions too, from hashes of their names. Each position is a"
                    + " virtual node. Each arc has the colour of the node at its clockwise end.");
        script.marks(
                2,
                "Go clockwise from “lunch”. The first node is {1}: it is the first owner of the"
                        + " key.");
        script.marks(
                4,
                "Continue until you have N = {n} different nodes: {owners}. They come first in the"
                        + " key's preference list, and each stores a copy, called a replica.");
        script.step(
                "Every node knows the ring, so a client can ask any node. {5} is the coordinator of"
                        + " this write: it sends the write to the owners.");
        script.askVisitor(
                "{5} does not own “lunch”. What does it do when a client writes this key?",
                "Refuse the write", "Store it itself", "Send it to the owners");
        script.solution("Send it to the owners");
        script.put(5, "soup");
        script.step(
                "Reads work the same way. No node is special, and there is no central table of"
                        + " keys.");
        script.get(4);
        script.settle();
        script.step(
                "Why a ring? A new node becomes the first owner only of the keys just before its"
                        + " positions. With hash modulo the number of nodes, most keys would get a"
                        + " new first owner.");
        List<Integer> places =
                IntStream.rangeClosed(1, script.order.size())
                        .boxed()
                        .sorted(Comparator.comparingDouble(script::shareOfRing))
                        .toList();
        script.step(
                "The arcs of "
                        + script.name(places.getLast())
                        + " cover "
                        + percent(script.shareOfRing(places.getLast()))
                        + " of the ring, and those of "
                        + script.name(places.getFirst())
                        + " only "
                        + percent(script.shareOfRing(places.getFirst()))
                        + ". With many positions for each node, the shares become more even. Try it"
                        + " with the slider.");
    }

    private static String percent(double share) {
        return Math.round(100 * share) + "\u00a0%";
    }

    private static final Lesson QUORUMS =
            Lesson.of("quorums", "4.5", LessonSetup.of(5), LessonCatalog::quorums)
                    .about(
                            "N, R and W",
                            "How many replicas must answer, and when a read returns an old value.")
                    .live("/?scenario=quorum-loss#scenario-quorum-loss")
                    .knobs("n", "r", "w")
                    .without(
                            OptionalStoreFeature.HINTS,
                            "What if an owner is down during the write, and no other node takes its"
                                    + " place?",
                            "n5 missed the write, and the read still returned fish. Two owners"
                                + " stored the write and two answered the read, so at least one of"
                                + " them did both.",
                            "2ms:kill:n5,60ms:start:n5");

    private static void quorums(LessonScript script) {
        script.step("“lunch” is stored on N = {n} nodes: {owners}. Its value is soup.");
        script.put(1, "soup");
        script.step(
                "Now a client writes fish. The network is slow, but the write succeeds as soon as"
                        + " the number of stored copies reaches W = {w}. This number is the write's"
                        + " quorum.");
        // The owners get the write, and answer the later read, one after the other.
        for (int place = 2; place <= script.owns(); place++) {
            script.slow(1, place, 40L * (place - 1));
            script.slow(place, script.owns(), 2L * (script.owns() - place));
        }
        script.putUntilAnswered(1, "fish");
        script.run(1);
        script.step(
                "Immediately afterwards, a client reads through {last}. Each write has a timestamp,"
                        + " its version. The client gets the newest version among the first R = {r}"
                        + " answers.");
        script.askVisitor(
                "The write has succeeded. What does a read through {last} return now?",
                "soup",
                "fish");
        script.solution("{answer}");
        script.get(script.owns());
        script.run(1);
        script.step(meeting(script));
        script.step(
                "A moment later, the slow messages arrive, and all copies are the same. The paper"
                        + " calls such a store eventually consistent.");
        script.settle();
        script.step(
                "By default, a read can be old even with R + W > N. The main causes are an"
                    + " unfinished or failed write, a node that stands in for an owner, and a wrong"
                    + " clock.");
        script.step(
                "Go back to the read, and set R = 1 and W = 1: it returns the old value. And what"
                        + " does R = 3 cost?");
    }

    private static String meeting(LessonScript script) {
        if (script.mustMeet()) {
            return "The read returns {answer}. R + W = {r+w} is more than N = {n}, so at least one"
                    + " of the answers includes the write.";
        }
        // Below an old answer, the page itself explains why R and W allow it.
        return script.answer().equals("soup")
                ? "The read returns soup, the old value! The write had not yet reached any node"
                        + " whose answer counted."
                : "The read returns {answer}, but only by luck: R + W = {r+w} is not more than N ="
                        + " {n}.";
    }

    private static final Lesson SLOPPY_QUORUM =
            Lesson.of("sloppy-quorum", "4.6", LessonSetup.of(5), LessonCatalog::sloppyQuorum)
                    .about(
                            "A node is down, and writes go on",
                            "If too few owners are up, fallback nodes take the write, and hand it"
                                    + " over later.")
                    .live("/?scenario=handoff#scenario-handoff")
                    .without(
                            OptionalStoreFeature.HINTS,
                            "What if the fallbacks keep no hints?",
                            "The sloppy write failed too, because only n3 could store it. A failed"
                                + " write is not undone: the other owners have just got fish from"
                                + " n3, when they compared their copies.");

    private static void sloppyQuorum(LessonScript script) {
        script.step("{owners} own “lunch”. Its value is soup.");
        script.put(1, "soup");
        script.step(
                "{2} and {3} are killed, so only one owner is left. The other nodes notice this.");
        script.kill(2);
        script.kill(3);
        script.run(3_000);
        script.step(
                "A client writes fish in strict mode, in which only owners count. A write needs W ="
                        + " {w} nodes, so {1} refuses it, although three nodes are running.");
        script.putStrictly(1, "fish");
        script.step(
                "{4} and {5} come next on the ring, so they stand in for the dead owners, and the"
                    + " write succeeds. They are fallbacks. A quorum that counts them is a sloppy"
                    + " quorum.");
        script.askVisitor(
                "The client repeats the write in the default mode, which is called sloppy. What"
                        + " could keep it from failing?",
                "Nothing",
                "Other nodes take the write");
        script.solution("Other nodes take the write");
        script.deliverHints(false);
        script.put(1, "fish");
        script.step(
                "Each fallback stores the write on its disk as a hint, which names the owner that"
                        + " it is for. So there are {n} copies, although two owners are down.");
        script.step(
                "{2} and {3} are back, and still have soup. This is the price of a sloppy quorum:"
                        + " if these two answer a read first, the client gets the old value.");
        script.start(2);
        script.start(3);
        script.run(200);
        script.step(
                "The fallbacks notice that the owners are back. Each sends the write to its owner,"
                    + " and deletes the hint. This first kind of repair is called hinted handoff.");
        script.deliverHints(true);
        script.await(() -> script.holdAll("fish") && !script.hasHints());
        script.settle();
    }

    private static final Lesson FAILURE_DETECTION =
            Lesson.of(
                            "failure-detection",
                            "4.8.3",
                            LessonSetup.of(3).showing(LessonMessageTopic.HEARTBEATS),
                            LessonCatalog::failureDetection)
                    .about(
                            "Who is down?",
                            "No node can know for certain. Each one judges by the answers that it"
                                    + " gets, or does not get.")
                    .live("/?scenario=gray-failure#scenario-gray-failure")
                    .without(
                            OptionalStoreFeature.HEARTBEATS,
                            "What happens without failure detection?",
                            "No node noticed the pause or the cut link. So the nodes would keep"
                                    + " sending requests that get no answer.");

    private static void failureDetection(LessonScript script) {
        script.step(
                "In the paper, nodes notice when their requests get no answer. The nodes here also"
                        + " send heartbeats: each one asks all others twice a second, “Are you"
                        + " there?”");
        script.run(600);
        script.step("{3} is paused. It is still there, but it does not answer.");
        script.pause(3, STANDSTILL_MILLIS);
        script.run(700);
        script.step(
                "The longer {3} is silent, the higher the suspicion. Once {1} suspects {3}, it"
                        + " prefers other nodes where it has a choice.");
        script.askVisitor("Can {1} know whether {3} was killed?", "Yes", "No");
        script.solution("No");
        script.await(() -> script.believes(1, 3, "suspect"));
        script.step(
                "After 2.5 seconds without an answer, {3} counts as down. {1} and {2} each decide"
                        + " this on their own.");
        script.await(() -> script.believes(1, 3, "down") && script.believes(2, 3, "down"));
        script.step("{3} is resumed. After one answer, the others consider it up again.");
        script.await(() -> !script.isPaused(3));
        script.await(() ->
                script.believes(1, 3, "up")
                        && script.believes(2, 3, "up")
                        && script.believes(3, 1, "up"));
        script.settle();
        script.step(
                "Now only the link between {1} and {2} is cut. Each considers the other down, but"
                        + " {3} reaches both.");
        script.cut(1, 2, true);
        script.await(() -> script.believes(1, 2, "down") && script.believes(2, 1, "down"));
    }

    private static final Lesson CLOCK =
            Lesson.of("clock", "6, “last write wins”", LessonSetup.of(5), LessonCatalog::clock)
                    .about(
                            "A clock that is wrong",
                            "The write with the later timestamp wins. What if a clock is ahead?")
                    .live("/?scenario=shopping-cart#scenario-shopping-cart")
                    .without(
                            OptionalStoreFeature.FIRST_ROUND,
                            "What if a strict write does not first ask for the newest timestamp?",
                            "Bob's second cake is lost too, and lunch is pie. Without asking first,"
                                    + " his write got an earlier timestamp than Ann's.");

    private static void clock(LessonScript script) {
        script.step(
                "“lunch” is an ordinary key, so the later timestamp wins. It comes from the clock"
                        + " of the node that takes the write. The value is soup.");
        script.as("Ann").put(2, "soup");
        script.step(
                "The clock of {1} is slightly ahead, which no node notices. Ann writes fish through"
                        + " {1}.");
        script.jump(1, SMALL_SKEW_MILLIS);
        script.put(1, "fish");
        script.step("A moment later, Bob writes cake through {4}. His write succeeds.");
        script.as("Bob").put(4, "cake");
        script.step(
                "Lunch is {answer}: it was written first, but has the later timestamp. Bob's cake"
                        + " is lost without an error.");
        script.askVisitor(
                "Ann wrote fish, then Bob wrote cake. What is lunch now?", "fish", "cake");
        script.solution("{answer}");
        script.get(2);
        script.settle();
        script.step(
                "A clock that is an hour ahead would win for an hour. So nodes compare their"
                        + " clocks, and one that is more than 0.5 seconds ahead refuses writes.");
        script.askVisitor(
                "If the clock of {1} jumps an hour ahead, what does {1} do with a write?",
                "Accept it", "Refuse it");
        script.solution("Refuse it");
        script.jump(1, HOUR_MILLIS);
        script.run(1_500);
        script.as("Ann").put(1, "pizza");
        script.step(
                "The clock is corrected. But a small error can still cost a write. If no write may"
                        + " be lost, use a key that keeps both values, like the shopping cart.");
        script.jump(1, -HOUR_MILLIS - SMALL_SKEW_MILLIS);
        script.run(1_500);
        script.put(1, "pizza");
        script.step(
                "Or use strict writes. Ann writes pie, and the clock of {1} is ahead again. Bob's"
                    + " strict write first asks for the newest timestamp and exceeds it: lunch is"
                    + " {answer}.");
        script.jump(1, SMALL_SKEW_MILLIS);
        script.put(1, "pie");
        script.as("Bob").putStrictly(4, "cake");
        script.get(2);
        script.settle();
    }

    private static final Lesson JOIN =
            Lesson.of("join", "4.8.1 and 4.9", LessonSetup.of(4).withSpares(1), LessonCatalog::join)
                    .about(
                            "A node joins",
                            "It takes its share of the ring, and only the data in this share"
                                    + " moves.")
                    .live("/?scenario=grow-and-shrink#scenario-grow-and-shrink")
                    .without(
                            OptionalStoreFeature.ANTI_ENTROPY,
                            "What happens without anti-entropy?",
                            "n5 is on the ring, but never gets “lunch”, because a new node finds"
                                + " its data by comparing Merkle trees. So the former owner, n2,"
                                + " has to keep its copy.");

    private static void join(LessonScript script) {
        script.step("Four nodes share the ring. {owners} own “lunch”.");
        script.put(1, "soup");
        script.step(
                "The cluster needs a fifth node. If a key's first owner were simply its hash modulo"
                        + " the number of nodes, that owner would now change for "
                        + percent(RingShares.movedByModulo(4, 5))
                        + " of all keys.");
        script.step(
                "{5} starts and asks to join. The nodes agree on a new ring and pass it on"
                        + " to each other. This is called gossip.");
        script.join();
        script.await(script::hasGrown);
        script.step(
                "On the ring, the first owner changes only on the arcs of {5}, for "
                        + percent(script.shareOfRing(5))
                        + " of all keys. This is consistent hashing.");
        script.askVisitor(
                "For which keys does the first owner change?",
                "All keys",
                "The keys on the new arcs",
                "No key");
        script.solution("The keys on the new arcs");
        script.step(
                "{5} also becomes the second or third owner of other keys, such as “lunch”. In all,"
                        + " it fetches "
                        + percent(script.shareOfCopies(5))
                        + " of the copies. All other copies stay where they are.");
        script.await(() -> script.holds(5, "soup"));
        script.step(
                "{3} no longer owns “lunch”. It checks that all owners have a copy, and then"
                        + " deletes its own.");
        script.await(() -> script.holds(3, ""));
        script.settle();
        script.step(
                "Clients could read and write all the time. With the new ring, a read returns"
                        + " {answer}.");
        script.get(1);
        script.settle();
    }

    /** A lesson without a script, for the experiments of visitors. */
    public static final Lesson OWN =
            Lesson.of("own", "", LessonSetup.of(5), _ -> {})
                    .about("Your own experiment", "An empty cluster.")
                    .knobs("n", "r", "w", "vnodes");

    public static final List<Lesson> ALL =
            List.of(
                    WhyCopiesLesson.LESSON,
                    KEYS,
                    QUORUMS,
                    SlowNodeLesson.lesson(),
                    SLOPPY_QUORUM,
                    RepairLessons.READ_REPAIR,
                    RepairLessons.MERKLE_TREES,
                    RepairLessons.DELETE,
                    FAILURE_DETECTION,
                    RepairLessons.CART,
                    RepairLessons.VECTOR_CLOCKS,
                    CLOCK,
                    JOIN,
                    LastSeatLesson.lesson());

    private LessonCatalog() {}
}
