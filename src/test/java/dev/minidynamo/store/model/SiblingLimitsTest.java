package dev.minidynamo.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

class SiblingLimitsTest {

    private static final SiblingLimits LIMITS = new SiblingLimits(2, 100, 4, 240, 6);

    private static Cell.Live value(int write, String text, long expiresAtMillis) {
        return new Cell.Live(
                new Version(write, new NodeId("n1"), write),
                text.getBytes(StandardCharsets.UTF_8),
                "a/b",
                expiresAtMillis);
    }

    private static Siblings cart(Cell.Live... values) {
        return new Siblings(
                Siblings.NOTHING,
                Stream.of(values).map(Cell.Live::version).toList(),
                List.of(values));
    }

    @Test
    void equalValuesStayWhileThereIsRoom() {
        Siblings cart = cart(value(1, "milk", 0), value(2, "milk", 0));

        assertThat(LIMITS.makeRoom(cart)).isEqualTo(cart);
    }

    @Test
    void inAFullKeyTheLatestOfEqualValuesReplacesTheOthers() {
        Siblings cart = cart(value(1, "milk", 0), value(2, "milk", 0), value(3, "bread", 0));

        assertThat(LIMITS.makeRoom(cart).values())
                .containsExactly(value(2, "milk", 0), value(3, "bread", 0));
        assertThat(LIMITS.makeRoom(cart).seen()).isEqualTo(cart.seen());
    }

    /** The first value may have been read and replaced on another owner, so it replaces none. */
    @Test
    void aValueIsReplacedOnlyByALaterOneThatLivesAsLong() {
        Siblings cart = cart(value(1, "milk", 0), value(2, "milk", 50), value(3, "milk", 60));

        assertThat(LIMITS.makeRoom(cart).values())
                .containsExactly(value(1, "milk", 0), value(3, "milk", 60));
    }

    @Test
    void aFullVectorRefusesANewChainButNotTheNextWriteOfAKnownOne() {
        Siblings full =
                cart(value(1, "a", 0), value(2, "b", 0), value(3, "c", 0), value(4, "d", 0))
                        .context();

        assertThat(LIMITS.refusal(full, full.including(new Version(5, new NodeId("n1"), 5))))
                .contains("version vector", "4 entries");
        assertThat(LIMITS.refusal(full, full.including(new Version(5, new NodeId("n1"), 4))))
                .isNull();
    }
}
