package dev.minidynamo.figures;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/** Runs JMH with the arguments of {@code -Djmh}, such as {@code "ring -f 1"}. */
@Tag("figures")
class BenchmarksIT {

    @Test
    void theStepsOfARequest() throws Exception {
        String[] arguments = ("-prof gc " + System.getProperty("jmh", ".*")).split(" ");
        assertThat(new Runner(new CommandLineOptions(arguments)).run()).isNotEmpty();
    }
}
