package dev.minidynamo;

import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.slf4j.LoggerFactory;

/**
 * Starts SLF4J before tests run in parallel. While one thread starts it, the others would get
 * substitutes for Logback's loggers.
 */
public final class LoggingInitializer implements LauncherSessionListener {

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        var _ = LoggerFactory.getILoggerFactory();
    }
}
