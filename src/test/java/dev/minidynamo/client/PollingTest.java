package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

class PollingTest {

    /** An attempt can change a node, which a scenario must not do after it has been stopped. */
    @Test
    void noAttemptFollowsAnInterruptDuringThePause() {
        Thread waiting = Thread.currentThread();
        Thread stopper =
                Thread.ofPlatform()
                        .daemon()
                        .unstarted(() -> {
                            Polling.atMost(Duration.ofMinutes(1))
                                    .until(() -> waiting.getState() == Thread.State.TIMED_WAITING);
                            waiting.interrupt();
                        });
        AtomicInteger attempts = new AtomicInteger();

        int last =
                new Polling(Duration.ofMinutes(1), Duration.ofMinutes(1))
                        .until(
                                () -> {
                                    if (attempts.get() == 0) {
                                        stopper.start();
                                    }
                                    return attempts.incrementAndGet();
                                },
                                count -> count > 1);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(last).isOne();
    }
}
