package dev.minidynamo.store.coordinator;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A histogram of latencies since the node started, with the fixed buckets of a Prometheus
 * histogram. Such counts can be added up over several nodes, while quantiles cannot.
 */
public record LatencyHistogram(List<Long> counts, long sumMicros) {

    /** The upper bounds of all buckets except the last: 0.1, 0.25 and 0.5 ms, and so on to 5 s. */
    public static final List<Long> BOUNDS_MICROS =
            LongStream.of(100, 1_000, 10_000, 100_000, 1_000_000)
                    .flatMap(unit -> LongStream.of(unit, unit * 5 / 2, unit * 5))
                    .boxed()
                    .toList();

    /** The histogram that is still being counted. It is used only on the event loop. */
    static final class Running {

        private final long[] counts = new long[BOUNDS_MICROS.size() + 1];
        private long sumMicros;

        void record(long nanos) {
            long micros = Math.max(0, nanos / 1_000);
            int at = Collections.binarySearch(BOUNDS_MICROS, micros);
            counts[at < 0 ? ~at : at]++;
            sumMicros += micros;
        }

        LatencyHistogram now() {
            return new LatencyHistogram(Arrays.stream(counts).boxed().toList(), sumMicros);
        }
    }
}
