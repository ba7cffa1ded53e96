package dev.minidynamo.system.hosted;

import dev.minidynamo.config.Settings;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a hosted node from serving sooner after its end than a new process could.
 *
 * <p>A node restarts at the saved bound of its versions, which is up to three seconds ahead. Until
 * real time has reached that, a later write through another node can lose against an earlier one.
 */
final class RestartDelay implements SmartInitializingSingleton, DisposableBean {

    private static final Duration MIN_ABSENCE = Duration.ofSeconds(3);

    /** By data folder. */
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
