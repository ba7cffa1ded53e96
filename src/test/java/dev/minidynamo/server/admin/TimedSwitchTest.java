package dev.minidynamo.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.ports.Scheduler;

import org.junit.jupiter.api.Test;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** A temporary setting ends by itself, even if the program that made it is gone. */
class TimedSwitchTest {

    /** The pending timers, by their delays in milliseconds. The test runs them itself. */
    private final Map<Long, Runnable> timers = new LinkedHashMap<>();

    private final AtomicBoolean state = new AtomicBoolean(true);
    private final TimedSwitch enabled =
            new TimedSwitch(
                    new Scheduler() {
                        @Override
                        public void execute(Runnable task) {
                            task.run();
                        }

                        @Override
                        public Timer after(long delayMillis, Runnable task) {
                            timers.put(delayMillis, task);
                            return () -> timers.remove(delayMillis);
                        }

                        @Override
                        public Timer every(long periodMillis, Runnable task) {
                            throw new UnsupportedOperationException();
                        }
                    },
                    state::get,
                    state::set);

    @Test
    void aTemporarySettingIsRestoredWhenItEnds() {
        enabled.setFor(60, false);
        assertThat(state).isFalse();
        timers.get(60_000L).run();
        assertThat(state).isTrue();
    }

    @Test
    void aLongerWhileTakesThePlaceOfAShorterAndKeepsWhatWasBefore() {
        enabled.setFor(60, false);
        enabled.setFor(90, false);
        assertThat(timers).containsOnlyKeys(90_000L);
        enabled.restore();
        assertThat(state).isTrue();
        assertThat(timers).isEmpty();
    }

    @Test
    void whatIsSetForGoodStays() {
        enabled.setFor(60, true);
        enabled.set(false);
        enabled.restore();
        assertThat(timers).isEmpty();
        assertThat(state).isFalse();
    }
}
