package dev.minidynamo.store.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsavedChangesTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # steps,                           needs a write, writing, saved
                    change,                            true,          false,   false
                    change start,                      false,         true,    false
                    change start succeed,              false,         false,   true
                    change start fail,                 true,          false,   false
                    change start change,               false,         true,    false
                    change start change change,        false,         true,    false
                    change start change succeed,       true,          false,   false
                    change start change start succeed, false,         false,   true
                    """)
    void aChangeIsSavedOnlyByAWriteThatStartsAfterIt(
            String steps, boolean needsWrite, boolean writing, boolean saved) {
        UnsavedChanges unsaved = new UnsavedChanges();

        for (String step : steps.split(" ")) {
            switch (step) {
                case "change" -> unsaved.markChanged();
                case "start" -> unsaved.writeStarted();
                case "succeed" -> unsaved.writeSucceeded();
                case "fail" -> unsaved.writeFailed();
                default -> throw new IllegalArgumentException(step);
            }
        }

        assertThat(unsaved.needsWrite()).isEqualTo(needsWrite);
        assertThat(unsaved.isWriting()).isEqualTo(writing);
        assertThat(unsaved.isSaved()).isEqualTo(saved);
    }
}
