package dev.minidynamo.system.hosted;

import dev.minidynamo.config.Settings;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays the restart of a hosted node, so that it is down at least as long as a real process would
 * be.
 *
 * <p>A restarted node continues at the saved upper bound of its timestamps, which is up to three
 * seconds in the future. Until real time has reached that bound, a later write through another node
 * can lose against an earlier write through this node.
 */
final class RestartDelay implements SmartInitializingSingleton, DisposableBean {

    private static final Duration MIN_ABSENCE = Duration.ofSeconds(3);

    /** The time at which each node last ended, by its data folder. */
    private static final Map<String, Instant> ENDS = new ConcurrentHashMap<>();

    private final Settings settings;

    RestartDelay(Settings settings) {
        this.settings = settings;
    }

    @Override
    public void afterSingletonsInstantiated() {
        Instant end = settings.id().isEmpty() ? null : ENDS.remove(settings.dataDir());
        if (end != null) {
            try {
                Thread.sleep(Duration.between(Instant.now(), end.plus(MIN_ABSENCE)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void destroy() {
        if (!settings.id().isEmpty()) {
            ENDS.put(settings.dataDir(), Instant.now());
        }
    }
}
