package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;

/**
 * Follows a key or a page of a list with reads that wait (P17). It goes on at the next server if
 * one fails, and asks once a second while all fail, or if a server runs a release without {@code
 * wait}.
 */
public final class KeyWatch {

    /** A node that is paused holds the request for this time and the client's timeout. */
    private static final int WAIT_SECONDS = 10;

    private static final long PAUSE_MILLIS = 1_000;

    /** Receives what a watch finds, on the thread that runs it. */
    public interface Listener {

        /** Gets the first answer, and each one that differs from the one before. */
        void onState(ServerAnswer answer) throws IOException;

        /**
         * Gets the reason when the reads begin to fail, and an empty text when they succeed again.
         */
        void onProblem(String sentence);
    }

    private final KeyClient client;
    private final String path;
    private final Listener listener;

    private @Nullable ServerAnswer last;
    private boolean failing;

    /**
     * @param path the path and query of an ordinary read or list
     */
    public KeyWatch(KeyClient client, String path, Listener listener) {
        this.client = client;
        this.path = path;
        this.listener = listener;
    }

    /**
     * Runs until the thread is interrupted. Throws a {@link ClientException} if the request is
     * refused for good, or if no server answers the first one.
     */
    public void run() throws IOException {
        while (true) {
            ServerAnswer answer = next();
            if (answer == null) {
                client.runtime().sleep(PAUSE_MILLIS);
            } else if (answer.status() != 304 && isNews(answer)) {
                last = answer;
                listener.onState(answer);
            } else if (answer.inOlderForm() || (answer.ok() && answer.header("ETag") == null)) {
                client.runtime().sleep(PAUSE_MILLIS);
            }
        }
    }

    /** Returns null if the cluster is unavailable. After that, the next read does not wait. */
    private @Nullable ServerAnswer next() {
        ServerAnswer known = last;
        ServerAnswer answer;
        try {
            answer =
                    client.await(
                            path,
                            known == null || failing ? 0 : WAIT_SECONDS,
                            known == null ? null : known.header("ETag"));
        } catch (ClientException noAnswer) {
            if (noAnswer.kind() != ClientException.Kind.UNREACHABLE
                    || (known == null && !failing)) {
                throw noAnswer;
            }
            report(noAnswer.sentence());
            return null;
        }
        if (answer.http().isUnavailable()) {
            report(answer.refusal().sentence());
            return null;
        }
        if (!answer.succeeded() && answer.status() != 304) {
            throw answer.refusal();
        }
        report("");
        return answer;
    }

    private void report(String problem) {
        if (failing == problem.isEmpty()) {
            failing = !failing;
            listener.onProblem(problem);
        }
    }

    /** The lists and carts of older releases have no ETag. */
    private boolean isNews(ServerAnswer answer) {
        return last == null
                || last.status() != answer.status()
                || !Objects.equals(last.header("ETag"), answer.header("ETag"))
                || !Arrays.equals(last.http().bytes(), answer.http().bytes());
    }
}
