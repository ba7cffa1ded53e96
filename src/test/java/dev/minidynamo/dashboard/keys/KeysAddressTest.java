package dev.minidynamo.dashboard.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

class KeysAddressTest {

    private static KeysAddress followed(KeysAddress link) {
        return KeysAddress.parse(link.query().substring(1));
    }

    @Test
    void theAddressOfAKeyListsItsNeighbours() {
        KeysAddress address = KeysAddress.parse("key=a%2F%FF:%20b+");

        assertThat(address.key().key().bytes()).containsExactly('a', '/', 0xff, ':', ' ', 'b', ' ');
        assertThat(address.prefix().encoded()).isEqualTo("a%2F%FF%3A");
        assertThat(KeyPart.of(address.key()))
                .extracting(KeyPart::label)
                .containsExactly("a/", "\\xff:", " b␣");
        assertThat(followed(address.deletion())).isEqualTo(address.deletion());
    }

    @Test
    void findTakesAPatternButAPrefixKeepsItsStar() {
        KeysAddress pattern = KeysAddress.parse("find=user%2F*%2Fname");

        assertThat(pattern.typedPrefix()).isEqualTo("user/");
        assertThat(followed(pattern.next("c1")).search()).isEqualTo("user/*/name");
        assertThat(KeysAddress.parse("find=user")).isEqualTo(KeysAddress.parse("prefix=user"));
        assertThat(KeysAddress.parse("prefix=a*").hasPattern()).isFalse();
        assertThat(KeysAddress.parse("find=a*&deleteFolder").view())
                .isEqualTo(KeysAddress.View.NOTHING);
        assertThat(KeysAddress.parse("prefix=&deleteFolder").view())
                .isEqualTo(KeysAddress.View.NOTHING);
    }

    @Test
    void previousLeadsBackThroughEveryPage() {
        KeysAddress first = KeysAddress.parse("prefix=a");
        KeysAddress second = followed(first.next("c1"));
        KeysAddress third = followed(second.next("c2"));

        assertThat(followed(third.next("c3")).previous()).isEqualTo(third);
        assertThat(third.previous()).isEqualTo(second);
        assertThat(second.previous()).isEqualTo(first);
    }

    @Test
    void theWayBackIsLimitedAndThenLeadsToTheFirstPage() {
        KeysAddress address = KeysAddress.ALL_KEYS;
        for (int i = 0; i < 10; i++) {
            address = followed(address.next(String.valueOf(i).repeat(1_366)));
        }

        assertThat(String.join(".", address.back()))
                .hasSizeLessThan(KeysAddress.MAX_BACK_CHARACTERS);
        assertThat(address.previous().cursor()).startsWith("8");
        assertThat(address.previous().previous().previous()).isEqualTo(KeysAddress.ALL_KEYS);
    }

    @Test
    void aKeyOrPrefixThatIsTooLongIsRefused() {
        assertThat(KeysAddress.parse("key=" + "k".repeat(1_024)).key()).isNotNull();
        assertThatThrownBy(() -> KeysAddress.parse("key=" + "k".repeat(1_025)))
                .hasMessageContaining("1,024");
        assertThatThrownBy(() -> KeysAddress.parse("prefix=" + "é".repeat(513)))
                .hasMessageContaining("1,024");
    }

    @ParameterizedTest
    @CsvSource({"find=CH, *CH*", "find=*CH, *CH*", "find=a*b, *a*b*", "find=*CH*,", "prefix=,"})
    void aSearchCanBeWidenedToTheWholeKeyOnce(String query, String pattern) {
        KeysAddress wider = KeysAddress.parse(query).anywhere();

        assertThat(wider == null ? null : wider.search()).isEqualTo(pattern);
        assertThat(KeysAddress.parse("find=" + "x".repeat(1023)).anywhere()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"f/CH, f/CGzzz", "f/10, f/1.zzz", "f/a%3B, f/a999", "f/a%00, f/a", "b, azzz"})
    void thePageAtAKeyBeginsWithThisKey(String key, String earlier) {
        KeysAddress address = KeysAddress.parse("key=" + key).atKey();
        KeyFolderQuery query = address.folderQuery();
        String name = new String(address.key().bytes(), StandardCharsets.ISO_8859_1);

        assertThat(query.compare(name, query.after())).isPositive();
        assertThat(query.compare(earlier, query.after())).isNotPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "key=f/n, true",
        "key=f/m, false",
        "key=f/a, false",
        "prefix=f/&key=g, false",
        "prefix=f/&key=f/z/1, false",
        "find=f/*x&key=f/n, false"
    })
    void theListMovesOnlyToAKeyThatItHasOnALaterPage(String query, boolean moves) {
        KeyListing upToM = new KeyListing(List.of(), null, KeyListing.cursorOf("f/m"), "");

        assertThat(KeysAddress.parse(query).hasKeyOnLaterPage(upToM)).isEqualTo(moves);
    }
}
