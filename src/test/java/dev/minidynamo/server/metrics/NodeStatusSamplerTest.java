package dev.minidynamo.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.ports.Scheduler;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

class NodeStatusSamplerTest {

    private long seconds = 1_000;
    private boolean hung;

    private NodeStatusSample looked() {
        return new NodeStatusSample(null, Map.of(), Set.of(), true);
    }

    private final NodeStatusSampler samples =
            new NodeStatusSampler(
                    new Loop(), this::looked, () -> TimeUnit.SECONDS.toNanos(seconds));

    /** An event loop that can be made to hang. */
    private final class Loop implements Scheduler {

        @Override
        public void execute(Runnable task) {
            if (!hung) {
                task.run();
            }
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

    @Test
    @Tag("slow")
    void aStuckLoopIsDistinguishedFromALateOne() {
        assertThat(samples.latestUnlessHung()).isNotNull();
        hung = true;
        seconds += 60;
        assertThat(samples.latestUnlessHung()).as("it was not asked for a minute").isNotNull();
        seconds += 6;
        assertThat(samples.latestUnlessHung()).isNull();
        assertThat(samples.latest()).as("what counters go on from").isNotNull();

        hung = false;
        seconds += 2;
        assertThat(samples.latestUnlessHung()).isNotNull();
    }
}
