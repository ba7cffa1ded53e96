package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.Fact.Outcome;
import dev.minidynamo.teaching.recording.MessagePurpose;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.stream.IntStream;

/** The lessons about how many nodes, and which ones, a request needs. */
final class QuorumLessons {

    private QuorumLessons() {}

    static final Lesson QUORUMS =
            Lesson.of("quorums", "4.5", LessonSetup.of(5), QuorumLessons::quorums)
                    .about(
                            "N, R and W",
                            "How many replicas must answer, and when a read returns an old value.")
                    .live("/?scenario=quorum-loss#scenario-quorum-loss")
                    .knobs("n", "r", "w")
                    .without(
                            OptionalStoreFeature.HINTS,
                            "What if an owner is down during the write, and no other node takes its"
                                    + " place?",
                            QuorumLessons::quorumsWithoutAnOwner);

    private static void quorums(LessonScript script) {
        int last = script.n();
        beginWithSoup(script);

        script.step(
                "Now a client writes fish. The network is slow, but the write succeeds as soon as"
                        + " the number of stored copies reaches W = {w}. This number is the write's"
                        + " quorum.");
        // The owners get the write, and answer the later read, one after the other.
        for (int place = 2; place <= last; place++) {
            script.slow(1, place, 40L * (place - 1));
            script.slow(place, last, 2L * (last - place));
        }
        script.beginPut(1, "fish");
        script.awaitAnswers();
        script.run(1);
        script.expect().writeEnds(ClientObservations.UNNAMED, 1, "fish", Outcome.SUCCESS);
        script.expect().holds("fish", IntStream.rangeClosed(1, script.w()).toArray());

        String result = script.quorumsOverlap() ? "fish" : "soup";
        script.step(
                "Immediately afterwards, a client reads through {last}. Each write has a timestamp,"
                        + " its version. The client gets the newest version among the first R = {r}"
                        + " answers.");
        script.recallPreviousStep();
        script.ask(
                        "The write has succeeded. What does a read through {last} return now?",
                        result,
                        "soup",
                        "fish")
                .up(last);
        script.getUntilAnswered(last, result);
        script.run(1);

        // Below an old answer, the page itself explains why R and W allow it.
        script.step(
                script.quorumsOverlap()
                        ? "The read returns fish. R + W = {r+w} is more than N = {n}, so at least"
                                + " one of the answers includes the write."
                        : "The read returns soup, the old value! The write had not yet reached any"
                                + " node whose answer counted.");
        script.recallPreviousStep();

        script.step(
                script.w() < last
                        ? "A moment later, the slow messages arrive, and all copies are the same."
                                + " The paper calls such a store eventually consistent."
                        : "With W = N, no copy is behind. With a lower W, the slower copies would"
                              + " get fish a moment later. The paper calls such a store eventually"
                              + " consistent.");
        script.settle();
        script.expect().ownersHold("fish");

        script.explain(
                "By default, a read can be old even with R + W > N. The main causes are an"
                    + " unfinished or failed write, a node that stands in for an owner, and a wrong"
                    + " clock.");

        writeToAllOwners(script);

        script.step(
                "{last} is back. Now go back to the first read, and try N = 3, R = 1 and W = 1: it"
                        + " returns the old value. And what does R = 3 cost?");
        script.start(last);
    }

    private static void beginWithSoup(LessonScript script) {
        script.step(
                "“lunch” is stored on N = {n} "
                        + (script.n() == 1 ? "node" : "nodes")
                        + ": {owners}. Its value is soup.");
        script.put(1, "soup");
        script.expect().ownersHold("soup");
    }

    private static void writeToAllOwners(LessonScript script) {
        int last = script.n();
        script.step(
                "What does W = N gain? This strict write of cake asks for all owners. Once it"
                    + " succeeds, even a read of one copy returns cake, and any one disk is enough"
                    + " to keep it.");
        script.putStrictly(1, "cake", last, Outcome.SUCCESS);
        script.getOneCopy(last, "cake");
        script.expect().ownersHold("cake");

        script.step(
                "What does W = N cost? Each write waits for the slowest owner. Now {last} is dead,"
                    + " so such a write fails. A sloppy one would need a spare node to stand in for"
                    + " {last}.");
        script.kill(last);
        script.wait3Seconds();
        int coordinator = last == 1 ? 2 : 1;
        script.putStrictly(coordinator, "pie", last, Outcome.REFUSAL);
        script.expect().clockAhead(coordinator, 0);
    }

    private static void quorumsWithoutAnOwner(LessonScript script) {
        beginWithSoup(script);

        script.step(
                "{2} is killed, and no node takes its place, because hints are off. A write of fish"
                        + " still succeeds: {1} and {3} store it, and W is {w}.");
        script.kill(2);
        script.wait3Seconds();
        script.put(1, "fish");
        script.expect().holds("fish", 1, 3).noHints();

        script.step("{2} is back. It has missed the write, and still has soup.");
        script.start(2);
        script.run(1_500);
        script.expect().holds("soup", 2).holds("fish", 1, 3);

        script.step(
                "The read returns fish. Two of the three owners had stored the write, and two"
                        + " answer the read, so at least one has done both. The read also repairs"
                        + " {2}.");
        script.ask(
                        "A client reads through {2}, which has soup. R is {r}. What does it get?",
                        "fish", "soup", "fish")
                .holds("soup", 2);
        script.recallPreviousStep();
        script.get(2, "fish");
        script.expect().holds("fish", 2);
    }

