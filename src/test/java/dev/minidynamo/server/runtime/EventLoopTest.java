package dev.minidynamo.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.fail;

import dev.minidynamo.store.ports.Scheduler.Timer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class EventLoopTest {

    private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    private EventLoop loop;

    @BeforeEach
    void start() {
        loop = new EventLoop("test-loop", fatal::add).start();
    }

    @AfterEach
    void stop() {
        loop.close();
    }

    private void drain() throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        loop.execute(done::countDown);
        assertThat(done.await(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void tasksOfEachThreadRunInTheirOrderAndNoneIsLost() throws InterruptedException {
        int threads = 4;
        int each = 50_000;
        int[] next = new int[threads];
        AtomicInteger wrong = new AtomicInteger();
        List<Thread> producers = new ArrayList<>();
        for (int t = 0; t < threads; t++) {
            int id = t;
            producers.add(
                    Thread.ofPlatform()
                            .start(() -> {
                                for (int i = 0; i < each; i++) {
                                    int expected = i;
                                    loop.execute(() -> {
                                        if (next[id]++ != expected) {
                                            wrong.incrementAndGet();
                                        }
                                    });
                                }
                            }));
        }
        for (Thread producer : producers) {
            producer.join();
        }
        drain();
        assertThat(next).containsOnly(each);
        assertThat(wrong).hasValue(0);
    }

    @Test
    void anIdleTaskRunsAfterAllOtherTasks() {
        List<String> ran = new CopyOnWriteArrayList<>();
        loop.execute(() -> {
            loop.whenIdle(() -> ran.add("idle"));
            loop.execute(() -> {
                ran.add("task");
                loop.execute(() -> ran.add("task of a task"));
            });
        });
        await().untilAsserted(() -> assertThat(ran).hasSize(3));
        assertThat(ran).endsWith("idle");
    }

    @Test
    void aLoopThatIsNeverIdleKeepsNobodyWaiting() throws InterruptedException {
        CountDownLatch ran = new CountDownLatch(1);
        Runnable endless =
                new Runnable() {
                    @Override
                    public void run() {
                        if (ran.getCount() > 0) {
                            loop.execute(this);
                        }
                    }
                };
        loop.execute(() -> {
            loop.execute(endless);
            loop.whenIdle(ran::countDown);
        });
        assertThat(ran.await(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void timersFireInTheOrderOfTheirTimes() {
        List<String> fired = new CopyOnWriteArrayList<>();
        loop.execute(() -> {
            loop.after(60, () -> fired.add("c"));
            loop.after(0, () -> fired.add("a"));
            loop.after(30, () -> fired.add("b"));
        });
        await().untilAsserted(() -> assertThat(fired).containsExactly("a", "b", "c"));
    }

    @Test
    void aCancelledTimerNeverFires() {
        List<String> fired = new CopyOnWriteArrayList<>();
        loop.execute(() -> {
            Timer timer = loop.after(10, () -> fired.add("cancelled"));
            loop.after(50, () -> fired.add("kept"));
            timer.cancel();
            timer.cancel();
        });
        await().untilAsserted(() -> assertThat(fired).containsExactly("kept"));
    }

    @Test
    void aTimerMayBeMadeByAnyThread() throws InterruptedException {
        CountDownLatch fired = new CountDownLatch(1);
        loop.after(5, fired::countDown);
        assertThat(fired.await(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void periodicWorkRunsOnTheLoopUntilItIsCancelled() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        AtomicInteger elsewhere = new AtomicInteger();
        Timer timer =
                loop.every(
                        5,
                        () -> {
                            runs.incrementAndGet();
                            elsewhere.addAndGet(loop.onLoop() ? 0 : 1);
                        });
        await().until(() -> runs.get() >= 3);
        CountDownLatch cancelled = new CountDownLatch(1);
        loop.execute(() -> {
            timer.cancel();
            runs.set(0);
            loop.after(50, cancelled::countDown);
        });
        assertThat(cancelled.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(runs).hasValue(0);
        assertThat(elsewhere).hasValue(0);
    }

    @Test
    void missedRunsOfPeriodicWorkAreNotMadeUpFor() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        CountDownLatch release = new CountDownLatch(1);
        CountDownLatch held = new CountDownLatch(1);
        loop.execute(() -> {
            held.countDown();
            awaitQuietly(release);
        });
        held.await();
        CompletableFuture<Integer> runsAtOnce = new CompletableFuture<>();
        loop.every(
                1,
                () -> {
                    if (runs.incrementAndGet()
                            == 1) { // the task runs after all timers that are due
                        loop.execute(() -> runsAtOnce.complete(runs.get()));
                    }
                });
        long began = System.nanoTime();
        await().until(() -> System.nanoTime() - began > 200_000_000);
        release.countDown();
        assertThat(runsAtOnce).succeedsWithin(20, TimeUnit.SECONDS).isEqualTo(1);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aBugStopsTheLoopAndIsReported() {
        IllegalStateException bug = new IllegalStateException("planted");
        AtomicInteger after = new AtomicInteger();
        loop.execute(() -> {
            throw bug;
        });
        loop.execute(after::incrementAndGet);
        await().untilAsserted(() -> assertThat(fatal).containsExactly(bug));
        assertThat(after).hasValue(0);
    }

    @Test
    void anExceptionInARequestEndsOnlyThatRequest() throws InterruptedException {
        List<Boolean> well = new CopyOnWriteArrayList<>();
        loop.execute(() -> well.add(loop.attempt(() -> overflow(0))));
        loop.execute(() -> well.add(loop.attempt(() -> fail("planted"))));
        loop.execute(() -> well.add(loop.attempt(() -> {})));
        drain();
        assertThat(well).containsExactly(false, false, true);
        assertThat(fatal).isEmpty();
    }

    private static int overflow(int depth) {
        return depth < 0 ? 0 : 1 + overflow(depth + 1);
    }

    static List<Error> errorsOfEveryRequest() {
        return List.of(new OutOfMemoryError("planted"), new NoClassDefFoundError("planted"));
    }

    @ParameterizedTest
    @MethodSource("errorsOfEveryRequest")
    void anErrorThatLaterRequestsWouldMeetTooEndsTheNode(Error error) {
        loop.execute(() ->
                loop.attempt(() -> {
                    throw error;
                }));
        await().untilAsserted(() -> assertThat(fatal).containsExactly(error));
    }

    @Test
    void aWorkerRunsJobsInOrderAndAnswersOnTheLoop() {
        List<String> seen = new CopyOnWriteArrayList<>();
        try (DiskWorkerThread worker = new DiskWorkerThread("worker", loop, fatal::add)) {
            loop.execute(() -> {
                worker.submit(
                        () -> 1,
                        result -> seen.add(result + " " + loop.onLoop()),
                        failure -> seen.add("not expected"));
                worker.submit(
                        () -> {
                            throw new IOException("no disk");
                        },
                        result -> seen.add("not expected"),
                        failure -> seen.add(failure.getMessage() + " " + loop.onLoop()));
            });
            await().untilAsserted(() -> assertThat(seen).containsExactly("1 true", "no disk true"));
        }
        assertThat(fatal).isEmpty();
    }

    @Test
    void aBugOfAJobIsReported() {
        try (DiskWorkerThread worker = new DiskWorkerThread("worker", loop, fatal::add)) {
            worker.submit(
                    () -> {
                        throw new IllegalStateException("planted");
                    },
                    result -> {},
                    failure -> {});
            await().untilAsserted(() -> assertThat(fatal).hasSize(1));
        }
    }
}
