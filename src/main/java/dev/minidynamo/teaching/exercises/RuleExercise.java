package dev.minidynamo.teaching.exercises;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.lessons.LessonRunOverrides;
import dev.minidynamo.teaching.lessons.LessonScript;
import dev.minidynamo.teaching.lessons.PlanPlayer;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.FeatureDisablingNodeFactory;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * A rule of the store that visitors can program themselves, and the simulated runs that test it.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum RuleExercise {
    WINNER(
            "winner",
            "Which version stays?",
            "Nodes hold different versions of a key. In the end, all must hold the same one.",
            List.of(7L, 28L, 50L),
            RuleExercisePlanGenerator::writes,
            BrokenPromiseFinder::latestWriteIsKept),
    COPIES(
            "copies",
            "Who counts toward W?",
            "A write succeeds once W copies are on disk. Some nodes keep a copy for another one.",
            List.of(1L, 2L, 4L),
            RuleExercisePlanGenerator::slowOwners,
            BrokenPromiseFinder::copiesAreOnDisk),
    FORGET(
            "forget",
            "When may a delete be forgotten?",
            "A deleted key still takes space. If it is freed too early, the old value comes back.",
            List.of(3L, 2L, 4L),
            RuleExercisePlanGenerator::longAbsence,
            BrokenPromiseFinder::deleteIsForgotten),
    MERGE(
            "merge",
            "What remains of two carts?",
            "Two clients changed a shopping cart at the same time. Which values stay?",
            List.of(2L, 3L, 4L),
            RuleExercisePlanGenerator::carts,
            BrokenPromiseFinder::cartIsRight);

    private final String address;
    private final String title;
    private final String about;

    /** The seeds of the first runs. These runs reveal the usual mistakes. */
    private final List<Long> revealingSeeds;

    private final LongFunction<SimulationPlan> planOfSeed;
    private final Function<RecordedRunQueries, PuzzleOrRuleVerdict> checker;

    RuleExercise(
            String address,
            String title,
            String about,
            List<Long> revealingSeeds,
            LongFunction<SimulationPlan> planOfSeed,
            Function<RecordedRunQueries, PuzzleOrRuleVerdict> checker) {
        this.address = address;
        this.title = title;
        this.about = about;
        this.revealingSeeds = revealingSeeds;
        this.planOfSeed = planOfSeed;
        this.checker = checker;
    }

    /** Returns the name of the rule in URLs. */
    public String address() {
        return address;
    }

    public String title() {
        return title;
    }

    public String about() {
        return about;
    }

    public static RuleExercise of(String address) {
        return Arrays.stream(values())
                .filter(rule -> rule.address.equals(address))
                .findFirst()
                .orElseThrow(
                        () -> new NoSuchElementException("There is no rule \"" + address + "\"."));
    }

    /**
     * Records the run with this number, which starts at 1. If the run breaks a promise of the
     * store, the recording says how.
     */
    public Recording run(int number, LessonRunOverrides overrides) {
        long seed = number <= revealingSeeds.size() ? revealingSeeds.get(number - 1) : number;
        Key key = Key.utf8(this == MERGE ? SimClusterSpec.SIBLINGS + "ann" : LessonScript.KEY);
        // The horizon, which is a node's record of the removals of tombstones, is disabled. It
        // would hide most mistakes in the visitor's rule for tombstones.
        SimNodeFactory nodes =
                new FeatureDisablingNodeFactory(overrides.without()).withoutHorizon();
        Recording recording =
                new PlanPlayer(planOfSeed.apply(seed), key, overrides, nodes).record();
        return recording.with(checker.apply(new RecordedRunQueries(recording)));
    }
}
