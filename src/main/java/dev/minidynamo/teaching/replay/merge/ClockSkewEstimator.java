package dev.minidynamo.teaching.replay.merge;

import java.util.Arrays;
import java.util.List;

/**
 * Finds out how much clocks differ. No message arrives before it was sent, so each message limits
 * the difference between two clocks.
 *
 * <p>Example: n1 sends a message at 5.0 by its clock, and it arrives at 3.0 by the clock of n2. So
 * the clock of n2 is at least 2.0 behind. The reply leaves at 3.1 and arrives at 5.3. So it is at
 * most 2.2 behind.
 */
public final class ClockSkewEstimator {

    /**
     * Stands for the absence of a lower limit. It is far below any real difference between clocks,
     * and can still be added without overflow.
     */
    private static final long UNLIMITED = Long.MIN_VALUE / 4;

    private ClockSkewEstimator() {}

    /** A message between two clocks, which are numbered from 0. */
    public record MessageTimes(int from, long sentMicros, int to, long arrivedMicros) {}

    /**
     * Returns what must be added to each clock, in microseconds, so that all of them agree with
     * clock 0. Of all possible corrections, returns the smallest ones. If no correction fits, for
     * example because a clock runs too fast, returns one that is wrong by as little as possible.
     */
    public static long[] corrections(int clocks, List<MessageTimes> messages) {
        long[][] least = closure(clocks, messages);
        long[] corrections = new long[clocks];
        for (int clock = 1; clock < clocks; clock++) {
            long from = UNLIMITED;
            long to = -UNLIMITED;
            for (int known = 0; known < clock; known++) {
                from = Math.max(from, corrections[known] + least[known][clock]);
                to = Math.min(to, corrections[known] - least[clock][known]);
            }
            corrections[clock] = from <= to ? Math.clamp(0, from, to) : (from + to) / 2;
        }
        return corrections;
    }

    /**
     * Returns a matrix whose entry {@code [a][b]} is the minimum by which the correction of clock b
     * must exceed that of clock a. It follows from all messages, directly or through other clocks.
     */
    private static long[][] closure(int clocks, List<MessageTimes> messages) {
        long[][] least = new long[clocks][clocks];
        for (long[] row : least) {
            Arrays.fill(row, UNLIMITED);
        }
        for (MessageTimes message : messages) {
            long needed = message.sentMicros() - message.arrivedMicros();
            least[message.from()][message.to()] =
                    Math.max(least[message.from()][message.to()], needed);
        }
        for (int over = 0; over < clocks; over++) {
            for (int from = 0; from < clocks; from++) {
                for (int to = 0; to < clocks; to++) {
                    if (from != to) {
                        long way = least[from][over] + least[over][to];
                        least[from][to] = Math.max(least[from][to], way);
                    }
                }
            }
        }
        return least;
    }
}
