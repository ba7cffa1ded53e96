package dev.minidynamo.server.copies;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;

import dev.minidynamo.api.HintPage;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.LocalCopiesReport.KeyState;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.store.storage.wal.LogSpaceMap;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What a simulated node reports about itself. Its peers are down, so nothing repairs it. */
class LocalCopiesReaderTest {

    private static final NodeId PEER = id(N2);

    private final Story story = Story.ofNodes(3).start();
    private LocalCopiesReader reader;

    @BeforeEach
    void theNodeIsAlone() {
        story.kill(N2);
        story.kill(N3);
        reader = new LocalCopiesReader(node());
    }

    private Node node() {
        return story.node(N1);
    }

    private <T> T await(Consumer<Consumer<T>> action) {
        List<T> results = new ArrayList<>();
        action.accept(results::add);
        story.waitUntil(() -> !results.isEmpty(), minutes(1));
        return results.getFirst();
    }

    private Cell cell(String value) {
        story.waitFor(millis(1));
        long now = Version.timestampOf(node().environment().clock().wallMillis());
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return new Cell.Live(new Version(now, PEER, 1), bytes, "text/plain", Cell.NEVER);
    }

    private void write(String key, Cell cell, Cause cause, NodeId hintFor) {
        Request write = new Request.Write(Key.utf8(key), cell, cause, hintFor);
        Reply reply = await(done -> node().handler().handle(PEER, write, done));
        assertThat(reply.isStored()).as("%s", reply).isTrue();
    }

    private void put(String key, String value) {
        write(key, cell(value), Cause.CLIENT, null);
    }

    /** Returns the report as the dashboard gets it. */
    private LocalCopiesReport report(String... keys) {
        LocalCopiesReport report =
                await(done -> reader.report(Stream.of(keys).map(Key::utf8).toList(), done));
        return JsonMapping.MAPPER.readValue(
                JsonMapping.MAPPER.writeValueAsString(report), LocalCopiesReport.class);
    }

    private static String name(byte[] key) {
        return Key.of(key).toString();
    }

    private KeyState state(String key) {
        return report(key).keys().stream()
                .filter(state -> name(state.key()).equals(key))
                .findFirst()
                .orElseThrow();
    }

    private void restart() {
        story.killFor(N1, millis(100));
        story.waitFor(seconds(5));
        reader = new LocalCopiesReader(node());
        story.waitFor(millis(100));
    }

    @Test
    void afterARestartItReportsTheKeysThatWereWrittenLast() {
        for (int i = 0; i < 100; i++) {
            put("k" + i, "value");
        }
        write("hinted", cell("for n2"), Cause.CLIENT, PEER);
        put("k7", "again");
        restart();
        put("k98", "after the restart");

        assertThat(report().keys())
                .extracting(state -> name(state.key()))
                .containsExactly("k98", "k7", "hinted", "k99", "k97", "k96", "k95", "k94");
    }

    @Test
    void itReportsTheKeysThatChangedLastAndThoseThatWereRequested() {
        put("first", "value");
        assertThat(report().complete()).isTrue();
        for (int i = 0; i < RecentCopyChanges.MAX_CHANGES; i++) {
            put("k" + i, "value");
        }

        LocalCopiesReport report = report("first", "nowhere");

        assertThat(report.keys()).hasSize(LocalCopiesReader.RECENT_KEYS + 2);
        assertThat(name(report.keys().getFirst().key())).isEqualTo("k255");
        assertThat(report.complete()).isFalse();
        assertThat(state("first").copy().values().getFirst().text()).isEqualTo("value");
        assertThat(state("first").change()).as("forgotten").isNull();
        assertThat(state("nowhere").copy()).isNull();
    }

    @Test
    void aRepairIsTheReasonOnlyIfItChangedTheCopy() {
        Cell soup = cell("soup");
        write("lunch", soup, Cause.CLIENT, null);
        write("lunch", soup, Cause.READ_REPAIR, null);
        assertThat(state("lunch").change().cause()).isEqualTo(Cause.CLIENT);

        write("lunch", cell("fish"), Cause.HINT, null);

        assertThat(state("lunch").change().cause()).isEqualTo(Cause.HINT);
        assertThat(state("lunch").change().from()).isEqualTo(PEER);
        assertThat(report().hintsReceived()).isOne();
    }

