package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.ring.RingShares;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.recording.MessagePurpose;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.Comparator;
import java.util.List;

/** The lessons about consistent hashing. */
final class RingLessons {

    private RingLessons() {}

    static final Lesson KEYS =
            Lesson.of("keys", "4.2 and 4.3", LessonSetup.of(5), RingLessons::keys)
                    .about(
                            "Where a key lives",
                            "A hash decides which nodes store a key, so no central table is"
                                    + " needed.")
                    .live("/?key=" + LessonScript.KEY + "&value=soup#console")
                    .knobs("vnodes")
                    .without(
                            OptionalStoreFeature.HINTS,
                            "What if an owner is down, and no other node takes its place?",
                            RingLessons::keysWithoutAnOwner);

    private static void keys(LessonScript script) {
        script.explain(
                "If every node stored every key, more nodes would add no room. So each key is"
                    + " stored on only a few nodes, and every node must be able to tell on which"
                    + " ones.");
        script.mark(Recording.Step.NO_RING);

        script.explain(
                "A hash function turns each key into a number. The ring is the range of all these"
                        + " numbers, bent into a circle. This is the position of “lunch”.");
        script.mark(1);

        script.explain(
                "The nodes have positions too, from hashes of their names. Each position is a"
                    + " virtual node. Each arc has the colour of the node at its clockwise end.");
        script.mark(1);

        script.step(
                "Go clockwise from “lunch”. The first node is {1}: it is the first owner of the"
                        + " key.");
        script.mark(2);

        script.step(
                "Continue until you have N = {n} different nodes: {owners}. They come first in the"
                        + " key's preference list, and each stores a copy, called a replica.");

        script.step(
                "Every node knows the ring, so a client can ask any node. {5} is the coordinator of"
                        + " this write: it sends the write to the owners.");
        script.ask(
                        "{5} does not own “lunch”. What does it do when a client writes this key?",
                        "Send it to the owners",
                        "Refuse the write",
                        "Store it itself",
                        "Send it to the owners")
                .up(5);
        script.put(5, "soup");
        script.expect().ownersHold("soup");

        script.step(
                "Reads work the same way. No node is special, and there is no central table of"
                        + " keys.");
        script.get(4, "soup");

        script.explain(
                "Why a ring? A new node becomes the first owner only of the keys just before its"
                    + " positions. With hash modulo the number of nodes, most keys would get a new"
                    + " first owner.");

        compareShares(script);
        shareTheWorkOfADeadNode(script);
    }

    private static void compareShares(LessonScript script) {
        script.step(
                "The arcs of {most} cover {largest}\u00a0% of the ring, and those of {least} only"
                        + " {smallest}\u00a0%. With many positions for each node, the shares become"
                        + " more even. Try it with the slider.");
        List<Fact.Share> shares =
                script.cluster.members().stream()
                        .map(node -> script.facts.share(script.stepFrom, node.index, false))
                        .sorted(Comparator.comparingInt(Fact.Share::percent))
                        .toList();
        script.let("most", script.facts.nodeName(shares.getLast().node()));
        script.let("largest", shares.getLast().percent());
        script.let("least", script.facts.nodeName(shares.getFirst().node()));
        script.let("smallest", shares.getFirst().percent());
        script.expect().that(shares.getFirst()).that(shares.getLast());
    }

    private static void shareTheWorkOfADeadNode(LessonScript script) {
        Fact.Successors next = script.facts.successors(script.stepFrom, script.index(1));
        script.step(
                "When a node dies, each of its arcs falls to the next node clockwise. "
                        + (next.nodes().size() > 1
                                ? "So {next} would share the work of {1}. With one position, one"
                                        + " neighbour would get it all."
                                : "So {next} would get all the work of {1}. With more positions,"
                                        + " several nodes would share it."));
        script.let("next", script.names(next.nodes()));
        script.expect().that(next);
    }

    private static void keysWithoutAnOwner(LessonScript script) {
        script.step(
                "{owners} own “lunch”, and {2} is killed. Hints are off, so no other node will take"
                        + " its place.");
        script.kill(2);
        script.wait3Seconds();

        script.step(
                "A client writes soup through {5}. {1} and {3} store it, and the write succeeds,"
                        + " because two of the three owners are enough.");
        script.ask(
                        "One of the three owners is down. What happens to a write?",
                        "It succeeds",
                        "It succeeds",
                        "It fails")
                .up(1, 3)
                .down(2);
        script.put(5, "soup");
        script.expect().holds("soup", 1, 3).down(2).noHints();

        script.step("A read through {4} returns soup. It does not need the third owner either.");
        script.get(4, "soup");
        script.expect().holds("soup", 1, 3).up(1, 3).down(2);

        script.step(
                "{2} is back, but it has no copy, and no node keeps one for it. Later lessons show"
                        + " how it gets one.");
        script.start(2);
        script.run(200);
        script.expect().holds(HeldValue.NOTHING, 2).noHints();
    }

