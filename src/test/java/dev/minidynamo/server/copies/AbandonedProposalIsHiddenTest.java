package dev.minidynamo.server.copies;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Proposal;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.offline.OfflineFolder;
import dev.minidynamo.store.storage.offline.OfflineFolderReader;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Unlike a ballot or a cleared proposal, an abandoned proposal is a live value in the index. Here
 * n1 has one in its store and one as a hint, and cannot settle them, because its peers are down.
 */
class AbandonedProposalIsHiddenTest {

    /** A client's key with the same text as the hidden key. */
    private static final Key NAMESAKE = Key.utf8("proposal of seat");

    private static final Key PROPOSAL = HiddenKey.PROPOSAL.of(Key.utf8("seat"));

    private final Story story = Story.ofNodes(3).start();
    private LocalCopiesReader reader;

    @BeforeEach
    void abandonAProposal() {
        story.kill(N2);
        story.kill(N3);
        reader = new LocalCopiesReader(story.node(N1));
        Cell value = story.copies().value(0, 8);
        Cell proposal = new Proposal(value.version(), value).toCell();
        ask(new Request.Write(NAMESAKE, value, Request.Cause.CLIENT, null));
        ask(new Request.Write(PROPOSAL, proposal, Request.Cause.CLIENT, null));
        ask(new Request.Write(PROPOSAL, proposal, Request.Cause.CLIENT, id(N3)));
        assertThat(story.node(N1).store().entry(PROPOSAL).isPermanent()).isTrue();
    }

    private Reply ask(Request request) {
        return await(done -> story.node(N1).handler().handle(id(N2), request, done));
    }

    private <T> T await(Consumer<Consumer<T>> action) {
        List<T> results = new ArrayList<>();
        action.accept(results::add);
        story.waitUntil(() -> !results.isEmpty(), seconds(10));
        return results.getFirst();
    }

    private LocalCopiesReport assertOnlyTheClientsKeyIsReported() {
        LocalCopiesReport report = await(done -> reader.report(List.of(PROPOSAL), done));
        assertThat(report.keys())
                .extracting(state -> Key.of(state.key()))
                .containsExactly(NAMESAKE);
        assertThat(report.complete()).isTrue();
        assertThat(story.node(N1).store().status())
                .extracting(StoreStatus::keys, StoreStatus::liveKeys, StoreStatus::hiddenKeys)
                .containsExactly(1L, 1L, 1L);
        return report;
    }

    @Test
    void itIsNeitherReportedNorCountedEvenAfterAStartFromASnapshot() {
        assertOnlyTheClientsKeyIsReported();
        String outcome = await(story.node(N1).store().upkeep()::snapshot);
        assertThat(outcome).startsWith("Wrote a snapshot");

        story.killFor(N1, 100);
        story.waitFor(seconds(5));
        reader = new LocalCopiesReader(story.node(N1));
        story.waitFor(100);

        assertThat(assertOnlyTheClientsKeyIsReported().start().snapshotKeys()).isOne();
    }

    @Test
    void noScanFindsIt() {
        Node node = story.node(N1);
        var hints = node.hints().logs().values();
        for (boolean reverse : List.of(false, true)) {
            Request.ListKeys all =
                    new Request.ListKeys(KeyRange.ofPrefix(new byte[0]), reverse, 10);
            Reply.Page listed = await(done -> node.store().queries().scan(all, hints, done));
            Reply.Page inTransit =
                    await(done ->
                            node.store()
                                    .queries()
                                    .scanInTransit(all, hints, node.ring().ownedBy(id(N1)), done));

            assertThat(listed.entries()).extracting(Reply.PageEntry::key).containsExactly(NAMESAKE);
            assertThat(inTransit.entries())
                    .extracting(Reply.PageEntry::key)
                    .containsExactly(NAMESAKE);
        }
    }

    @Test
    void anOfflineExportLeavesItOut() throws IOException {
        story.kill(N1);
        List<Key> exported = new ArrayList<>();
        try (OfflineFolderReader folder =
                new OfflineFolderReader(
                        List.of(OfflineFolder.open(story.disk(N1))),
                        new byte[0],
                        Long.MAX_VALUE,
                        _ -> {})) {
            folder.forEach(found -> exported.add(found.key()));
        }

        assertThat(exported).containsExactly(NAMESAKE);
    }
}
