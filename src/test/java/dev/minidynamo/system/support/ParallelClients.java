package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

public final class ParallelClients {

    private ParallelClients() {}

    /**
     * Runs the same work in {@code count} threads. Fails if a thread throws, or after ten minutes.
     */
    public static void inParallel(int count, Runnable work) throws InterruptedException {
        Set<String> thrown = new ConcurrentSkipListSet<>();
        ExecutorService threads = Executors.newFixedThreadPool(count);
        for (int t = 0; t < count; t++) {
            threads.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException | AssertionError e) {
                    thrown.add(e.toString());
                }
            });
        }
        threads.shutdown();
        assertThat(threads.awaitTermination(10, TimeUnit.MINUTES)).isTrue();
        assertThat(thrown).isEmpty();
    }
}
