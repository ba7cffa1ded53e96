package dev.minidynamo.store.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.util.HexFormat;

class MemberIncarnationsTest {

    private static final NodeId N2 = new NodeId("n2");

    private final MemberIncarnations seen = new MemberIncarnations();

    @Test
    void aLateMessageOfAReplacedIncarnationChangesNothing() {
        seen.add(N2, 1000);
        seen.add(N2, 2000);

        assertThat(seen.add(N2, 1000)).isFalse();
        assertThat(seen.isReplaced(N2, 1000)).isTrue();
        assertThat(seen.isReplaced(N2, 2000)).isFalse();
        assertThat(seen.isReplaced(N2, 3000)).isFalse();
    }

    @Test
    void onlyTheLatestIncarnationsAreKept() {
        for (int incarnation = 0; incarnation <= MemberIncarnations.MAX_PER_MEMBER; incarnation++) {
            seen.add(N2, incarnation);
        }

        assertThat(seen.isReplaced(N2, 0)).isFalse();
        assertThat(seen.isReplaced(N2, 1)).isTrue();
    }

    @Test
    void theFileHasTheDocumentedForm() {
        byte[] body = HexFormat.of().parseHex("026e32" + "02" + "00000007" + "fffffff8");

        assertThat(MemberIncarnations.decode(body).isReplaced(N2, 7)).isTrue();
        assertThat(MemberIncarnations.decode(body).encode()).isEqualTo(body);
        assertThat(MemberIncarnations.decode(HexFormat.of().parseHex("026e320200"))).isNull();
    }
}
