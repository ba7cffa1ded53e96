package dev.minidynamo.dashboard.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Outdated;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Refusal;
import dev.minidynamo.store.model.Cell;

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

    @ParameterizedTest
    @CsvSource({"mint, The key already has this value", "sage, Nothing was changed"})
    void aRefusedConditionSaysThatTheValueIsStoredOnlyIfItIs(String theirs, String says) {
        StoredValue value =
                new StoredValue(
                        theirs.getBytes(UTF_8),
                        theirs,
                        TextMapping.PLAIN,
                        "text/plain",
                        Cell.NEVER,
                        "v2",
                        "n2",
                        0);
        StoredKey stored = new StoredKey(EncodedKey.of("tea", ""), "n1", List.of(value), "", "");
        ValueForm form =
                new ValueForm(
                        "",
                        "mint",
                        "text/plain",
                        ValueForm.NEVER,
                        "",
                        "",
                        "v1",
                        "",
                        TextMapping.PLAIN.field(),
                        "",
                        "true");
        KeyEditorService editor = mock(KeyEditorService.class);
        when(editor.write(any(), any(), any())).thenReturn(new Outdated("Nothing was changed."));

        assertThat(new KeyChangeService(editor).save(stored, "", form, null, false))
                .isInstanceOfSatisfying(
                        Outdated.class, outdated -> assertThat(outdated.text()).startsWith(says));
    }
}
