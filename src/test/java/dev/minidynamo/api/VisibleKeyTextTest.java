package dev.minidynamo.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;

import java.util.List;

class VisibleKeyTextTest {

    private static String shown(String key) {
        return VisibleKeyText.of(Key.utf8(key));
    }

    @Test
    void ordinaryKeysAreShownAsTheyAre() {
        for (String key : List.of("user/1", "two words", "Zoë", "日本語", "🦄", "<b>$1")) {
            assertThat(shown(key)).isEqualTo(key);
        }
    }

    @Test
    void blanksAndInvisibleCharactersCanBeSeen() {
        assertThat(shown(" a  b c ")).isEqualTo("␣a␣␣b c␣");
        assertThat(shown("a\u200Bb\u00A0")).isEqualTo("a\\u{200B}b\\u{A0}");
        assertThat(shown("a\tb")).isEqualTo("a\\x09b");
        assertThat(shown("Zoe\u0308")).isEqualTo("Zoe\\u{308}");
    }

    @Test
    void aKeyThatSpellsAnEscapeLooksDifferentFromTheEscapedKey() {
        List<String> keys = List.of("a ", "a␣", "a\u200B", "a\\u{200B}", "a\t", "a\\x09", "a");

        assertThat(keys.stream().map(VisibleKeyTextTest::shown)).doesNotHaveDuplicates();
    }
}