    @Test
    void valuesAreCutAndLargeOnesAreNotRead() {
        put("long", "x".repeat(1_000));
        put("large", "x".repeat(LocalCopiesReader.MAX_READ_BYTES + 1));

        assertThat(state("long").copy().values().getFirst().text()).isEqualTo("x".repeat(39) + "…");
        assertThat(state("large").copy().values().getFirst().text()).isNull();
        assertThat(state("large").copy().unreadable()).isFalse();
        assertThat(node().store().status().reads()).isZero();
    }

    @Test
    void hintsAreListedInPagesAndShownAfterARestart() {
        for (int i = 0; i < 45; i++) {
            write("k" + i, cell("for n2"), Cause.CLIENT, PEER);
        }
        restart();

        List<String> listed = new ArrayList<>();
        int pages = 0;
        for (Integer cursor = 0; cursor != null; pages++) {
            int from = cursor;
            HintPage page = await(done -> reader.hints(PEER, from, done));
            page.hints().forEach(hint -> listed.add(name(hint.key())));
            cursor = page.cursor();
        }

        assertThat(listed).hasSize(45).doesNotHaveDuplicates();
        assertThat(pages).isEqualTo(3);
        assertThat(report().keys())
                .hasSize(LocalCopiesReader.RECENT_KEYS)
                .allSatisfy(state -> assertThat(state.hints().getFirst().target()).isEqualTo(PEER));
    }

    @Test
    void theLayoutSaysWhatARestartReplaysAndWhatCompactionRemoves() {
        for (int i = 0; i < 10; i++) {
            put("lunch", "soup");
        }
        assertThat(report().log().snapshotBytes()).isNull();
        await(node().store().upkeep()::snapshot);
        put("lunch", "fish");
        put("lunch", "cake");
        LogSpaceMap before = report().log();
        assertThat(List.of(before.records(), before.liveRecords(), before.replayRecords()))
                .containsExactly(12L, 1L, 2L);
        assertThat(before.snapshotBytes()).isEqualTo(before.bytes() * 10 / 12);
        assertThat(before.liveBytes().getFirst()).isZero();
        assertThat(before.liveBytes().getLast()).isPositive();

        restart();
        assertThat(report().start().snapshotKeys()).isOne();
        assertThat(report().start().recovery().records()).isEqualTo(2);

        await(node().store().upkeep()::compact);
        LogSpaceMap after = report().log();
        assertThat(List.of(after.records(), after.replayRecords())).containsExactly(1L, 1L);
        assertThat(after.bytes()).isEqualTo(before.bytes() / 12);
        restart();
        assertThat(report().start().recovery().records()).isOne();
    }

    /** Simulated time stands still, so no read ends. */
    @Test
    void onlyAFewReadsWaitForADiskThatHangs() {
        Scheduler atOnce = mock(Scheduler.class, CALLS_REAL_METHODS);
        doAnswer(call -> atOnce.attempt(call.getArgument(0))).when(atOnce).execute(any());
        LocalCopiesController controller =
                new LocalCopiesController(new EventLoopCaller(atOnce, 1), node());
        LocalCopiesReport.Query query = new LocalCopiesReport.Query(List.of());

        for (int i = 0; i < LocalCopiesController.MAX_READS; i++) {
            assertThatThrownBy(() -> controller.copies(query)).hasMessageContaining("not finish");
        }
        assertThatThrownBy(() -> controller.copies(query)).hasMessageContaining("too many reads");
    }

    @Test
    void theLiveBytesOfManyKeysAreEstimated() {
        for (int i = 0; i < 1_200; i++) {
            put("k%03d".formatted(i % 600), "value");
        }

        LogSpaceMap log = report().log();

        assertThat(log.liveBytes()).hasSizeLessThanOrEqualTo(LogSpaceMap.MAX_SLICES);
        assertThat(log.liveBytes().stream().mapToDouble(live -> live).sum() / log.bytes())
                .isBetween(0.49, 0.51);
    }
}
