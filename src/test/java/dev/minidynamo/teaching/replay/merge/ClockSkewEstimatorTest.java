package dev.minidynamo.teaching.replay.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.replay.merge.ClockSkewEstimator.MessageTimes;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;

class ClockSkewEstimatorTest {

    static List<Arguments> clocks() {
        return List.of(
                Arguments.of("no message", 2, List.of(), new long[] {0, 0}),
                Arguments.of(
                        "clocks that agree",
                        2,
                        List.of(new MessageTimes(0, 10, 1, 11), new MessageTimes(1, 12, 0, 13)),
                        new long[] {0, 0}),
                Arguments.of(
                        "clock 1 is 100 behind, give or take the time of a message",
                        2,
                        List.of(new MessageTimes(0, 200, 1, 102), new MessageTimes(1, 103, 0, 206)),
                        new long[] {0, 98}),
                Arguments.of(
                        "clock 1 is ahead",
                        2,
                        List.of(new MessageTimes(0, 10, 1, 512), new MessageTimes(1, 513, 0, 15)),
                        new long[] {0, -498}),
                Arguments.of(
                        "clock 2 is known only through clock 1",
                        3,
                        List.of(
                                new MessageTimes(0, 10, 1, 112),
                                new MessageTimes(1, 113, 0, 15),
                                new MessageTimes(1, 120, 2, 20),
                                new MessageTimes(2, 21, 1, 123)),
                        new long[] {0, -98, 2}),
                Arguments.of(
                        "messages that contradict each other",
                        2,
                        List.of(new MessageTimes(0, 100, 1, 90), new MessageTimes(1, 90, 0, 96)),
                        new long[] {0, 8}));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("clocks")
    void noMessageArrivesBeforeItWasSent(
            String what, int clocks, List<MessageTimes> flights, long[] expected) {
        assertThat(ClockSkewEstimator.corrections(clocks, flights)).containsExactly(expected);
    }
}
