package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** A page of keys, of which each node tells those that it believes to be alive. */
class ListOperationTest {

    private static final long WRITTEN = 900_000;
    private static final long DELETED = 950_000;

    private final CoordinatorFixture fixture = new CoordinatorFixture(3, 3, 2, 2);

    private static Reply.PageEntry entry(String key, long writtenAt, long deadSince) {
        return new Reply.PageEntry(
                Key.utf8(key), CoordinatorFixture.version(writtenAt), 1, deadSince);
    }

    private static Reply page(boolean more, String... keys) {
        return new Reply.Page(
                Stream.of(keys).map(key -> entry(key, WRITTEN, Long.MAX_VALUE)).toList(), more);
    }

    private static Reply knows(String key, long writtenAt, long deadSince) {
        return new Reply.Inspected(entry(key, writtenAt, deadSince), true, List.of());
    }

    private List<String> listed() {
        return ((ListOutcome.Page) fixture.listed)
                .entries().stream().map(entry -> entry.key().toString()).toList();
    }

    @Test
    void keysThatAllOwnersReturnAreListedAtOnce() {
        fixture.list(10);
        for (int node = 0; node < 3; node++) {
            fixture.lists(node, page(false, "a", "b"));
        }
        assertThat(listed()).containsExactly("a", "b");
    }

    @Test
    void aKeyThatOneOwnerOmitsIsListedUnlessItIsDeletedThere() {
        fixture.list(10);
        fixture.lists(0, page(false, "a", "b", "c"));
        fixture.lists(1, page(false, "c"));
        fixture.lists(2, CoordinatorFixture.FAILED);
        assertThat(fixture.listed).isNull();
        fixture.inspects(1, "a", knows("a", DELETED, DELETED));
        fixture.inspects(1, "b", new Reply.Inspected(null, false, List.of()));
        assertThat(listed()).containsExactly("b", "c");
    }

    @Test
    void aDeleteThatWasOverwrittenSinceHidesNothing() {
        fixture.list(10);
        fixture.lists(0, page(false, "a"));
        fixture.lists(1, page(false, "a"));
        fixture.lists(2, page(false));
        fixture.inspects(2, "a", knows("a", WRITTEN - 1, WRITTEN - 1));
        assertThat(listed()).containsExactly("a");
    }

    @Test
    void aPageOfWhichNothingIsLeftIsFollowedByTheNext() {
        fixture.list(1);
        fixture.lists(0, page(true, "a"));
        fixture.lists(1, page(false, "b"));
        fixture.lists(2, page(false, "b"));
        fixture.inspects(1, "a", knows("a", DELETED, DELETED));
        fixture.inspects(2, "a", knows("a", DELETED, DELETED));
        assertThat(fixture.listed).isNull();
        for (int node = 0; node < 3; node++) {
            fixture.lists(node, page(false, "b"));
        }
        assertThat(listed()).containsExactly("b");
    }
}
