package dev.minidynamo.dashboard.keys.editor;

/** The result of Save or Delete in the editor. */
public sealed interface ChangeOutcome {

    /**
     * The key now has the state that the user asked for. {@code text} says whether a write was
     * needed.
     */
    record Done(String text) implements ChangeOutcome {}

    /**
     * The nodes have refused a conditional write with 412, so the page has to read the key again.
     */
    record Outdated(String text) implements ChangeOutcome {}

    /** The change was not made or not confirmed, so the page shows {@code form} again. */
    record Refusal(Kind kind, String text, ValueForm form) implements ChangeOutcome {

        public enum Kind {
            /**
             * Another client has written the key. If the user sends the form again, it overwrites
             * that write.
             */
            CONFLICT,
            /** The value is not valid JSON. The user may choose to save it anyway. */
            INVALID_JSON,
            FAILED
        }
    }
}
