package dev.minidynamo.teaching.lessons;

import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.Fact.Outcome;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import java.util.List;

/** The lessons about which of two writes stays. */
final class VersionLessons {

    private static final long HOUR_MILLIS = 3_600_000;

    /** Less than the half second from which nodes notice that a clock is ahead. */
    private static final long SMALL_SKEW_MILLIS = 400;

    private static final String LATER_WRITE_ONLY = "What if only the later write is kept?";

    private VersionLessons() {}

    static final Lesson CART =
            Lesson.of(
                            "shopping-cart",
                            "4.4 and 6.3",
                            LessonSetup.of(5).ofCart().withSecondKey("seat"),
                            VersionLessons::cart)
                    .about(
                            "The shopping cart",
                            "Two people write at the same time, and neither write may be lost.")
                    .live("/?scenario=shopping-cart#scenario-shopping-cart")
                    .without(
                            OptionalStoreFeature.SIBLINGS,
                            LATER_WRITE_ONLY,
                            VersionLessons::cartWithoutSiblings);

    private static void cart(LessonScript script) {
        writeOnBothSides(script);

        script.step(
                "The network works again. The versions show that neither write is based on the"
                        + " other, so the owners keep both values. They are called siblings.");
        askAboutCart(script, "Both");
        split(script, false);
        expectSiblings(script).ownersHold(HeldValue.of("milk", "bread")).noHints().await();
        script.settle();

        script.step(
                "Ann reads the cart, and gets both values. She also gets a context, which says"
                        + " which versions she has seen.");
        script.as("Ann").get(3, "milk", "bread");

        script.step(
                "Ann's app merges the two carts and writes the result with this context. So the new"
                        + " value replaces both.");
        script.recallPreviousStep();
        if (!script.valuesRead().isEmpty()) {
            script.replaceWhatWasRead(3, String.join(",", script.valuesRead()));
        }
        script.expect().ownersHold("milk,bread").await();

        script.explain(
                "An ordinary key would have kept only the later write. The file nodes.json lists"
                        + " which keys keep both.");

        deleteCart(script);
        compareWithSeat(script);
    }

    private static void deleteCart(LessonScript script) {
        script.step(
                "Ann reads her cart, and then Bob adds tea. Ann deletes the cart, but the tea"
                        + " survives. A delete removes only the values that its client has read.");
        script.as("Ann").get(3, "milk,bread");
        script.as("Bob").put(2, "tea");
        script.as("Ann").delete(3);
        script.getUntilAnswered(3, "tea");
        script.settle();
        expectSiblings(script).ownersHold("tea");
    }

    private static void compareWithSeat(LessonScript script) {
        script.step(
                "The network splits again. Through {1}, Ann books a seat, on the condition that it"
                    + " is free. Too few of the seat's owners are on her side, so she is refused.");
        script.showSecondKey();
        split(script, true);
        script.run(3_000);
        script.as("Ann").putSecondKeyIfAbsent(1, "Ann", Outcome.REFUSAL);
        script.expect().members(5).up(1, 2, 3, 4, 5).clockAhead(1, 0);

        script.step(
                "On the same side, her cart still takes cake. Two baskets can be merged later. Two"
                        + " bookings of one seat cannot, so they need a condition, as in “The last"
                        + " seat”.");
        script.recallPreviousStep();
        script.as("Ann").put(1, "cake");
        expectSiblings(script).holds(HeldValue.of("tea", "cake"), 1);
    }

    private static Expectation expectSiblings(LessonScript script) {
        return script.expect().enabled(OptionalStoreFeature.SIBLINGS, true);
    }

    private static void writeOnBothSides(LessonScript script) {
        script.step(
                "{owners} own Ann's cart. The network splits: {1} and {4} are cut off from the"
                        + " other three nodes.");
        split(script, true);
        script.run(3_000);
        script.expect().members(5);

        script.step(
                "Ann adds milk through {1}. Neither of the other owners can be reached, so {4}"
                        + " takes the write in place of one of them.");
        script.as("Ann").put(1, "milk");
        script.expect().link(1, 2, true).link(1, 3, true).holds("milk", 1).hint(4, 2, "milk");

        script.step("On the other side, Bob adds bread through {2}. He cannot see the milk.");
        script.as("Bob").put(2, "bread");
        script.expect().link(1, 2, true).holds("milk", 1).holds("bread", 2, 3);
    }