    static final Lesson JOIN =
            Lesson.of("join", "4.8.1 and 4.9", LessonSetup.of(4).withSpares(1), RingLessons::join)
                    .about(
                            "A node joins",
                            "It takes its share of the ring, and only the data in this share"
                                    + " moves.")
                    .live("/?scenario=grow-and-shrink#scenario-grow-and-shrink")
                    .without(
                            OptionalStoreFeature.ANTI_ENTROPY,
                            "What happens without anti-entropy?",
                            RingLessons::joinWithoutAntiEntropy);

    private static void join(LessonScript script) {
        beginWithFourNodes(script);

        script.step(
                "The cluster needs a fifth node. If a key's first owner were simply its hash modulo"
                    + " the number of nodes, that owner would now change for {moved}\u00a0% of all"
                    + " keys.");
        script.let("moved", Math.round(100 * RingShares.movedByModulo(4, 5)));
        script.expect().members(4);

        script.step(
                "{5} starts and asks to join. The nodes agree on a new ring and pass it on to each"
                        + " other. This is called gossip.");
        addFifthNode(script);

        script.step(
                "On the ring, the first owner changes only on the arcs of {5}, for {share}\u00a0%"
                        + " of all keys. This is consistent hashing.");
        script.ask(
                        "For which keys does the first owner change?",
                        "The keys on the new arcs",
                        "All keys",
                        "The keys on the new arcs",
                        "No key")
                .members(5);
        showShareOfFifthNode(script, false);

        script.step(
                "{5} also becomes the second or third owner of other keys, such as “lunch”. In all,"
                    + " it fetches {share}\u00a0% of the copies. All other copies stay where they"
                    + " are.");
        showShareOfFifthNode(script, true);
        script.expect().enabled(OptionalStoreFeature.ANTI_ENTROPY, true);

        script.step(
                "Clients are served while the data moves. A read asks {5} too early, so {5} fetches"
                    + " soup before it replies. The client has its answer from the other owners.");
        script.ask(
                        "A read asks {5} for “lunch”, which it has not copied yet. What does {5}"
                                + " do?",
                        "Fetch it first", "Answer “nothing”", "Fetch it first")
                .up(5)
                .holds(HeldValue.NOTHING, 5);
        script.expectBefore().holds(HeldValue.NOTHING, 5);
        script.getUntilAnswered(5, "soup");
        script.expect().up(1, 2).enabled(OptionalStoreFeature.ANTI_ENTROPY, true);
        script.expect().sends(5, MessagePurpose.FETCH).holds("soup", 5).await();
        script.run(1);

        script.step(
                "{3} no longer owns “lunch”. It checks that all owners have a copy, and then"
                        + " deletes its own.");
        script.expect().holds("soup", 1, 2, 5).up(3).holds(HeldValue.NOTHING, 3).await();
        script.settle();
    }

    private static void beginWithFourNodes(LessonScript script) {
        script.step("Four nodes share the ring. {owners} own “lunch”.");
        script.put(1, "soup");
        script.expect().members(4);
    }

    private static void addFifthNode(LessonScript script) {
        script.actions.join(script.node(5));
        script.expect().that(new Fact.Action(Fact.Verb.JOIN, script.index(5), -1));
        script.expect().members(5).up(5).await();
        script.expectOwners(1, 5, 2);
    }

    private static void showShareOfFifthNode(LessonScript script, boolean ofCopies) {
        Fact.Share share = script.facts.share(script.stepFrom, script.index(5), ofCopies);
        script.let("share", share.percent());
        script.expect().members(5).that(share);
    }

    private static void joinWithoutAntiEntropy(LessonScript script) {
        beginWithFourNodes(script);

        script.step("{5} joins the ring, and becomes an owner of “lunch” in place of {3}.");
        addFifthNode(script);

        script.step(
                "Seconds later, {5} still has no copy. A new node finds its data by comparing"
                        + " Merkle trees, and this comparison is off.");
        script.ask(
                        "Anti-entropy is off, and nobody reads “lunch”. Does {5} get it?",
                        "No", "Yes", "No")
                .holds(HeldValue.NOTHING, 5);
        script.wait3Seconds();
        script.expect().up(5).holds(HeldValue.NOTHING, 5);

        script.step(
                "So the former owner, {3}, has to keep soup. It may delete its copy only when all"
                        + " owners have one, so the move never ends.");
        script.wait3Seconds();
        script.expect().holds("soup", 3).holds(HeldValue.NOTHING, 5);
    }
}
