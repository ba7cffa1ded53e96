package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs imports and deletions in the background, so that they outlast the page that started them.
 */
@Service
public class KeyJobs {

    /** The number of jobs that may run at a time. Each holds two batches in memory. */
    static final int MAX_RUNNING = 2;

    /**
     * The number of jobs whose results can still be opened. To make room, jobs that a user has
     * dismissed are dropped first.
     */
    static final int MAX_KEPT = 32;

    private final Map<String, KeyJob> jobs = new LinkedHashMap<>();

    public synchronized @Nullable KeyJob find(String id) {
        return jobs.get(id);
    }

    public synchronized List<KeyJob> running() {
        return jobs.values().stream().filter(job -> job.result() == null).toList();
    }

    /** Returns the jobs that run, and those whose results no user has dismissed. */
    public synchronized List<KeyJob> shown() {
        return jobs.values().stream().filter(job -> !job.dismissed()).toList();
    }

    /** Dismisses the successful jobs that a page has shown. Failures and unseen results stay. */
    public synchronized void dismissSeen() {
        jobs.values().stream().filter(KeyJob::successSeen).forEach(KeyJob::dismiss);
    }

    /**
     * Starts a job; throws a {@link KeysException} if that is not possible now. The form chooses
     * the id, so a form that is sent twice starts one job.
     *
     * @param prepare returns the work; is called only if the job can start
     */
    synchronized KeyJob start(
            String id,
            String title,
            KeysAddress list,
            Function<KeyJob, Supplier<KeyJob.Result>> prepare) {
        KeyJob started = jobs.get(id);
        if (started != null) {
            return started;
        }
        if (!id.matches("[\\w-]{1,64}")) {
            throw new KeysException("The form is not complete. Open the page again.");
        }
        if (running().size() >= MAX_RUNNING) {
            throw new KeysException(
                    MAX_RUNNING
                            + " imports or deletions were running. Try again when one has ended.");
        }
        KeyJob job = new KeyJob(id, title, list);
        Supplier<KeyJob.Result> work = prepare.apply(job);
        jobs.values().removeIf(old -> jobs.size() >= MAX_KEPT && old.dismissed());
        jobs.values().removeIf(old -> jobs.size() >= MAX_KEPT && old.result() != null);
        jobs.put(id, job);
        Thread.ofPlatform().daemon().name("keys-job").start(() -> run(job, work));
        return job;
    }

    private static void run(KeyJob job, Supplier<KeyJob.Result> work) {
        KeyJob.Result result =
                new KeyJob.Result(false, "The dashboard has failed; its log says why.");
        try {
            result = work.get();

        } finally {
            job.end(result);
        }
    }
}
