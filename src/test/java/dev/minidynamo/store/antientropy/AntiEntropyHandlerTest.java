package dev.minidynamo.store.antientropy;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.antientropy.merkle.MerkleTree;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport.Priority;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A node refuses a request of a peer that is too large, or for a part that its tree lacks. */
class AntiEntropyHandlerTest {

    private final Story story = Story.ofNodes(3).asInProduction().startWithKeys(5);

    @Test
    void hashesAreGivenOnlyForNodesOfTheTree() {
        assertThat(ask(new Request.TreeHashes(0, List.of(0)))).isInstanceOf(Reply.Hashes.class);
        assertRefused(new Request.TreeHashes(0, List.of(0, 0)), "more hashes");
        assertRefused(new Request.TreeHashes(1, List.of(128)), "no node 128");
        assertRefused(new Request.TreeHashes(4, List.of(0)), "no level 4");
    }

    @Test
    void theLeavesOfARequestAreLimited() {
        assertThat(ask(new Request.LeafList(Collections.nCopies(4_096, 0))))
                .isInstanceOf(Reply.LeafEntries.class);
        assertRefused(new Request.LeafList(Collections.nCopies(4_097, 0)), "more than 4096");
        assertRefused(new Request.LeafList(List.of(MerkleTree.LEAVES)), "there is no leaf");
    }

    @Test
    void theCellsOfARequestAreLimited() {
        assertThat(ask(new Request.Fetch(Collections.nCopies(4_096, 0L))))
                .isInstanceOf(Reply.Cells.class);
        assertRefused(new Request.Fetch(Collections.nCopies(4_097, 0L)), "more than 4096");
    }

    private void assertRefused(Request request, String why) {
        assertThat(ask(request))
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> {
                            assertThat(refused.reason()).isEqualTo(Reply.Reason.UNSUPPORTED);
                            assertThat(refused.detail()).contains(why);
                        });
    }

    private Reply ask(Request request) {
        List<Reply> replies = new ArrayList<>();
        story.node(N1)
                .environment()
                .remote()
                .send(id(N2), request, Priority.CLIENT, 5_000, replies::add);
        story.waitUntil(() -> !replies.isEmpty(), seconds(10));
        return replies.getFirst();
    }
}
