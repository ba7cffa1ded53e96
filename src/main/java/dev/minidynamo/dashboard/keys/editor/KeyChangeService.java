package dev.minidynamo.dashboard.keys.editor;

import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Done;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Outdated;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Refusal;
import dev.minidynamo.store.model.Cell;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/**
 * Carries out Save and Delete of the editor, unless they would replace a write that the user has
 * not seen. Each method gets the result of a fresh read of the key, and throws a {@link
 * KeysException} if the form is invalid or the nodes fail.
 */
@Service
public class KeyChangeService {

    private final KeyEditorService editor;

    KeyChangeService(KeyEditorService editor) {
        this.editor = editor;
    }

    /**
     * Saves the text of a form, or else the uploaded file.
     *
     * @param version the sibling from which the user has started; may be empty
     * @param anyway whether to save invalid JSON too
     */
    public ChangeOutcome save(
            StoredKey stored,
            String version,
            ValueForm form,
            @Nullable Body upload,
            boolean anyway) {
        StoredValue base = stored.valueOrNewest(version);
        boolean changed = !stored.versions().equals(form.seen());
        boolean hasNoValue = upload == null && form.value() == null;
        if (hasExpired(stored, form)) {
            return conflict(stored, form, editor.unreadWrite(stored));
        }
        if (changed && hasNoValue && stored.values().size() != 1) {
            return conflict(stored, form, null);
        }
        if (hasNoValue && stored.values().size() > 1 && stored.value(version).isEmpty()) {
            throw new KeysException("Choose the value to keep, or upload a file.");
        }
        EditedValue value = EditedValue.of(form, base, upload, System.currentTimeMillis());
        // If the key has changed, a conditional write must go to the nodes even if the value is
        // equal. Two clients that both raise a counter from 5 to 6 must not both be told that it
        // was saved.
        boolean conditionDecides = changed && form.isConditional();
        StoredValue only = stored.values().size() == 1 ? base : null;
        boolean isStored = changed && only != null && value.isRepetitionOf(only);
        if (isStored && !conditionDecides) {
            return new Done("Saved.");
        }
        if (only != null && value.isSameAs(only) && !conditionDecides) {
            return new Done("Nothing has changed, so nothing was written.");
        }
        UnreadWrite elsewhere = editor.unreadWrite(stored);
        if (hasNews(stored, elsewhere, form)) {
            return conflict(stored, form, elsewhere);
        }
        String jsonProblem = anyway ? null : value.jsonProblem(base);
        if (jsonProblem != null) {
            boolean indented =
                    upload == null && form.textMapping().json() != TextMapping.Json.AS_IT_IS;
            String note = indented ? " If you save it anyway, it keeps its indentation." : "";
            return new Refusal(
                    Refusal.Kind.INVALID_JSON, jsonProblem + " Nothing was saved." + note, form);
        }
        ChangeOutcome outcome = editor.write(stored, form, value);
        if (outcome instanceof Outdated && isStored) {
            return new Outdated(
                    "The key already has this value, so the nodes refused the condition with 412."
                            + " Either you have sent this form twice, or another client has"
                            + " written the same value.");
        }
        return outcome;
    }

    public ChangeOutcome delete(StoredKey stored, ValueForm form) {
        String key = stored.key().visible();
        UnreadWrite elsewhere = editor.unreadWrite(stored);
        if (stored.values().isEmpty() && elsewhere == null) {
            return new Done(key + " had no value any more.");
        }
        if (hasNews(stored, elsewhere, form)) {
            return conflict(stored, form, elsewhere);
        }
        return editor.delete(stored, form);
    }

    /** Whether the value that the editor has shown is gone, and its time of expiry has passed. */
    private static boolean hasExpired(StoredKey stored, ValueForm form) {
        long expiry = form.keptExpiryMillis();
        return stored.values().isEmpty()
                && !form.seen().isEmpty()
                && expiry != Cell.NEVER
                && expiry <= System.currentTimeMillis();
    }

    /** Whether a change would replace a write about which the user has not been told. */
    private static boolean hasNews(
            StoredKey stored, @Nullable UnreadWrite elsewhere, ValueForm form) {
        if (!stored.versions().equals(form.seen())) {
            return !form.isConditional(); // with a condition, the nodes refuse the change
        }
        return elsewhere != null && !elsewhere.version().equals(form.seenElsewhere());
    }

    private static Refusal conflict(
            StoredKey stored, ValueForm form, @Nullable UnreadWrite elsewhere) {
        String text;
        if (stored.versions().equals(form.seen())) {
            text = "";
        } else if (hasExpired(stored, form)) {
            text = "The value has expired since you opened it. ";
        } else if (stored.values().isEmpty()) {
            text = "This key was deleted or has expired since you opened it. ";
        } else if (form.seen().isEmpty()) {
            text = "This key already had a value. ";
        } else {
            text = "This key was written since you opened it. ";
        }
        text += elsewhere == null ? "" : elsewhere.sentence() + " ";
        return new Refusal(
                Refusal.Kind.CONFLICT,
                text + "Nothing was changed.",
                form.havingSeen(stored, elsewhere));
    }
}
