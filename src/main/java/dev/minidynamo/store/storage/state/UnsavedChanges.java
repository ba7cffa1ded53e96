package dev.minidynamo.store.storage.state;

/**
 * Tracks whether a file is behind the data in memory, if only one write may be under way at a time.
 * A write takes the data as it is when the write starts, so a change during the write needs another
 * one.
 */
public final class UnsavedChanges {

    private enum State {
        SAVED,
        CHANGED,
        WRITING,
        CHANGED_WHILE_WRITING
    }

    private State state = State.SAVED;

    public void markChanged() {
        state = isWriting() ? State.CHANGED_WHILE_WRITING : State.CHANGED;
    }

    /** Records the start of a write that includes all changes so far. */
    public void writeStarted() {
        state = State.WRITING;
    }

    public void writeSucceeded() {
        state = state == State.CHANGED_WHILE_WRITING ? State.CHANGED : State.SAVED;
    }

    public void writeFailed() {
        state = State.CHANGED;
    }

    /** Whether there are changes, and no write is under way. */
    public boolean needsWrite() {
        return state == State.CHANGED;
    }

    public boolean isWriting() {
        return state == State.WRITING || state == State.CHANGED_WHILE_WRITING;
    }

    /** Whether the file has every change. */
    public boolean isSaved() {
        return state == State.SAVED;
    }
}