    private static void askAboutCart(LessonScript script, String solution) {
        script.ask(
                        "One side has milk, the other has bread. What is in the cart once the"
                                + " network works again?",
                        solution,
                        "milk",
                        "bread",
                        "Both")
                .holds("milk", 1)
                .holds("bread", 2);
    }

    private static void split(LessonScript script, boolean cut) {
        for (int other : List.of(2, 3, 5)) {
            script.cut(1, other, cut);
            script.cut(4, other, cut);
        }
    }

    private static void cartWithoutSiblings(LessonScript script) {
        writeOnBothSides(script);

        script.step(
                "The network works again. This time, the owners keep only the write with the later"
                        + " timestamp, so bread replaces milk on {1}.");
        script.recallPreviousStep();
        askAboutCart(script, "bread");
        split(script, false);
        script.expect().later("bread", "milk").ownersHold("bread").noHints().await();
        script.settle();

        script.step(
                "Ann reads the cart, and gets only bread. Her milk is lost without an error,"
                        + " although her write had succeeded.");
        script.recallPreviousStep();
        script.as("Ann").get(3, "bread");
        script.expect().ownersHold("bread");
    }

    static final Lesson VECTOR_CLOCKS =
            Lesson.of(
                            "vector-clocks",
                            "4.4, Figure 3",
                            LessonSetup.of(3).ofCart(),
                            VersionLessons::vectorClocks)
                    .about(
                            "Vector clocks",
                            "Counters show whether one version replaces the other, or both must"
                                    + " stay.")
                    .live("/?key=cart/ann&value=milk#console")
                    .without(
                            OptionalStoreFeature.SIBLINGS,
                            LATER_WRITE_ONLY,
                            VersionLessons::withoutVectorClocks);

    private static void vectorClocks(LessonScript script) {
        script.step(
                "This is Figure 3 of the paper. {1} takes the first write of a cart, D1, and sets"
                        + " its counter to 1. The counters of all nodes form a vector clock.");
        script.as("Ann").put(1, "D1");
        expectSiblings(script).holds("D1", 1).that(new Fact.Counter(script.index(1), 1));

        script.step(
                "Ann reads D1 and writes D2, again through {1}. The counter is now 2, which shows"
                        + " that D2 is based on D1. So D2 replaces D1.");
        script.get(1, "D1");
        script.replaceWhatWasRead(1, "D2");
        expectSiblings(script).holds("D2", 1).that(new Fact.Counter(script.index(1), 2));

        writeD3(script);

        script.step(
                "Bob writes D4 through {3}. D3 and D4 each have a counter that the other lacks, so"
                        + " neither is based on the other.");
        script.recallPreviousStep();
        askAboutD4(script, "Neither");
        script.as("Bob").replaceWhatWasRead(3, "D4");
        expectSiblings(script);

        script.step(
                "All nodes can reach each other again. Neither D3 nor D4 replaces the other, so the"
                        + " nodes keep both.");
        script.cut(2, 3, false);
        expectSiblings(script).connected(3).ownersHold(HeldValue.of("D3", "D4")).noHints().await();
        script.settle();

        script.step(
                "Ann reads both and writes D5. It includes both counters, so it replaces both.");
        script.as("Ann").get(1, "D3", "D4");
        script.replaceWhatWasRead(1, "D5");
        expectSiblings(script).ownersHold("D5").await();
    }

    private static void writeD3(LessonScript script) {
        script.step(
                "Ann and Bob both read D2. Then the link between {2} and {3} is cut, and Ann writes"
                        + " D3 through {2}.");
        script.as("Bob").get(1, "D2");
        script.as("Ann").get(1, "D2");
        script.cut(2, 3, true);
        script.replaceWhatWasRead(2, "D3");
    }

    private static void askAboutD4(LessonScript script, String solution) {
        script.ask(
                        "Bob has read only D2, and now writes D4. Which value replaces the other?",
                        solution,
                        "D3",
                        "D4",
                        "Neither")
                .holds("D3", 2);
    }

