package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.web.ConditionalRequests;

import org.eclipse.jetty.http.DateGenerator;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.Test;

/**
 * Tests the answers to a client that sends the {@code Last-Modified} date of its value as a
 * condition.
 */
class LastModifiedTest {

    private static final int CLOCKS_DIFFER_BY_MILLIS = 900;

    private static int statusFor(String condition, long dateMillis, long writtenMillis) {
        HttpFields headers =
                HttpFields.build().add(condition, DateGenerator.formatDate(dateMillis));
        return ConditionalRequests.statusOfRead(headers, "\"etag\"", writtenMillis);
    }

    @Test
    void aChangedValueIsNeverTakenForTheOneThatTheClientHas() {
        for (long first = 10_000; first < 11_000; first += 100) {
            for (long second = first; second < 13_000; second += 100) {
                for (long read = first; read < second + CLOCKS_DIFFER_BY_MILLIS; read += 100) {
                    long date = ConditionalRequests.lastModifiedMillis(first, read);
                    assertThat(statusFor("If-Modified-Since", date, second))
                            .as("written at %d and %d, read at %d", first, second, read)
                            .isEqualTo(200);
                }
            }
        }
    }

    @Test
    void theSameValueIsNotSentAgainOnceItsDateIsSettled() {
        for (long read = 10_300; read < 14_000; read += 100) {
            long date = ConditionalRequests.lastModifiedMillis(10_300, read);
            assertThat(date).isLessThanOrEqualTo(read);
            assertThat(statusFor("If-Modified-Since", date, 10_300))
                    .isEqualTo(read < 12_000 ? 200 : 304);
            assertThat(statusFor("If-Unmodified-Since", date, 10_300)).isEqualTo(200);
        }
    }

    @Test
    void aValueFromTheFutureHasNoDateInTheFuture() {
        assertThat(ConditionalRequests.lastModifiedMillis(90_500, 10_300)).isEqualTo(10_000);
    }
}
