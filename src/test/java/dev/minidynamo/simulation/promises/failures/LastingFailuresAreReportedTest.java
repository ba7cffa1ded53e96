package dev.minidynamo.simulation.promises.failures;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** P10. A failure that lasts is reported once and until it is over, or it ends the node. */
@Tag("slow")
class LastingFailuresAreReportedTest {

    private final Story story = Story.ofNodes(3).spares(1).start();
    private final List<String> log = new ArrayList<>();
    private boolean refusing;

    @BeforeEach
    void listen() {
        story.onStart(this::listenTo);
        listenTo(story.machine(N1));
    }

    private void listenTo(SimNode node) {
        if (node.index == N1) {
            node.node().problemMonitor().listen(problem -> log.add(problem.subject()));
        }
    }

    private void reportsUntil(String subject, Runnable repair) {
        story.waitFor(seconds(25));
        assertThat(story.node(N1).status().problems())
                .extracting(NodeProblem::subject)
                .contains(subject);
        assertThat(log).containsOnlyOnce(subject);

        repair.run();
        story.waitUntil(() -> story.node(N1).status().problems().isEmpty(), seconds(15));
        assertThat(story.reasonsToEnd()).isEmpty();
    }

    private void write(int keys) {
        for (int key = 0; key < keys; key++) {
            story.clientOf(N1).put(key(key), bytes(500), w(2));
            story.waitFor(millis(50));
        }
    }

    private void failWritesOf(String file) {
        story.disk(N1)
                .setFaults((_, path, _) -> path.startsWith(file) ? new IOException(path) : null);
    }

    private void refuseAt(int node, Class<? extends Request> kind) {
        refusing = true;
        story.node(node)
                .intercept(real ->
                        (from, request, onReply) -> {
                            if (refusing && kind.isInstance(request)) {
                                onReply.accept(new Reply.Refused(Reply.Reason.OVERLOADED, "no"));
                            } else {
                                real.handle(from, request, onReply);
                            }
                        });
    }

    private void join() {
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
    }

    @Test
    void aNodeWhoseFolderIsDeletedEndsAndGetsItsDataAgain() {
        write(1);
        story.deleteFolder(N1);
        story.waitFor(seconds(12));

        assertThat(story.reasonsToEnd())
                .singleElement()
                .asString()
                .contains("cannot be written", "clock");
        assertThat(story.versionAt(N1, key(0))).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring", "earlier", "kv/complete"})
    void aSmallFileThatCannotBeWrittenEndsTheNode(String file) {
        join();
        failWritesOf(file);
        story.mayBreak("P9", "n1 has to stop, because it cannot write the file (P10)");
        story.moveToMembers(N1, N2, N3, N4);

        story.waitUntil(() -> !story.reasonsToEnd().isEmpty(), seconds(20));
        assertThat(story.reasonsToEnd().getFirst()).contains(file);
    }

    @Test
    void shortFailuresAreNeitherReportedNorFatal() {
        for (int i = 0; i < 3; i++) {
            failWritesOf("clock");
            story.waitFor(seconds(2.5));
            story.disk(N1).setFaults(SimDisk.NONE);
            story.waitFor(seconds(2));
        }

        assertThat(story.reasonsToEnd()).isEmpty();
        assertThat(log).isEmpty();
    }

    @Test
    void aPeerThatIsDownIsNoProblemOfThisNode() {
        story.killFor(N2, seconds(30));
        write(5);
        story.waitFor(seconds(40));

        assertThat(log).isEmpty();
    }

    @Test
    void aFullDiskIsReported() {
        story.fillDisk(N1);
        write(10);
        reportsUntil("disk space", () -> story.freeDisk(N1));
    }

    @Test
    void aDiskThatHangsIsReported() {
        story.disk(N1).setSyncMillis(seconds(11));
        reportsUntil(NodeProblem.DISK_HANGS, () -> story.disk(N1).setSyncMillis(0));
    }

    @Test
    void aSnapshotThatKeepsFailingIsReported() {
        failWritesOf("kv/snapshot");
        write(20);
        reportsUntil("snapshot", () -> story.disk(N1).setFaults(SimDisk.NONE));
    }

    @Test
    void aClockThatIsAheadIsReported() {
        story.moveClock(N1, minutes(1));
        reportsUntil("clock", () -> story.correctClock(N1));
    }

    @Test
    void aMissingQuorumIsReported() {
        story.cut(N1, N2);
        story.cut(N1, N3);
        reportsUntil("quorum", story::healNetwork);
    }

    @Test
    void aCatchUpThatIsStuckIsReported() {
        story.cut(N1, N3);
        story.restartWithEmptyDisk(N1);
        reportsUntil("catching up", story::healNetwork);
    }

    @Test
    void hintsThatARunningPeerRefusesAreReported() {
        refuseAt(N2, Request.Write.class);
        for (int i = 0; i < 20; i++) { // Hints expire after a few seconds in the simulator.
            write(1);
            story.waitFor(seconds(1));
        }
        assertThat(log).containsOnlyOnce("hints for n2");

        refusing = false;
        story.waitUntil(() -> story.node(N1).status().problems().isEmpty(), seconds(15));
    }

    @Test
    void comparisonsThatARunningPeerRefusesAreReported() {
        refuseAt(N2, Request.TreeHashes.class);
        reportsUntil("anti-entropy with n2", () -> refusing = false);
    }

    @Test
    void copiesThatANewOwnerRefusesAreReported() {
        write(20);
        join();
        refuseAt(N4, Request.Write.class);
        story.moveToMembers(N1, N2, N3, N4);
        reportsUntil("handover", () -> refusing = false);
    }
}
