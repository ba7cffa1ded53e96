package dev.minidynamo.store.membership.catchup;

import static dev.minidynamo.simulation.story.StoryTerms.N1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.StoreFixture;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicBoolean;

class NodeStateTrackerTest {

    private final StoreFixture fixture = new StoreFixture(1).open();

    @Test
    void aRemovalThatIsMissedWhileTheClockFileIsWrittenKeepsTheNodeFromAnswering() {
        NodeStateTracker tracker = trackerOfAnEmptyFolder();
        AtomicBoolean written = new AtomicBoolean();

        tracker.comparedAll(() -> written.set(true));
        tracker.missedARemoval();
        fixture.loop.runUntil(written::get, StoreFixture.MINUTE);

        assertThat(written).isTrue();
        assertThat(tracker.isCaughtUp()).isFalse();

        tracker.comparedAll(() -> {});
        fixture.loop.runUntil(tracker::isCaughtUp, StoreFixture.MINUTE);

        assertThat(tracker.isCaughtUp()).isTrue();
    }

    /** Borrows the ring and the failure detector of a simulated node. */
    private NodeStateTracker trackerOfAnEmptyFolder() {
        Node node = Story.ofNodes(3).startWithKeys(1).node(N1);
        NodeEnvironment ports = fixture.ports();
        NodeContext context =
                new NodeContext(
                        node.options().self(),
                        node.ring(),
                        ports.clock(),
                        ports.scheduler(),
                        (_, _, _, _, _) -> {},
                        node.failureDetector());
        return new NodeStateTracker(
                fixture.store(),
                new FolderAgeCheck(context, fixture.store()),
                node.failureDetector(),
                ports.clock(),
                StoreFixture.MINUTE);
    }
}
