package dev.minidynamo.store.extensions.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class TurnKeeperTest {

    private static final Key SEAT = Key.utf8("seat");
    private static final int KEEP_MILLIS = 250;

    private long nowMillis;
    private final List<String> granted = new ArrayList<>();
    private final TurnKeeper keeper =
            new TurnKeeper(() -> nowMillis, (to, _) -> granted.add(to.value()));

    private boolean ask(String node, long ticket) {
        return keeper.ask(new NodeId(node), new Request.AskTurn(SEAT, ticket, KEEP_MILLIS));
    }

    private void end(String node, long ticket) {
        keeper.end(new NodeId(node), new Request.EndTurn(SEAT, ticket));
    }

    @Test
    void theNodesGetTheirTurnsInTheOrderOfTheirFirstQuestions() {
        assertThat(List.of(ask("n1", 1), ask("n3", 1), ask("n2", 1), ask("n3", 1)))
                .containsExactly(true, false, false, false);

        end("n1", 1);
        end("n3", 1);

        assertThat(granted).containsExactly("n3", "n2");
    }

    @Test
    void aNewTicketEndsTheLastTurnAndALateEndChangesNothing() {
        ask("n1", 1);
        ask("n2", 1);

        assertThat(ask("n1", 2)).isFalse();
        end("n1", 1);
        end("n2", 1);

        assertThat(granted).containsExactly("n2", "n1");
    }

    @Test
    void aPlaceExpiresUnlessItIsRenewed() {
        ask("n1", 1);
        nowMillis += KEEP_MILLIS;
        ask("n1", 1);
        nowMillis += KEEP_MILLIS;
        assertThat(ask("n2", 1)).isFalse();

        nowMillis++;
        assertThat(ask("n2", 1)).isTrue();
    }

    @Test
    void noPlaceOutlastsTheLimit() {
        keeper.ask(new NodeId("n1"), new Request.AskTurn(SEAT, 1, Integer.MAX_VALUE));
        nowMillis += TurnKeeper.MAX_KEEP_MILLIS + 1;

        assertThat(ask("n2", 1)).isTrue();
    }

    @Test
    void theKeeperForgetsTheOldestOfTooManyKeys() {
        ask("n1", 1);
        for (int i = 0; i < TurnKeeper.MAX_KEYS; i++) {
            keeper.ask(
                    new NodeId("n1"),
                    new Request.AskTurn(Key.utf8("key " + i), 2 + i, KEEP_MILLIS));
        }

        assertThat(ask("n2", 1)).isTrue();
    }
}