    static final Lesson SLOPPY_QUORUM =
            Lesson.of("sloppy-quorum", "4.6", LessonSetup.of(5), QuorumLessons::sloppyQuorum)
                    .about(
                            "A node is down, and writes go on",
                            "If too few owners are up, fallback nodes take the write, and hand it"
                                    + " over later.")
                    .live("/?scenario=handoff#scenario-handoff")
                    .without(
                            OptionalStoreFeature.HINTS,
                            "What if the fallbacks keep no hints?",
                            QuorumLessons::sloppyQuorumWithoutHints);

    private static void sloppyQuorum(LessonScript script) {
        killTwoOwners(script);

        script.step(
                "A client writes fish in strict mode, in which only owners count. A write needs W ="
                        + " {w} nodes, so {1} refuses it, although three nodes are running.");
        script.putStrictly(1, "fish", script.w(), Outcome.REFUSAL);
        script.expect().members(5).up(1, 4, 5).down(2, 3);

        script.step(
                "{4} and {5} come next on the ring, so they stand in for the dead owners, and the"
                    + " write succeeds. They are fallbacks. A quorum that counts them is a sloppy"
                    + " quorum.");
        script.ask(
                        "The client repeats the write in the default mode, which is called sloppy."
                                + " What could keep it from failing?",
                        "Other nodes take the write",
                        "Nothing",
                        "Other nodes take the write")
                .down(2, 3);
        script.deliverHints(false);
        script.put(1, "fish");
        expectHints(script).down(2, 3);

        script.step(
                "Each fallback stores the write on its disk as a hint, which names the owner that"
                        + " it is for. So there are {n} copies, although two owners are down.");
        expectHints(script).holds("fish", 1).down(2, 3);

        script.step(
                "{2} and {3} are back, and still have soup. This is the price of a sloppy quorum:"
                        + " if these two answer a read first, the client gets the old value.");
        restartTwoOwners(script);
        script.expect().holds("fish", 1);

        script.step(
                "The fallbacks notice that the owners are back. Each sends the write to its owner,"
                    + " and deletes the hint. This first kind of repair is called hinted handoff.");
        script.deliverHints(true);
        script.expect()
                .sends(4, MessagePurpose.HINT_DELIVERY)
                .sends(5, MessagePurpose.HINT_DELIVERY)
                .up(2, 3, 4, 5)
                .holds("fish", 2, 3)
                .noHints()
                .await();
        script.settle();
        crashBeforeHandoff(script);
    }

    private static void crashBeforeHandoff(LessonScript script) {
        script.step(
                "Why must a hint be on disk? {2} and {3} are down again, so a write of cake needs"
                        + " the fallbacks. After it has succeeded, both lose power before the"
                        + " handoff.");
        script.kill(2);
        script.kill(3);
        script.run(3_000);
        script.put(1, "cake");
        script.actions.losePower(script.node(4));
        script.actions.losePower(script.node(5));
        script.expect().down(4, 5).hint(4, 2, "cake").hint(5, 3, "cake").await();

        script.step(
                "{4} and {5} restart, and find the hints on their disks. Hints in memory would be"
                    + " gone, and only {1} would have cake, although the client relies on W = {w}"
                    + " copies.");
        script.recallPreviousStep();
        script.start(4);
        script.start(5);
        script.expect().hint(4, 2, "cake").hint(5, 3, "cake").holds("cake", 1).holds("fish", 2, 3);

        script.step(
                "{2} and {3} are back, and get cake from the hints that have survived the crash.");
        script.recallPreviousStep();
        script.start(2);
        script.start(3);
        script.expect()
                .sends(4, MessagePurpose.HINT_DELIVERY)
                .sends(5, MessagePurpose.HINT_DELIVERY)
                .ownersHold("cake")
                .noHints()
                .await();
        script.settle();
    }

    private static Expectation expectHints(LessonScript script) {
        return script.expect()
                .enabled(OptionalStoreFeature.HINTS, true)
                .hint(4, 2, "fish")
                .hint(5, 3, "fish");
    }

    private static void killTwoOwners(LessonScript script) {
        script.step("{owners} own “lunch”. Its value is soup.");
        script.put(1, "soup");
        script.expect().ownersHold("soup");

        script.step(
                "{2} and {3} are killed, so only one owner is left. The other nodes notice this.");
        script.kill(2);
        script.kill(3);
        script.run(3_000);
        script.expect().up(1).enabled(OptionalStoreFeature.HEARTBEATS, true);
    }

    private static void restartTwoOwners(LessonScript script) {
        script.start(2);
        script.start(3);
        script.run(200);
        script.expect().holds("soup", 2, 3);
    }

    private static void sloppyQuorumWithoutHints(LessonScript script) {
        killTwoOwners(script);

        script.step(
                "{4} and {5} keep no hints, so only {1} stores fish. W is {w}, so even a sloppy"
                        + " write fails. The client is told that it is perhaps written.");
        script.ask(
                        "Hints are off. What happens to a sloppy write of fish?",
                        "It fails",
                        "It succeeds",
                        "It fails")
                .down(2, 3);
        script.put(1, "fish", Outcome.UNCERTAIN);
        script.expect().holds("fish", 1).holds("soup", 2, 3).noHints();

        script.step(
                "{2} and {3} are back with soup. {1} still has fish, because a failed write is not"
                        + " undone.");
        script.recallPreviousStep();
        restartTwoOwners(script);
        script.expect().holds("fish", 1);

        script.step(
                "Later, the owners compare their copies, and fish spreads to all of them. So a"
                        + " write that has failed can still take effect.");
        script.recallPreviousStep();
        script.runToEnd();
        script.expect().enabled(OptionalStoreFeature.ANTI_ENTROPY, true).ownersHold("fish");

        script.step(
                "A client reads through {2}, and gets fish, although the write of fish has failed."
                        + " So a client must never assume that a failed write is gone.");
        script.recallPreviousStep();
        script.get(2, "fish");
    }
}
