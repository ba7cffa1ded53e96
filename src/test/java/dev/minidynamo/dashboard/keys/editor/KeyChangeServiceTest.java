package dev.minidynamo.dashboard.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Refusal;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class KeyChangeServiceTest {

    @ParameterizedTest
    @CsvSource({"-60000, The value has expired", "3600000, This key was deleted"})
    void aMissingValueIsCalledExpiredOnlyAfterItsTime(long remainingMillis, String says) {
        StoredKey gone = new StoredKey(EncodedKey.of("tea", ""), "n1", List.of(), "", "");
        String expiresAt = String.valueOf(System.currentTimeMillis() + remainingMillis);
        ValueForm form =
                new ValueForm("", "mint", "", ValueForm.KEEP, expiresAt, "", "v1", "", "", "", "");

        ChangeOutcome outcome =
                new KeyChangeService(mock(KeyEditorService.class))
                        .save(gone, "", form, null, false);

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.text()).startsWith(says));
    }
}
