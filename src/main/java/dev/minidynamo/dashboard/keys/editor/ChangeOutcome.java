package dev.minidynamo.dashboard.keys.editor;

/** The result of Save or Delete in the editor. */
public sealed interface ChangeOutcome {

    /** The key is as the user wants it. {@code text} says whether that took a write. */
    record Done(String text) implements ChangeOutcome {}

    /**
     * The nodes have refused a conditional write with 412, so the page has to read the key again.
     */
    record Outdated(String text) implements ChangeOutcome {}

    /** The change was not made or not confirmed, so the page shows {@code form} again. */
    record Refusal(Kind kind, String text, ValueForm form) implements ChangeOutcome {

        public enum Kind {
            /** Another client has written the key. The same form may then overwrite it. */
            CONFLICT,
            /** The user may save it anyway. */
            INVALID_JSON,
            FAILED
        }
    }
}
