package dev.minidynamo.teaching;

import dev.minidynamo.teaching.exercises.Puzzle;
import dev.minidynamo.teaching.exercises.PuzzleCatalog;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.lessons.Lesson;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.lessons.LessonRun;
import dev.minidynamo.teaching.lessons.LessonRunOverrides;
import dev.minidynamo.teaching.lessons.PlanPlayer;
import dev.minidynamo.teaching.lessons.VisitorAction;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.FaultGroup;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimulationPlan;
import dev.minidynamo.teaching.simulator.generator.PlanGenerator;

import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Creates recordings of simulated runs. The same parameters give the same recording on every
 * machine.
 */
public final class SimulationRecordingFactory {

    private static final List<String> ADJUSTABLE_SETTINGS = List.of("n", "r", "w", "vnodes");

    private SimulationRecordingFactory() {}

    /**
     * Returns the recording that the parameters of a URL describe:
     *
     * <ul>
     *   <li>{@code lesson=quorums&n=5}: a lesson, here with N = 5
     *   <li>{@code lesson=delete&without=TOMBSTONES&trial=on}: the {@link Lesson.Trial} of a lesson
     *   <li>{@code seed=7}: a random scenario; {@code faults} can limit its faults to some {@link
     *       FaultGroup}s
     *   <li>{@code puzzle=lost}: a puzzle
     *   <li>{@code rule=winner&run=3}: a run that tests a {@link RuleExercise}
     * </ul>
     *
     * <p>In addition, {@code do=44ms:kill:n3} adds {@link VisitorAction}s, and {@code without}
     * disables {@link OptionalStoreFeature}s, except in puzzles.
     *
     * @param query the values of each parameter; unknown parameters are ignored
     * @throws NoSuchElementException if there is no such lesson, puzzle or rule
     * @throws IllegalArgumentException if a parameter is invalid; the message is for users
     */
    public static Recording recording(Map<String, List<String>> query) {
        List<VisitorAction> actions = VisitorAction.all(query.getOrDefault("do", List.of()));
        LessonRunOverrides overrides =
                new LessonRunOverrides(
                        actions, constantsOf("without", query, OptionalStoreFeature.values()));
        List<String> seeds = query.getOrDefault("seed", List.of());
        if (!seeds.isEmpty()) {
            Set<FaultKind> faults = kinds(constantsOf("faults", query, FaultGroup.values()));
            SimulationPlan plan = PlanGenerator.of(number("seed", seeds.getFirst()), faults);
            return new PlanPlayer(withOnlyFaults(faults, plan), overrides).record();
        }
        List<String> puzzles = query.getOrDefault("puzzle", List.of());
        if (!puzzles.isEmpty()) {
            return puzzle(puzzles.getFirst()).play(actions);
        }
        List<String> rules = query.getOrDefault("rule", List.of());
        if (!rules.isEmpty()) {
            int run = count("run", query.getOrDefault("run", List.of("1")).getFirst());
            return RuleExercise.of(rules.getFirst()).run(run, overrides);
        }
        Map<String, Integer> settings = new TreeMap<>();
        for (String name : ADJUSTABLE_SETTINGS) {
            for (String value : query.getOrDefault(name, List.of())) {
                settings.put(name, count(name, value));
            }
        }
        Lesson lesson = lesson(String.join("", query.getOrDefault("lesson", List.of())));
        return LessonRun.of(lesson, settings, overrides, query.containsKey("trial")).recording();
    }

    private static Lesson lesson(String name) {
        return Stream.concat(LessonCatalog.ALL.stream(), Stream.of(LessonCatalog.OWN))
                .filter(lesson -> lesson.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new NoSuchElementException("There is no lesson \"" + name + "\"."));
    }

    private static Puzzle puzzle(String name) {
        return PuzzleCatalog.ALL.stream()
                .filter(puzzle -> puzzle.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new NoSuchElementException("There is no puzzle \"" + name + "\"."));
    }

    static int count(String name, String value) {
        return Math.clamp(number(name, value), 0, Integer.MAX_VALUE);
    }

    private static long number(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    name + " is \"" + value + "\"; it must be a whole number.", e);
        }
    }

    /**
     * Returns the constants that a parameter names. The names can be separated by commas, or the
     * parameter can be repeated. Throws an exception if a name is unknown.
     */
    private static <E extends Enum<E>> Set<E> constantsOf(
            String parameter, Map<String, List<String>> query, E[] known) {
        String names = String.join(",", query.getOrDefault(parameter, List.of()));
        List<String> wanted = VisitorAction.split(names, ",");
        Set<E> chosen = new LinkedHashSet<>(List.of(known));
        chosen.removeIf(one -> !wanted.remove(one.name()));
        if (!wanted.isEmpty()) {
            throw new IllegalArgumentException(
                    parameter + " is " + names + "; it must be some of " + List.of(known) + ".");
        }
        return chosen;
    }

    /**
     * Removes the faults that the visitor has not chosen from a plan. The theme of a seed can add
     * such faults.
     */
    private static SimulationPlan withOnlyFaults(Set<FaultKind> faults, SimulationPlan plan) {
        List<PlanStep> steps =
                plan.steps().stream()
                        .filter(step ->
                                !(step instanceof PlanStep.Fault f) || faults.contains(f.kind()))
                        .toList();
        return new SimulationPlan(plan.seed(), plan.spec(), steps);
    }

    /**
     * Returns the faults of the given groups. If no group is given, returns all faults, as in the
     * test suite.
     */
    private static Set<FaultKind> kinds(Set<FaultGroup> groups) {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeIf(kind -> !groups.isEmpty() && !groups.contains(kind.group));
        return kinds;
    }
}
