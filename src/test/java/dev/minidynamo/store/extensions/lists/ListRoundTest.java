package dev.minidynamo.store.extensions.lists;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.CoordinatorFixture;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.UnheardMembers;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** P16: the last round of a complete list, on three nodes with W=2. */
class ListRoundTest {

    private static final long NOW_MILLIS = 1_000_000;
    private static final OperationOptions COMPLETE =
            OperationOptions.of(2, QuorumMode.SLOPPY, 1_000).withComplete(true);
    private static final Reply.Listed NO_KEYS =
            new Reply.Listed(new Reply.Page(List.of(), false), false, true);

    private final List<Member> members =
            IntStream.rangeClosed(1, 3)
                    .mapToObj(i -> new Member(new NodeId("n" + i), "127.0.0.1:" + i, "", null))
                    .toList();
    private final Ring ring =
            new Ring(new ClusterConfig("test", members, 8, 3, 2, 2, List.of("cart/")));

    private static Reply.Page deletesOf(String... keys) {
        return new Reply.Page(
                Stream.of(keys)
                        .map(key ->
                                new Reply.PageEntry(
                                        Key.utf8(key), CoordinatorFixture.version(900_000), 0, 0))
                        .toList(),
                false);
    }

    /** The delete of a cart may hide an older hint with a value that it has not replaced. */
    @Test
    void ofTheDeletesInTransitOnlyThoseOfCartsNeedARead() {
        List<Reply.Page> inTransit = List.of(deletesOf("bread", "cart/ann", "milk"));
        ListRound round = new ListRound(ring, COMPLETE, _ -> false, ring.nodes(), inTransit);
        ring.nodes().forEach(node -> round.onPage(node, NO_KEYS));

        assertThat(round.merge(Comparator.naturalOrder(), 10, NOW_MILLIS).keys())
                .extracting(candidate -> candidate.entry().key())
                .containsExactly(Key.utf8("cart/ann"));
    }

    @ParameterizedTest(name = "full: {0}, {1}")
    @CsvSource({
        "true,  NOT_SYNCHRONISED, false",
        "false, NOT_SYNCHRONISED, true",
        "true,  OVERLOADED,       true"
    })
    void twoMembersThatRefuseFailTheListUnlessTheyAreTooFullToCatchUp(
            boolean full, Reply.Reason reason, boolean fails) {
        ListRound round = new ListRound(ring, COMPLETE, _ -> full, ring.nodes(), List.of());
        round.onPage(ring.nodes().get(0), NO_KEYS);
        round.onFailure(ring.nodes().get(1), new Reply.Refused(reason, ""));
        round.onFailure(ring.nodes().get(2), new Reply.Refused(reason, ""));
        UnheardMembers unheard = new UnheardMembers();

        round.addUnheardTo(unheard);

        assertThat(unheard.toList()).isEqualTo(ring.nodes().subList(1, 3));
        assertThat(unheard.refusal(ring, _ -> true) != null).isEqualTo(fails);
    }
}
