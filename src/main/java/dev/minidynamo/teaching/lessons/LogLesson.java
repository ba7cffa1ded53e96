package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.Node;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.Fact.Outcome;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedLog;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;
import dev.minidynamo.teaching.simulator.SimCrashError;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.List;
import java.util.Objects;

/**
 * A lesson that shows the write-ahead log of one node (Dynamo §5, P1). The power fails on all nodes
 * at once, so that no other copy can make up for what a log has lost.
 */
final class LogLesson {

    static final Lesson LESSON =
            Lesson.of(
                            "log",
                            "5",
                            LessonSetup.of(3).showing(LessonSetup.Detail.LOG),
                            LogLesson::script)
                    .about(
                            "The power fails",
                            "Why a confirmed write survives a crash, what happens to a torn one,"
                                    + " and what a snapshot saves.")
                    .live("/?scenario=durability#scenario-durability")
                    .without(
                            OptionalStoreFeature.SYNC,
                            "What if the nodes confirm a write before they sync it?",
                            LogLesson::withoutSync);

    private static final String CLIENT = ClientObservations.UNNAMED;

    /** The time in which restarted nodes reach each other again. */
    private static final long REJOIN_MILLIS = 1_500;

    /** The step in which the write of fish gets no answer, counted from 0. */
    private static final int TORN_WRITE_STEP = 2;

    private LogLesson() {}

    private static void script(LessonScript script) {
        script.hideRing();
        script.recorder.showHints(false);

        script.step(
                "A crash erases a node's memory. So {1} first appends the write of soup to a file,"
                    + " its write-ahead log. The record is not synced yet, and the client waits.");
        script.beginPut(1, "soup");
        expectEnd(script, "soup", false, false).up(1).await();
        script.expect().enabled(OptionalStoreFeature.SYNC, true);

        script.step(
                "{1} syncs: it waits until the disk really has the record. Only then does it note"
                        + " the record in its memory. Soup is confirmed once two nodes have synced"
                        + " it.");
        script.settle();
        expectEnd(script, "soup", true, false)
                .up(1)
                .enabled(OptionalStoreFeature.SYNC, true)
                .holds("soup", 1)
                .writeEnds(CLIENT, 1, "soup", Outcome.SUCCESS);

        script.step(
                "The power fails on all nodes while {1} appends the next write, fish. Its memory is"
                        + " gone, and its log ends in half a record. The client gets no answer.");
        script.recallPreviousStep();
        putWhilePowerFails(script, "fish");
        expectEnd(script, "soup", true, true);

        script.step(
                "{1} restarts and replays its log. Soup passes its checksum, so the confirmed write"
                    + " is back. The torn record fails it, and is cut off: no client was promised"
                    + " fish.");
        script.recallPreviousStep();
        script.ask(
                        "Soup was confirmed, and fish was not. What is lunch when the power is"
                                + " back?",
                        "soup",
                        "soup",
                        "fish",
                        "Nothing")
                .down(1, 2, 3);
        restartAll(script);
        script.get(1, "soup");
        expectEnd(script, "soup", true, false).holds("soup", 1);
        script.expect()
                .that(new Fact.Replayed(script.index(1), log(script).records().size(), true));

        takeSnapshot(script);
        compareOutcomes(script);
    }

    private static void compareOutcomes(LessonScript script) {
        script.step(
                "A success means that the write is stored. A rejection means that it never will be:"
                    + " {2} and {3} are down, so {1} rejects rice. The client can safely retry.");
        script.kill(2);
        script.kill(3);
        script.wait3Seconds();
        script.put(1, "rice", Outcome.REFUSAL);

        script.step(
                "No answer proves nothing: fish was lost, but tea is stored. A retry counts as a"
                        + " new write, so a client may retry only if writing twice does no harm.");
        script.recallStep(TORN_WRITE_STEP);
        script.ask(
                        "All nodes restart. Then the power fails during a write of tea, and the"
                                + " client gets no answer. Can it conclude that tea is lost?",
                        "No",
                        "Yes",
                        "No")
                .up(1);
        restartAll(script);
        script.beginPut(1, "tea");
        script.until().holds("tea", 1).await();
        losePower(script);
        script.settle();
        script.expect().writeEnds(CLIENT, 1, "tea", Outcome.SILENCE);
        restartAll(script);
        script.get(1, "tea");
    }

