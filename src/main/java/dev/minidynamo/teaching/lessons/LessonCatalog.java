package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.LessonMessageTopic;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.List;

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
                            "What if an owner is down during the write, and no node keeps a hint"
                                    + " for it?",
                            "0ms:kill:n5");

    private static void keys(LessonScript script) {
        script.marks(
                0,
                "Each node has several positions on the ring, its virtual nodes. Hashes of the"
                        + " node's name determine them.");
        script.marks(1, "The key is hashed too. This is the position of “lunch”.");
        script.marks(
                2,
                "Go clockwise from there. The first node is {1}: it is the first owner of the"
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
                "Each node's share of all copies: {shares}. Give the nodes more positions with the"
                        + " slider, and the shares become more even.");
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
                            "What if an owner is down during the write, and no node keeps a hint"
                                    + " for it?",
                            "2ms:kill:n5,60ms:start:n5");

    private static void quorums(LessonScript script) {
        script.step("“lunch” is stored on N = {n} nodes: {owners}. Its value is soup.");
        script.put(1, "soup");
        script.step(
                "Now a client writes fish. The network is slow, but the write succeeds as soon as W"
                        + " = {w} nodes have stored it. This number is the write's quorum.");
        // The owners get the write, and answer the later read, one after the other.
        for (int place = 2; place <= script.owns(); place++) {
            script.slow(1, place, 40L * (place - 1));
            script.slow(place, script.owns(), 2L * (script.owns() - place));
        }
        script.putUntilAnswered(1, "fish");
        script.run(1);
        script.step(
                "Immediately afterwards, a client reads through {last}. It gets the newest of the"
                        + " first R = {r} answers.");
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
                            "Another node takes the write and keeps a hint for the node that is"
                                    + " down.")
                    .live("/?scenario=handoff#scenario-handoff")
                    .without(
                            OptionalStoreFeature.HINTS,
                            "Without hints, the node keeps its old copy until the nodes compare"
                                    + " their copies.");

    private static void sloppyQuorum(LessonScript script) {
        script.step("{owners} own “lunch”. Its value is soup.");
        script.put(1, "soup");
        script.step("{2} is killed. The other nodes notice this.");
        script.kill(2);
        script.run(3_000);
        script.step(
                "A client writes fish. {4} is next on the ring, so it takes the write instead of"
                        + " {2}. A quorum that counts such a substitute is a sloppy quorum.");
        script.askVisitor(
                "{2} owns “lunch”, but is down. What happens to a write?",
                "It fails", "It waits for {2}", "Another node takes it");
        script.solution("Another node takes it");
        script.deliverHints(false);
        script.put(1, "fish");
        script.step(
                "{4} stores the write on its disk as a hint for {2}. So there are {n} copies,"
                        + " although an owner is down.");
        script.step("{2} is back, but its copy is old.");
        script.start(2);
        script.run(200);
        script.step(
                "{4} notices this, sends the write to {2} and deletes the hint. This is called"
                        + " hinted handoff.");
        script.deliverHints(true);
        script.await(() -> script.holds(2, "fish") && !script.hasHints());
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
                            "Without failure detection, no node notices this.");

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
                            "Without the first round of a strict write, Bob's second cake is lost"
                                    + " too.");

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
                            "Without anti-entropy, the new node never gets its data.");

    private static void join(LessonScript script) {
        script.step("Four nodes share the ring. {owners} own “lunch”.");
        script.put(1, "soup");
        script.step(
                "A fifth node starts and asks to join. The nodes agree on a new ring and pass it on"
                        + " to each other. This is called gossip.");
        script.join();
        script.await(script::hasGrown);
        script.step(
                "The new node owns parts of its neighbours' ranges and fetches the data in them. No"
                        + " other data moves, thanks to consistent hashing.");
        script.askVisitor(
                "How much of the stored data has to move?",
                "All of it",
                "Only what the new node owns",
                "None of it");
        script.solution("Only what the new node owns");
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
