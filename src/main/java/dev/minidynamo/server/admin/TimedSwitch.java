package dev.minidynamo.server.admin;

import dev.minidynamo.store.ports.Scheduler;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A switch that is set permanently or for a limited time. The time limit ends an experiment even if
 * the program that started it is gone. Used on the event loop.
 */
final class TimedSwitch {

    /**
     * The longest duration of a temporary setting. An hour is enough for an experiment; an operator
     * who needs more time can set the switch permanently.
     */
    static final int MAX_SECONDS = 3600;

    private final Scheduler loop;
    private final BooleanSupplier getter;
    private final Consumer<Boolean> setter;
    private Scheduler.@Nullable Timer restoreTimer;
    private boolean permanentValue;

    TimedSwitch(Scheduler loop, BooleanSupplier getter, Consumer<Boolean> setter) {
        this.loop = loop;
        this.getter = getter;
        this.setter = setter;
    }

    void set(boolean value) {
        if (restoreTimer != null) {
            restoreTimer.cancel();
            restoreTimer = null;
        }
        setter.accept(value);
    }

    void setFor(int seconds, boolean value) {
        boolean permanent = restoreTimer == null ? getter.getAsBoolean() : permanentValue;
        set(value);
        permanentValue = permanent;
        restoreTimer = loop.after(TimeUnit.SECONDS.toMillis(seconds), this::restore);
    }

    /** Ends a temporary setting, if there is one. */
    void restore() {
        if (restoreTimer != null) {
            set(permanentValue);
        }
    }
}
