package dev.minidynamo.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EntityTagsTest {

    private static final String VERSION = "7-n1-3f";

    private static EntityTags of(String header) {
        return EntityTags.of(
                HttpFields.build().add(HttpHeader.IF_MATCH, header), HttpHeader.IF_MATCH);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "7-n1-3f"            | true  | true
                    7-n1-3f              | true  | true
                    *                    | true  | true
                    "7-n1-3f-gzip"       | true  | true
                    "7-n1-3f--gzip"      | true  | true
                    "7-n1-3f-br"         | true  | true
                    "7-n1-3f;gzip"       | true  | true
                    "", "x", "7-n1-3f"   | true  | true
                    W/"7-n1-3f"          | true  | false
                    W/"7-n1-3f-zstd"     | true  | false
                    "17-n1-3f"           | false | false
                    "7-n1-3f0"           | false | false
                    "7-n1-3"             | false | false
                    "8-n1-3f-gzip"       | false | false
                    "a,b", "7-n1-3f"     | true  | true
                    "a,*,b"              | false | false
                    "a, *                | false | false
                    "a,7-n1-3f"          | false | false
                    W/"a,7-n1-3f"        | false | false
                    "*"                  | false | false
                    ""                   | false | false
                    """)
    void aVersionIsRecognisedInsideAChangedTag(String header, boolean weakly, boolean strongly) {
        assertThat(of(header).includes(VERSION)).isEqualTo(weakly);
        assertThat(of(header).includesStrongly(VERSION)).isEqualTo(strongly);
    }

    @Test
    void aLongHeaderDoesNotOverflowTheStack() {
        assertThat(of("\"\"x".repeat(12_000) + "," + VERSION).includes(VERSION)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\"\"", "W/\"\"", "\"\", \"\""})
    void anEmptyTagIsLeftOut(String header) {
        assertThat(of(header).isEmpty()).isTrue();
    }
}
