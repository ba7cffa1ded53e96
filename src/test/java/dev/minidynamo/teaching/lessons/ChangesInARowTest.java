package dev.minidynamo.teaching.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.recording.Recording;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** A visitor makes several changes, each at a moment that the page shows after the one before. */
class ChangesInARowTest {

    private static String timeOf(Recording run, int event) {
        return run.events().get(event).micros() / 1_000.0 + "ms:";
    }

    @Test
    void eachRequestAtTheEndOfTheOneBeforeGetsAStepOfItsOwn() {
        String lesson = "lesson=shopping-cart";
        Recording run = LessonStoriesTest.run(lesson);
        List<String> changes = new ArrayList<>();
        int step = 4;
        for (String request : List.of("get:n1:cart/ann", "delete:n2:cart/ann", "get:n3:cart/ann")) {
            changes.add(timeOf(run, run.steps().get(step++).to()) + request);
            run = LessonStoriesTest.run(lesson + "&do=" + String.join(",", changes));
        }

        assertThat(run.steps().subList(5, 8))
                .allMatch(own -> own.text().equals("This step shows your change."))
                .extracting(own -> own.differences().getFirst().subject())
                .containsExactly("Your read", "Your delete", "Your read");
    }

    @Test
    void theNumberOfALostMessageChoosesAmongThoseInFlight() {
        String puts = "lesson=own&do=0ms:put:n1:lunch:soup,0ms:put:n1:lunch:fish";

        assertThat(LessonStoriesTest.run(puts + ",0ms:lose:n1:n3:2").messages())
                .filteredOn(message -> message.arrived() == Recording.NEVER)
                .singleElement()
                .extracting(Recording.Message::text)
                .isEqualTo("store lunch = fish");
    }
}