    private static void takeSnapshot(LessonScript script) {
        script.step(
                "Each write adds a record, even if it replaces a value. The log now has {records},"
                        + " and a restart would replay them all, only to find {keys}.");
        for (String value : List.of("cake", "pie", "salad")) {
            script.put(1, value);
        }
        expectSize(script, 0);

        script.step(
                "So from time to time, {1} saves its memory to a second file, the snapshot. This"
                        + " snapshot has {keys}, and covers {records}.");
        Node node = script.node(1).node();
        if (node != null) {
            script.cluster.loop.at(
                    script.cluster.loop.nowNanos(),
                    script.node(1).process(),
                    () -> node.store().upkeep().snapshot(_ -> {}));
        }
        script.settle();
        int covered = log(script).records().size();
        expectSize(script, covered);

        script.step(
                "A write of pizza is appended and confirmed. Then the power fails again. The"
                        + " snapshot is older than pizza, but the log has it.");
        script.recallPreviousStep();
        script.put(1, "pizza");
        losePower(script);
        expectEnd(script, "pizza", true, false)
                .that(new Fact.LogSize(script.index(1), covered + 1, 0, covered));

        script.step(
                "{1} loads the snapshot, and replays only the 1 record after it, instead of"
                        + " {records}. Lunch is pizza. The log keeps the writes, and the snapshot"
                        + " shortens the start.");
        script.recallPreviousStep();
        script.ask(
                        "How many records does {1} replay when the power is back?",
                        "Only the last one", "All", "Only the last one", "None")
                .down(1);
        restartAll(script);
        script.get(1, "pizza");
        expectSize(script, covered).that(new Fact.Replayed(script.index(1), 1, false));
    }

    private static void withoutSync(LessonScript script) {
        script.hideRing();
        script.recorder.showHints(false);

        script.step(
                "Now the nodes confirm a write at once, and sync their logs only once a second."
                        + " Soup is confirmed, although its record is not synced yet.");
        script.run(500); // This is about halfway between two syncs.
        script.put(1, "soup");
        expectEnd(script, "soup", false, false);

        script.step(
                "Less than a second later, {1} syncs its log. Only now would soup survive a power"
                        + " failure on {1}.");
        expectEnd(script, "soup", true, false).await();
        script.run(50); // The other nodes sync at about the same time.

        script.step(
                "The next write, fish, is confirmed too, and all three nodes have it. But its"
                        + " record is only in the cache of the operating system.");
        script.put(1, "fish");
        expectEnd(script, "fish", false, false).members(3).ownersHold("fish");

        script.step(
                "The power fails on all nodes before the next sync. Their caches are gone, so all"
                        + " three logs end with soup.");
        script.recallPreviousStep();
        script.ask(
                        "Fish was confirmed, and now the power fails on all nodes. What is left?",
                        "soup",
                        "soup",
                        "fish")
                .ownersHold("fish");
        losePower(script);
        expectEnd(script, "soup", true, false).ownersHold("soup");

        script.step(
                "The nodes replay their logs, and a read returns soup. The confirmed write of fish"
                        + " is lost. This is why a node syncs before it confirms, although that is"
                        + " slower.");
        script.recallPreviousStep();
        restartAll(script);
        script.get(1, "soup");
        script.expect().ownersHold("soup");
    }

    // ---- facts about the log of the first owner

    private static RecordedLog log(LessonScript script) {
        return Objects.requireNonNullElse(
                script.recorder.stateOf(script.index(1)).log(), RecordedLog.EMPTY);
    }

    private static Expectation expectEnd(
            LessonScript script, String value, boolean synced, boolean torn) {
        return script.expect()
                .that(new Fact.LogEnd(script.index(1), HeldValue.of(value), synced, torn));
    }

    /** Fills the placeholders {records} and {keys} from the log as it is now. */
    private static Expectation expectSize(LessonScript script, int inSnapshot) {
        int records = log(script).records().size();
        int keys = log(script).index().size();
        script.let("records", MessageLabel.count(records, "record"));
        script.let("keys", MessageLabel.count(keys, "key"));
        return script.expect()
                .up(1)
                .that(new Fact.LogSize(script.index(1), records, keys, inSnapshot));
    }

    // ---- power

    /** Lets the power fail when the first owner has written a record, but not yet synced it. */
    private static void putWhilePowerFails(LessonScript script, String value) {
        SimNode node = script.node(1);
        SimDisk disk = node.disk();
        disk.setFaults((operation, path, _) -> {
            if (operation == SimDisk.Operation.SYNC && path.endsWith(".seg")) {
                disk.tearLastWrite(path);
                throw new SimCrashError("the power fails");
            }
            return null;
        });
        script.beginPut(1, value);
        script.await(
                () -> node.process().ended() || !script.recorder.isClientWaiting(),
                LessonCluster.MAX_WAIT_MILLIS);
        disk.setFaults(node.faults);
        losePower(script);
        script.settle();
        script.expect().writeEnds(CLIENT, 1, value, Outcome.SILENCE);
    }

    private static void losePower(LessonScript script) {
        script.cluster.members().forEach(script.actions::losePower);
        script.expect().down(1, 2, 3);
    }

    private static void restartAll(LessonScript script) {
        script.cluster.members().forEach(script.actions::start);
        script.run(REJOIN_MILLIS);
        script.expect().up(1, 2, 3);
    }
}
