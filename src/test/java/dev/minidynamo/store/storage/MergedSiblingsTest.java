package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

@DisplayName("A store merges siblings")
class MergedSiblingsTest {

    private final StoreFixture fixture = new StoreFixture(1).open();

    /** A write that nobody has read, in a chain of its own. */
    private static Siblings added(int counter, int bytes) {
        Version stamp = StoreFixture.version(counter);
        Version write = new Version(stamp.timestamp(), stamp.writer(), counter);
        Cell.Live value = new Cell.Live(write, new byte[bytes], "a/b", Cell.NEVER);
        return Siblings.NONE.including(write).adding(value);
    }

    private Siblings held() {
        return Siblings.of(((Reply.Found) fixture.store().read(StoreFixture.key("cart"))).cell());
    }

    @Test
    void valuesThatDoNotFitIntoARecordAreRefusedAndTheKeyCanStillBeWritten() {
        for (int i = 1; i <= 8; i++) {
            assertThat(fixture.apply("cart", added(i, 1_000_000))).isEqualTo(new Reply.Written());
        }
        assertThat(fixture.apply("cart", added(9, 1_000_000)).isRefusal(Reply.Reason.OVERLOADED))
                .isTrue();
        assertThat(fixture.compact()).startsWith("Compacted");
        Version merged = StoreFixture.version(20);
        assertThat(fixture.apply("cart", held().context().including(merged).adding(live(merged))))
                .isEqualTo(new Reply.Written());
        assertThat(held().values()).hasSize(1);
    }

    private static Cell.Live live(Version version) {
        return new Cell.Live(version, new byte[1], "a/b", Cell.NEVER);
    }

    @Test
    void aValueThatArrivesWhileADeleteIsForgottenStaysAlsoAfterARestart() {
        Siblings deleted =
                new Siblings(Siblings.NOTHING, List.of(StoreFixture.version(9)), List.of());
        fixture.apply("cart", deleted);
        List<Boolean> gone = new ArrayList<>();
        fixture.store().remove(StoreFixture.key("cart"), deleted.version(), gone::add);
        assertThat(fixture.apply("cart", added(3, 5))).isEqualTo(new Reply.Written());
        fixture.loop.runUntil(() -> !gone.isEmpty(), StoreFixture.MINUTE);
        assertThat(held().values()).hasSize(1);
        fixture.killProcess();
        fixture.open();
        assertThat(held().values()).hasSize(1);
    }

    /** The damage is found only when the next cell arrives. */
    @Test
    void siblingsMayLackValuesAfterTheyHaveReplacedADamagedRecord() {
        fixture.apply("cart", added(1, 500));
        String segment =
                fixture.disk.paths().stream()
                        .filter(path -> path.endsWith(".seg"))
                        .findFirst()
                        .orElseThrow();
        fixture.disk.file(segment).flipBit(8L * 300);
        assertThat(fixture.apply("cart", added(2, 5))).isEqualTo(new Reply.Written());
        assertThat(fixture.read("cart")).isEqualTo("damaged");
        assertThat(fixture.store().damage().leaves().cardinality()).isEqualTo(1);
    }
}
