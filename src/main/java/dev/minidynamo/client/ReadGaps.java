package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * What the complete reads and lists of a client may have missed (P16). Several threads may use it.
 */
public final class ReadGaps {

    private final Set<String> members = new ConcurrentSkipListSet<>();
    private volatile boolean olderServerAnswered;

    /** Records the field {@code unheard} of an answer. */
    public void addUnheard(@Nullable List<String> unheard) {
        if (unheard != null) {
            members.addAll(unheard);
        }
    }

    void addOlderServer() {
        olderServerAnswered = true;
    }

    /** Returns the members that have not answered some request, in order. */
    public List<String> members() {
        return List.copyOf(members);
    }

    /** Returns a sentence for the user, or an empty text if no acknowledged write was missed. */
    public String warning() {
        if (!members.isEmpty()) {
            return String.join(" and ", members)
                    + " did not answer, so writes that no other node has stored were not seen.";
        }
        return !olderServerAnswered
                ? ""
                : "A node of an older version has answered, so writes that have not reached all"
                        + " their owners may not have been seen.";
    }
}
