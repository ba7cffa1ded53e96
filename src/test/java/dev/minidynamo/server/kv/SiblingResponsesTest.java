package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.ContextCodec;
import dev.minidynamo.store.protocol.SiblingsCodec;
import dev.minidynamo.web.ProblemException;

import org.junit.jupiter.api.Test;

import java.util.Base64;
import java.util.List;

class SiblingResponsesTest {

    private static final Key ANN = Key.utf8("cart/ann");
    private static final Siblings SEEN =
            new Siblings(Siblings.NOTHING, List.of(new Version(7, new NodeId("n1"), 3)), List.of());

    @Test
    void aContextComesBackAsItWasGiven() {
        String context = ContextCodec.DEFAULT.ofRead(ANN, SEEN);
        assertThat(SiblingResponses.contextOf(context, ANN)).isEqualTo(SEEN);
    }

    @Test
    void theContextOfAnotherKeyIsRefused() {
        String context = ContextCodec.DEFAULT.ofRead(ANN, SEEN);
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> SiblingResponses.contextOf(context, Key.utf8("cart/bob")))
                .withMessageContaining("another key")
                .satisfies(problem -> assertThat(problem.status()).isEqualTo(400));
    }

    @Test
    void aContextThatNamesNoKeyIsTaken() {
        String old = Base64.getUrlEncoder().encodeToString(SiblingsCodec.encode(SEEN));
        assertThat(SiblingResponses.contextOf(old, ANN)).isEqualTo(SEEN);
    }
}
