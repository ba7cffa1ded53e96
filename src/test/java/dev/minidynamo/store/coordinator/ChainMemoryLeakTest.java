package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.Test;

import java.util.Random;

/** A chain that is withdrawn no longer counts toward the limit of the memory. */
class ChainMemoryLeakTest {

    private final DotChainCache memory = new DotChainCache(new Random(1), SiblingLimits.DEFAULT);
    private long time = 1;

    private Siblings write(Key key, Siblings context) {
        return memory.add(key, context, new Version(time++, new NodeId("n1"), 0));
    }

    @Test
    void refusedWritesDoNotUseUpTheMemory() {
        for (int i = 0; i < 50_000; i++) {
            Key other = Key.utf8("cart/" + i % 10);
            Version refused = write(other, write(other, Siblings.NONE)).version();
            memory.update(
                    other, known -> known.withdraw(refused)); // as Put.failure does after a 409
        }
        Key cart = Key.utf8("cart/ann");
        Siblings context = Siblings.NONE;
        for (int i = 0; i < 100; i++) {
            context = write(cart, context);
        }
        assertThat(context.seen().size()).as("entries after 100 writes of one client").isOne();
    }
}
