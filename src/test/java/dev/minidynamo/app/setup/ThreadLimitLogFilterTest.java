package dev.minidynamo.app.setup;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import dev.minidynamo.config.ThreadLimit;

import org.junit.jupiter.api.Test;

class ThreadLimitLogFilterTest {

    @Test
    void onlyAFailureForLackOfThreadsIsReplacedByTheSentence() {
        LoggerContext logs = new LoggerContext();
        logs.addTurboFilter(new ThreadLimitLogFilter());
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Logger log = logs.getLogger("test");
        log.addAppender(logged);
        Throwable refusal =
                new OutOfMemoryError("unable to create native thread: possibly out of memory");

        log.error("A bug.", refusal);
        log.warn("A bug at {}.", "n2", new IllegalStateException(refusal));
        log.error("No heap.", new OutOfMemoryError("Java heap space"));

        assertThat(logged.list)
                .map(ILoggingEvent::getMessage)
                .containsExactly(ThreadLimit.SENTENCE, ThreadLimit.SENTENCE, "No heap.");
    }
}
