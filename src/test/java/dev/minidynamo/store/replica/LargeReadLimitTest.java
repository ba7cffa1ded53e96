package dev.minidynamo.store.replica;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** P12: a replica that has memory for two large values at a time. */
class LargeReadLimitTest {

    private static final int LARGE_BYTES = 17_000;
    private static final Key LARGE = Key.utf8("large");
    private static final Key SMALL = Key.utf8("small");

    private final Story story = Story.ofNodes(3).withoutAntiEntropy().start();
    private final Node node = story.node(N1);
    private final Version version =
            new Version(Version.timestampOf(node.timestampGuard().nowMillis()), id(N1), 0);
    private final Replica replica =
            new Replica(
                    node.store(),
                    node.horizon(),
                    node.hints(),
                    node.catchUp()::readEligibility,
                    node.catchUp()::readEligibility,
                    node.timestampGuard(),
                    SiblingLimits.DEFAULT,
                    new LargeReadLimit(node.environment().scheduler(), 2 * LARGE_BYTES));

    @BeforeEach
    void killTheTargetOfHints() {
        story.killFor(N3, minutes(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueWithoutRoomIsRefusedBeforeItIsRead(boolean asHint) {
        write(LARGE, LARGE_BYTES, asHint ? id(N3) : null);
        useAllMemory();

        long diskOperations = story.disk(N1).operations();
        assertThat(read(LARGE, null)).isEqualTo(LargeReadLimit.NO_MEMORY);
        assertThat(story.disk(N1).operations()).isEqualTo(diskOperations);

        story.waitFor(millis(1));
        assertThat(read(LARGE, null)).isInstanceOf(Reply.Found.class);
    }

    @Test
    void repliesWithoutALargeValueNeedNoRoom() {
        write(LARGE, LARGE_BYTES, null);
        write(SMALL, 100, null);
        useAllMemory();

        assertThat(read(SMALL, null)).isInstanceOf(Reply.Found.class);
        assertThat(read(LARGE, version)).isInstanceOf(Reply.Same.class);
        assertThat(read(Key.utf8("missing"), null)).isInstanceOf(Reply.Missing.class);
    }

    /** Siblings that are merged from the store and from hints are larger than each part. */
    @Test
    void aValueThatIsLargerThanExpectedIsRefusedAfterItIsRead() {
        LargeReadLimit limit = new LargeReadLimit(node.environment().scheduler(), LARGE_BYTES);
        Reply large =
                new Reply.Found(new Cell.Live(version, new byte[LARGE_BYTES], "a/b", Cell.NEVER));

        assertThat(limit.admit(() -> 100, () -> large)).isSameAs(large);
        assertThat(limit.admit(() -> 100, () -> large)).isSameAs(LargeReadLimit.NO_MEMORY);
    }

    private void useAllMemory() {
        assertThat(List.of(read(LARGE, null), read(LARGE, null)))
                .hasOnlyElementsOfType(Reply.Found.class);
    }

    private void write(Key key, int bytes, NodeId hintFor) {
        Cell cell = new Cell.Live(version, new byte[bytes], "a/b", Cell.NEVER);
        List<Reply> replies = new ArrayList<>();
        replica.write(
                id(N1), new Request.Write(key, cell, Request.Cause.CLIENT, hintFor), replies::add);
        story.happens(() -> !replies.isEmpty(), seconds(1));
        assertThat(replies).containsExactly(new Reply.Written());
    }

    private Reply read(Key key, Version known) {
        List<Reply> replies = new ArrayList<>();
        replica.read(new Request.Read(key, known, true), replies::add);
        return replies.getFirst();
    }
}
