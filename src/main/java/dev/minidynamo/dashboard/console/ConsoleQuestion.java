package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.question.Question;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

/**
 * The question before a console deletes or replaces a key that the user has not typed. A user who
 * follows a link, or chooses a row of the table, may only have wanted to look at that key.
 *
 * @param deletes whether the request is a delete; otherwise it is a put
 */
public record ConsoleQuestion(EncodedKey key, boolean deletes) {

    /** Returns the question about a request; null if the request can be sent without one. */
    public static @Nullable ConsoleQuestion about(ConsoleFields fields, ClusterSnapshot cluster) {
        EncodedKey key = fields.target().encodedKey();
        if (fields.confirmation().confirm() != null || !fields.hasFilledKey()) {
            return null;
        }
        try {
            ConsoleForm form = fields.request(cluster);
            boolean answered =
                    key.encoded().equals(fields.kept().contextOf())
                            || !form.context().isEmpty()
                            || form.lastGet().isOf(key);
            boolean asks =
                    form.deletes() || (form.puts() && !answered && mayReplace(key.key(), cluster));
            return asks ? new ConsoleQuestion(key, form.deletes()) : null;
        } catch (IllegalArgumentException invalid) {
            return null; // the console refuses the request, and says why
        }
    }

    public Question toQuestion() {
        String reason = "The page has filled in this key for you. ";
        return deletes
                ? new Question(
                        "Delete", key.visible(), reason + "A delete cannot be undone.", "Delete")
                : new Question(
                        "Replace the value of",
                        key.visible(),
                        reason + "Any value that it has now will be lost.",
                        "Replace");
    }

    /**
     * Whether a put may replace a value of this key. In a cart, a put without a context only adds a
     * sibling.
     */
    private static boolean mayReplace(Key key, ClusterSnapshot cluster) {
        return !cluster.ring().keepsSiblings(key)
                && cluster.copies().compare(key, cluster.ring()).mayHaveValue();
    }
}