    private static void withoutVectorClocks(LessonScript script) {
        script.step(
                "This time, a version has only a timestamp, and no counters. Ann writes D1, reads"
                        + " it, and writes D2, which replaces it.");
        script.as("Ann").put(1, "D1");
        script.get(1, "D1");
        script.replaceWhatWasRead(1, "D2");
        script.expect().ownersHold("D2");

        writeD3(script);

        script.step(
                "Bob writes D4 through {3}. Nothing shows that he has never seen D3. D4 has the"
                        + " later timestamp, so it replaces D3 on {1}.");
        script.recallPreviousStep();
        askAboutD4(script, "D4");
        script.as("Bob").replaceWhatWasRead(3, "D4");
        script.expect().later("D4", "D3").holds("D4", 1, 3);

        script.step(
                "All nodes can reach each other again, and all have D4. Ann reads only D4: her D3"
                        + " is lost without an error.");
        script.recallPreviousStep();
        script.cut(2, 3, false);
        script.expect().connected(3).ownersHold("D4").noHints().await();
        script.as("Ann").get(1, "D4");
    }

    static final Lesson CLOCK =
            Lesson.of(
                            "clock",
                            "6, “last write wins”",
                            LessonSetup.of(5).showing(LessonSetup.Detail.TIMESTAMPS),
                            VersionLessons::clock)
                    .about(
                            "A clock that is wrong",
                            "The write with the later timestamp wins. What if a clock is ahead?")
                    .live("/?scenario=shopping-cart#scenario-shopping-cart")
                    .without(
                            OptionalStoreFeature.FIRST_ROUND,
                            "What if a strict write does not first ask for the newest timestamp?",
                            VersionLessons::clockWithoutFirstRound);

    private static void clock(LessonScript script) {
        writeWithClockAhead(script);

        script.step("A moment later, Bob writes cake through {4}. His write succeeds.");
        script.recallPreviousStep();
        script.as("Bob").put(4, "cake");

        script.step(
                "Lunch is fish: it was written first, but has the later timestamp. Bob's cake is"
                        + " lost without an error.");
        readAfterBob(script, "Ann wrote fish, then Bob wrote cake. What is lunch now?");

        script.step(
                "A clock that is an hour ahead would win for an hour. So nodes compare their"
                        + " clocks, and one that is more than 0.5 seconds ahead refuses writes.");
        script.ask(
                        "If the clock of {1} jumps an hour ahead, what does {1} do with a write?",
                        "Refuse it", "Accept it", "Refuse it")
                .up(1);
        script.setClock(1, HOUR_MILLIS);
        script.run(1_500);
        script.as("Ann").put(1, "pizza", Outcome.REFUSAL);

        script.step(
                "The clock of {1} is corrected. But a small error can still cost a write. If no"
                        + " write may be lost, use a key that keeps both values, like the shopping"
                        + " cart.");
        script.setClock(1, 0);
        script.run(1_500);
        script.put(1, "pizza");

        script.step(
                "Or use strict writes. Ann writes pie, and the clock of {1} is ahead again. Bob's"
                    + " strict write first asks for the newest timestamp and exceeds it: lunch is"
                    + " cake.");
        script.setClock(1, SMALL_SKEW_MILLIS);
        script.put(1, "pie");
        script.as("Bob").putStrictly(4, "cake", script.w(), Outcome.SUCCESS);
        script.get(2, "cake");
        script.expect().enabled(OptionalStoreFeature.FIRST_ROUND, true).later("cake", "pie");
    }

    private static void writeWithClockAhead(LessonScript script) {
        script.step(
                "“lunch” is an ordinary key, so the later timestamp wins. It comes from the clock"
                        + " of the node that takes the write. The value is soup.");
        script.as("Ann").put(2, "soup");
        script.expect().ownersHold("soup");

        script.step(
                "The clock of {1} is slightly ahead, which no node notices. Ann writes fish through"
                        + " {1}.");
        script.setClock(1, SMALL_SKEW_MILLIS);
        script.put(1, "fish");
    }

    private static void readAfterBob(LessonScript script, String question) {
        script.recallPreviousStep();
        script.ask(question, "fish", "fish", "cake").clockAhead(1, SMALL_SKEW_MILLIS);
        script.get(2, "fish");
        script.expect().later("fish", "cake").ownersHold("fish");
    }

    private static void clockWithoutFirstRound(LessonScript script) {
        writeWithClockAhead(script);

        script.step(
                "Bob writes cake strictly through {4}, and succeeds. But this time, {4} does not"
                        + " first ask for the newest timestamp. It just reads its own clock.");
        script.recallPreviousStep();
        script.as("Bob").putStrictly(4, "cake", script.w(), Outcome.SUCCESS);

        script.step(
                "Lunch is fish, and cake is lost, although Bob's write was strict. Without asking"
                        + " first, it got an earlier timestamp than Ann's.");
        readAfterBob(script, "Bob's later write was strict. What is lunch now?");
    }
}
