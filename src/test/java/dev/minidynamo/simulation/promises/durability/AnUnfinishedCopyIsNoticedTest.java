package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;

/**
 * P1 and P13. A node starts from a copy that was interrupted. It warns if the copy may lack keys,
 * and it has all keys again before it answers reads.
 */
class AnUnfinishedCopyIsNoticedTest {

    private static final String SEGMENT = "kv/0000000001.seg";

    private final Story story = Story.ofNodes(3).start();
    private final List<Key> keys = keys(0, 10);
    private FolderCopy copy;

    @BeforeEach
    void backUp() {
        keys.forEach(key -> story.put(N1, key, w(3, STRICT)));
        story.waitFor(seconds(2));
        copy = story.backUp(N1);
        assertThat(copy.files().keySet()).filteredOn(path -> path.endsWith(".seg")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "'',                         The log is damaged or incomplete",
        "clock,                      The file \"clock\" is missing",
        "kv/manifest,                the manifest is lost",
        "clock kv/manifest,          the manifest is lost",
        "clock kv/manifest ring,     the manifest is lost",
        "clock ring kv/complete,     The file \"clock\" is missing",
    })
    void aCopyThatEndsWithinTheLogCausesAWarning(String missing, String warning) {
        cutOff(SEGMENT, 200);
        List.of(missing.split(" ")).forEach(copy.files()::remove);

        assertThat(restoreAndCatchUp()).singleElement().asString().contains(warning, "unfinished");
        assertThat(story.node(N1).store().status().start().notes())
                .anyMatch(note -> note.contains("is a copy"));
    }

    @Test
    void aCopyThatEndsWithinTheClockFileCausesAWarning() {
        cutOff(SEGMENT, 200);
        cutOff("clock", 0);

        assertThat(restoreAndCatchUp()).singleElement().asString().contains("\"clock\"");
    }

    @Test
    void aCopyOfAllFilesThatEndsAfterTheIdentityAndPartOfTheLogCausesAWarning() {
        copy = story.snapshot(N1);
        copy.files().keySet().retainAll(List.of("node.json", SEGMENT));
        cutOff(SEGMENT, 200);

        assertThat(restoreAndCatchUp()).singleElement().asString().contains("unfinished");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ring", "earlier", "kv/complete"})
    void aCopyWithTheWholeLogNeedsNoWarning(String missing) {
        copy.files().remove(missing);

        assertThat(restoreAndCatchUp()).isEmpty();
    }

    private void cutOff(String path, int bytes) {
        copy.files().put(path, Arrays.copyOf(copy.files().get(path), bytes));
    }

    /** Returns the warnings of the start. */
    private List<String> restoreAndCatchUp() {
        story.kill(N1);
        story.replaceFolder(N1, copy);
        story.start(N1);
        story.waitUntil(() -> story.isUp(N1) && story.hasCaughtUp(N1), seconds(30));
        assertThat(keys).allMatch(key -> story.holds(N1, key));
        return story.node(N1).store().startWarnings();
    }
}
