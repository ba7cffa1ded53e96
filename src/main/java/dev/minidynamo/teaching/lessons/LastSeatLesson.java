package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.model.HiddenKey;

/**
 * A lesson that shows why quorums alone cannot prevent a double booking, and how a conditional
 * write does (P18).
 */
final class LastSeatLesson {

    /** The positions of the nodes through which Ann and Bob send their requests. */
    private static final int ANN = 1;

    private static final int BOB = 2;

    /**
     * Lets a restarted node meet its peers, but is too short for the nodes to settle a proposal by
     * themselves.
     */
    private static final long REJOIN_MILLIS = 1_500;

    private LastSeatLesson() {}

    static Lesson lesson() {
        return Lesson.of(
                        "last-seat",
                        "2.1, and what it leaves out",
                        LessonSetup.of(3).withKey("seat"),
                        LastSeatLesson::script)
                .about(
                        "The last seat",
                        "Two people book one seat. Why quorums are not enough, and a write needs a"
                                + " condition.")
                .live("/?key=seat&value=free#console")
                .knobs("r", "w");
    }

    private static void script(LessonScript script) {
        script.step(
                "One seat is left, and Ann and Bob both want it. Each will read the key “seat”, and"
                        + " write their name if it is free. Ann uses {1}, and Bob uses {2}.");
        script.put(ANN, "free");
        bookSloppily(script);
        bookStrictly(script);
        script.step(
                "The seat is free again, and both read it. This time, each write will have a"
                    + " condition, If-Match: the seat must still have the version that was read.");
        freeAndRead(script);
        if (script.mustMeet()) {
            bookWithConditions(script);
            killAnnsNode(script);
        } else {
            script.step(
                    "Both writes are refused: a condition needs R + W > N, so that each writer sees"
                            + " what the other has done. Raise R or W to continue.");
            script.beginPutIfUnchanged(ANN, "Ann");
            script.beginPutIfUnchanged(BOB, "Bob");
            script.settle();
        }
    }

    private static void bookSloppily(LessonScript script) {
        script.step(
                "With ordinary, sloppy requests, both read “free”, and both writes succeed. Bob's"
                        + " write replaces Ann's, but each believes that the seat is theirs.");
        script.get(ANN);
        script.settle();
        script.get(BOB);
        script.settle();
        script.put(ANN, "Ann");
        script.put(BOB, "Bob");
    }

    private static void bookStrictly(LessonScript script) {
        script.step(
                "With strict requests, both succeed again. "
                        + (script.mustMeet()
                                ? "R + W > N is not enough: Bob's read was correct, but Ann wrote"
                                        + " between his read and his write."
                                : "Larger quorums would not help: Bob's read was correct, but Ann"
                                        + " wrote between his read and his write."));
        script.askVisitor(
                "The seat is freed, and they try again with strict requests, R = {r} and W = {w}."
                        + " Whose write succeeds?",
                "Only Ann's",
                "Only Bob's",
                "Both");
        freeAndRead(script);
        script.putStrictly(ANN, "Ann");
        script.putStrictly(BOB, "Bob");
    }

    private static void bookWithConditions(LessonScript script) {
        script.step(
                "Ann's condition holds. Before the seat changes, the nodes must agree on one write,"
                    + " by Paxos. {1} first stores a ballot, which claims the right to decide.");
        script.beginPutIfUnchanged(ANN, "Ann");
        script.await(() -> script.quorumHolds(HiddenKey.BALLOT));

        script.step(
                "{1} stores Ann's name as a proposal, beside the key. Bob's write has arrived too,"
                    + " and the seat is still free. But the ballot of {1} makes his write wait.");
        script.beginPutIfUnchanged(BOB, "Bob");
        script.await(() -> script.quorumHolds(HiddenKey.PROPOSAL));

        script.step(
                "No newer ballot has appeared, so {1} writes the seat and clears the proposal. Ann"
                        + " succeeds. Bob's condition is now false, and he gets the status 412.");
        script.settle();
    }

    private static void killAnnsNode(LessonScript script) {
        script.step(
                "The seat is freed once more, and both read it. This time, {1} is killed just after"
                        + " it has stored Ann's proposal. Ann gets no answer.");
        freeAndRead(script);
        script.beginPutIfUnchanged(ANN, "Ann");
        script.await(() -> script.quorumHolds(HiddenKey.PROPOSAL));
        script.kill(ANN);
        script.settle();

        if (script.conditionsNeedAllOwners()) {
            script.step(
                    "These quorums need every owner, so Bob is refused until {1} is back. When he"
                            + " retries, {2} finds Ann's proposal and finishes her write. Bob gets"
                            + " 412.");
            script.beginPutIfUnchanged(BOB, "Bob");
            script.settle();
            restartAnnsNode(script);
        } else {
            script.step(
                    "{2} stores a newer ballot, and finds Ann's proposal. Her write may have been"
                            + " decided already, so {2} finishes it. Bob gets 412.");
        }
        script.askVisitor(
                "The seat is still free, and Bob sends his write. Who gets the seat in the end?",
                "Ann",
                "Bob",
                "Both");
        script.beginPutIfUnchanged(BOB, "Bob");
        script.settle();

        script.step(
                "{1} is back. Ann repeats her write, and gets 412 too. So she reads the seat, and"
                        + " finds her own name. Even if a node dies, there is at most one winner.");
        if (!script.conditionsNeedAllOwners()) {
            restartAnnsNode(script);
        }
        script.beginPutIfUnchanged(ANN, "Ann");
        script.settle();
        script.getStrictly(ANN);
    }

    private static void restartAnnsNode(LessonScript script) {
        script.start(ANN);
        script.run(REJOIN_MILLIS);
    }

    private static void freeAndRead(LessonScript script) {
        script.put(ANN, "free");
        script.getStrictly(ANN);
        script.getStrictly(BOB);
    }
}
