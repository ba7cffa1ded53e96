package dev.minidynamo.store.extensions.batches;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.ports.Scheduler;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

class OperationWindowTest implements Scheduler, OperationWindow.Operation {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Runnable> running = new ArrayDeque<>();
    private final OperationWindow window = new OperationWindow(this, Long.MAX_VALUE);

    @BeforeEach
    void beginALargeRequest() {
        Consumer<OperationWindow.Operation> request = window.newRequest();
        for (int i = 0; i < 30_000; i++) {
            request.accept(this);
        }
        tasks.remove().run();
    }

    @Test
    void itGrowsUpToItsLimit() {
        assertThat(running).hasSize(256);
        end(1_000);
        assertThat(running.size()).isBetween(257, 512);
        end(20_000);
        assertThat(running).hasSize(1_024);
    }

    @Test
    void itStaysSmallBesideSingleRequests() {
        end(10_000);
        for (int single = 0; single < 10; single++) {
            window.shrink();
            end(100);
        }
        assertThat(running.size()).isBetween(256, 300);
        end(10_000);
        assertThat(running).hasSize(1_024);
    }

    private void end(int operations) {
        for (int i = 0; i < operations; i++) {
            running.remove().run();
            tasks.remove().run();
        }
    }

    @Override
    public long bytes() {
        return 1;
    }

    @Override
    public void start(Runnable end) {
        running.add(end);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Timer after(long delayMillis, Runnable task) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Timer every(long periodMillis, Runnable task) {
        throw new UnsupportedOperationException();
    }
}
