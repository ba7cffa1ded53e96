package dev.minidynamo.dashboard.keys;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.PageFrame;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records a series of frames of the pages while simulated nodes go through faults, and checks that
 * no frame contradicts itself.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class PageFramesTest {

    private static final int KEYS = 1_200;
    private static final int MAX_FRAMES = 400;

    private final List<PageFrame> frames = new ArrayList<>();
    private Story story;
    private SimDashboard dashboard;
    private Set<String> healthy;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void noFrameContradictsItselfAndEachOutageIsAFewLines(int members) {
        story = Story.ofNodes(members).spares(1).builtBy(PageFramesTest::withSlowHints).start();
        dashboard = new SimDashboard(story);
        healthy =
                IntStream.rangeClosed(1, members)
                        .filter(i -> i != 2)
                        .mapToObj(i -> "n" + i)
                        .collect(Collectors.toSet());
        film("all", "nodes are up");

        missWrites();
        loseDisk();
        join(members);
        deleteKeys();
    }

    @Test
    void aSplitOfFourNodesIsAFewLines() {
        story = Story.ofNodes(4).start();
        dashboard = new SimDashboard(story);
        healthy = Set.of();
        film("all", "nodes are up");

        story.cut(List.of(N1, N2), List.of(N3, N4));
        IntStream.range(0, 30).forEach(_ -> dashboard.nextFrame());
        IntStream.range(0, 40).forEach(i -> story.tryPut(i % 4, key(i), w(2)));
        IntStream.range(0, 30).forEach(_ -> dashboard.nextFrame());
        story.healNetwork();
        IntStream.range(0, 60).forEach(_ -> dashboard.nextFrame());

        assertThat(dashboard.nextFrame().events().reversed())
                .containsExactly(
                        "all 4 nodes are up, and began without data",
                        "all lost links to other nodes",
                        "all missed writes, which other nodes kept as hints",
                        "all regained links to other nodes",
                        "all have caught up");
    }

    /**
     * Builds a node that keeps all hints, and delivers them so slowly that the delivery spans
     * several frames.
     */
    private static NodeAssembly withSlowHints(NodeOptions given, NodeEnvironment environment) {
        Transport slow =
                (to, request, priority, timeout, onReply) -> {
                    boolean hint =
                            request instanceof Request.Write write
                                    && write.cause() == Request.Cause.HINT;
                    Consumer<Reply> later =
                            reply ->
                                    environment.scheduler().after(300, () -> onReply.accept(reply));
                    environment
                            .remote()
                            .send(to, request, priority, timeout, hint ? later : onReply);
                };
        return new SimNodeFactory.Production(
                new NodeOptions(
                        given.self(),
                        given.cluster(),
                        given.store(),
                        HintOptions.of(true, SyncMode.ALWAYS),
                        given.antiEntropy(),
                        given.coordinator(),
                        given.membership()),
                environment.withRemote(slow));
    }

    private void missWrites() {
        story.killFor(N2, seconds(12));
        forEachKey(i -> story.clientOf(N1).put(key(i), bytes(20), w(2)));
        String events = film("n2", "has caught up");

        assertThat(events)
                .matches(
                        "is down; missed writes: .* kept %1$s hints for it; (is starting; )?(.*replayed .* of its log; )?is back after 1\\d s, and is catching up; has caught up in \\d+ s: it got %1$s hints.*"
                                .formatted(DisplayFormat.number(keysOn(N2))));
        assertThat(cellsOf("n2")).contains(keysOn(N2) + " missed");
        assertThat(cellsOf("n1")).contains("under way");
    }

    private void loseDisk() {
        String keys = DisplayFormat.number(keysOn(N2));
        story.killFor(N2, seconds(3));
        story.loseDisk(N2);

        assertThat(film("n2", "has caught up"))
                .matches(
                        "is down; (is starting; )?started with an empty disk; is back after [^;]*;"
                                + " has caught up in \\d+ s: it got "
                                + keys
                                + " keys");
    }

    private void join(int index) {
        story.moveToMembers(IntStream.rangeClosed(0, index).toArray());

        assertThat(film("n" + (index + 1), "has caught up"))
                .matches(
                        "(is starting; )?joined the ring, and is catching up; has caught up in \\d+"
                                + " s: it got "
                                + DisplayFormat.number(keysOn(index))
                                + " keys");
    }

    private void deleteKeys() {
        OperationOptions options = w(2);
        forEachKey(i -> story.clientOf(N1).delete(key(i), options));
        frames.clear();
        IntStream.range(0, 10).forEach(_ -> takeFrame());

        assertThat(cellsOf("n1")).contains("under way");
    }

    private void forEachKey(IntConsumer request) {
        IntStream.range(0, KEYS).forEach(i -> story.after(1_000 + 2L * i, () -> request.accept(i)));
    }

    private static Key key(int number) {
        return Key.utf8("customer/" + number);
    }

    private long keysOn(int index) {
        return story.node(index).store().status().liveKeys();
    }

    private Stream<String> cellsOf(String node) {
        return frames.stream().flatMap(frame -> frame.column(node).orElseThrow().cells().stream());
    }

    private void takeFrame() {
        PageFrame frame = dashboard.nextFrame();
        frames.add(frame);
        frame.check(healthy);
        assertThat(frame.columns())
                .map(PageFrame.Column::word)
                .as("%s", frame)
                .doesNotContain("suspect", "cut off");
    }

    /**
     * Records frames until a node has a new event with these words, and then five more. Returns the
     * node's new events.
     */
    private String film(String node, String words) {
        int known = frames.isEmpty() ? 0 : eventsOf(node).toList().size();
        frames.clear();
        do {
            takeFrame();
            assertThat(frames.size()).as("%s", frames.getLast()).isLessThan(MAX_FRAMES);
        } while (eventsOf(node).skip(known).noneMatch(event -> event.contains(words)));
        IntStream.range(0, 5).forEach(_ -> takeFrame());
        return eventsOf(node).skip(known).collect(Collectors.joining("; "));
    }

    private Stream<String> eventsOf(String node) {
        return frames.getLast().events().reversed().stream()
                .filter(event ->
                        event.startsWith(node + " ") && !event.matches(".*(snapshot|compacted).*"))
                .map(event -> event.substring(node.length() + 1));
    }
}
