package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ResponseExplanation.Outcome;
import dev.minidynamo.store.model.Key;

import org.springframework.stereotype.Component;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The answers to the console's most recent requests. All open pages share this history, so a page
 * on a projector also shows the requests that the speaker sends from another computer.
 */
@Component
public final class ConsoleHistory {

    /** The number of answers that are kept. It is enough to look back over a demonstration. */
    static final int MAX_ANSWERS = 50;

    /** The number of answers that fit on a projector. */
    static final int MAX_SHOWN = 5;

    private final Deque<ConsoleAnswer> answers = new ArrayDeque<>();

    /** Adds the answer to a request; throws {@link IllegalArgumentException} for an invalid key. */
    public synchronized void add(ConsoleForm form, ConsoleResult result, ClusterSnapshot cluster) {
        answers.addLast(ConsoleAnswer.of(form, result, cluster, allAbout(form.key().key())));
        if (answers.size() > MAX_ANSWERS) {
            answers.removeFirst();
        }
    }

    /** Returns the last answers about a key, the oldest first. */
    synchronized List<ConsoleAnswer> about(Key key) {
        List<ConsoleAnswer> all = allAbout(key);
        return all.subList(Math.max(0, all.size() - MAX_SHOWN), all.size());
    }

    private List<ConsoleAnswer> allAbout(Key key) {
        return answers.stream().filter(answer -> answer.key().equals(key)).toList();
    }

    /** Returns the context of the last read of a key; empty if a write has followed it. */
    public synchronized String contextOfLastRead(Key key) {
        return allAbout(key).reversed().stream()
                .filter(answer ->
                        answer.outcome() != Outcome.REFUSED && answer.outcome() != Outcome.FAILED)
                .findFirst()
                .map(ConsoleAnswer::context)
                .orElse("");
    }

    public synchronized Optional<Key> lastKey() {
        return Optional.ofNullable(answers.peekLast()).map(ConsoleAnswer::key);
    }
}
