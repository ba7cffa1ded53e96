package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.client.KeyClient;
import dev.minidynamo.dashboard.keys.KeysAddress;

import org.jspecify.annotations.Nullable;

/** An import or a deletion that the page Keys has started. Its own thread updates it. */
public final class KeyJob {

    /** How a job has ended. */
    public record Result(boolean good, String text) {

        /**
         * Appends the client's warnings: about writes that it may have missed, and about abandoned
         * writes that may still take effect.
         */
        Result withWarningsOf(KeyClient client) {
            return new Result(good, (text + " " + client.gaps().warning()).strip())
                    .withWarning(client.warning());
        }

        /**
         * Appends a warning about a write that may still take effect, and marks the result as
         * failed. An empty warning changes nothing.
         */
        Result withWarning(String warning) {
            return warning.isEmpty() ? this : new Result(false, text + " " + warning);
        }
    }

    private final String id;
    private final String title;
    private final KeysAddress list;

    private volatile String progress = "Starting.";
    private volatile int percent;
    private volatile boolean stopping;
    private volatile @Nullable Result result;
    private volatile boolean dismissed;
    private volatile boolean successSeen;

    /**
     * Creates a job that has not run yet.
     *
     * @param list the address at which the job's effect can be seen
     */
    KeyJob(String id, String title, KeysAddress list) {
        this.id = id;
        this.title = title;
        this.list = list;
    }

    public String id() {
        return id;
    }

    /** Returns the address of the job's page, relative to the dashboard. */
    public String address() {
        return "keys?job=" + id;
    }

    public String title() {
        return title;
    }

    public KeysAddress list() {
        return list;
    }

    public String progress() {
        return progress;
    }

    public int percent() {
        return percent;
    }

    /** Returns null while the job runs. */
    public @Nullable Result result() {
        return result;
    }

    public boolean stopping() {
        return stopping;
    }

    /** Asks the job to end after the requests that are under way. */
    public void stop() {
        stopping = true;
    }

    boolean dismissed() {
        return dismissed;
    }

    /** Hides the job's result from the page Keys; does nothing while the job runs. */
    public void dismiss() {
        dismissed = result != null;
    }

    /** Records that a page shows the job as it is now. */
    public void markSeen() {
        Result shown = result;
        successSeen = shown != null && shown.good;
    }

    boolean successSeen() {
        return successSeen;
    }

    void report(String text, long done, long all) {
        progress = text;
        percent = Math.clamp(100 * done / Math.max(1, all), 0, 100);
    }

    void end(Result outcome) {
        result = outcome;
    }
}
