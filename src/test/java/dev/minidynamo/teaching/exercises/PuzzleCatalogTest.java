package dev.minidynamo.teaching.exercises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.minidynamo.teaching.SimulationRecordingFactory;
import dev.minidynamo.teaching.lessons.Lesson;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.recording.PuzzleOrRuleVerdict;
import dev.minidynamo.teaching.recording.Recording;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;

/** Each puzzle can be solved with the acts that it allows. */
@Execution(ExecutionMode.CONCURRENT)
class PuzzleCatalogTest {

    private static Recording play(String puzzle, String acts) {
        return SimulationRecordingFactory.recording(
                Map.of("puzzle", List.of(puzzle), "do", List.of(acts)));
    }

    @ParameterizedTest
    @CsvSource({
        "refused, kill:n3 put:n1:lunch:fish, n1 refuses the write",
        "both, put:n1:cart/ann:milk put:n2:cart/ann:bread, milk + bread",
        "caught-up, kill:n3 put:n1:lunch:fish start:n3, n3 missed fish",
        "back, kill:n3 delete:n1:lunch start:n3, has it again",
        "lost, kill:n3 put:n1:lunch:fish wipe:n1, No node has it",
        "one-left, put:n1:lunch:fish put:n3:lunch:cake mend:n1:n3, are now cake. The hint with fish"
                + " is older",
        "old, put:n2:lunch:fish get:n1:lunch, n1 answered “soup”"
    })
    @Tag("slow")
    void aPuzzleIsSolvedByTheRightActsAndNotBefore(String puzzle, String acts, String found) {
        String done = "";
        for (String act : acts.split(" ")) {
            Recording before = play(puzzle, done);
            assertThat(before.finding().event()).isEqualTo(Recording.NEVER);
            assertThat(before.finding().text()).isNotEmpty();
            done += before.events().getLast().micros() / 1_000.0 + "ms:" + act + ",";
        }
        assertThat(play(puzzle, done).finding().text()).contains(found);
    }

    @Test
    void twoWritesThroughOneNodeDoNotHideFromEachOther() {
        String atOnce = "3000ms:put:n1:lunch:fish,3000ms:put:n1:lunch:cake";
        assertThat(play("one-left", atOnce).finding())
                .isEqualTo(PuzzleOrRuleVerdict.unmet("Both writes went through the same node."));
    }

    @ParameterizedTest
    @CsvSource({
        "back, '9ms:delete:n1:lunch,20ms:kill:n3,30ms:start:n3', The delete has reached every node",
        "back, '9ms:kill:n3,20ms:delete:n1:lunch', A node still has soup",
        "old, '9000ms:put:n1:lunch:fish,12000ms:get:n1:lunch', No read has returned an old value",
        "refused, 9ms:put:n1:lunch:fish, Every write has succeeded",
        "caught-up, '9ms:kill:n3,20ms:put:n1:lunch:fish', has not got it later"
    })
    void aFailedAttemptSaysWhichPartOfTheGoalIsNotMet(String puzzle, String acts, String part) {
        assertThat(play(puzzle, acts).finding().text()).contains(part);
    }

    @Test
    void aHintOutlivesTheActsOfAPuzzle() {
        Recording played =
                play("one-left", "3000ms:put:n1:lunch:fish,9000ms:kill:n3,15000ms:start:n3");
        assertThat(played.events())
                .flatExtracting(Recording.Event::texts)
                .contains("n1 keeps a hint for n2")
                .doesNotContain("n1 no longer has a hint for n2");
    }

    static List<Puzzle> puzzles() {
        return PuzzleCatalog.ALL;
    }

    @ParameterizedTest
    @MethodSource("puzzles")
    void aPuzzleEndsWithALessonThatThereIs(Puzzle puzzle) {
        assertThat(LessonCatalog.ALL).extracting(Lesson::name).contains(puzzle.lesson());
    }

    @Test
    void moreActsThanAllowedAreRefusedWithASentence() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> play("both", "1ms:kill:n1,2ms:kill:n2,3ms:kill:n3"))
                .withMessage("This puzzle allows 2 acts. Take one back first.");
    }
}
