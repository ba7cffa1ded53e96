package dev.minidynamo.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.util.List;
import java.util.Map;

class CommandLineFlagsTest {

    @ParameterizedTest
    @CsvSource({
        "-id=n1, --id=n1",
        "--id=n1, --id=n1",
        "-data_dir=/a_b, --data-dir=/a_b",
        "--data_dir=x, --data-dir=x",
        "--data-dir, --data-dir",
        "-ae_interval, --ae-interval",
        "-h, -h",
        "-, -",
        "-5, -5",
        "n_1, n_1",
    })
    void everySpellingOfTheFirstProgramBecomesOne(String given, String expected) {
        assertThat(CommandLineFlags.normalise(given)).containsExactly(expected);
    }

    @Test
    void whatFollowsTwoDashesIsNotTouched() {
        List<String> out = List.of(CommandLineFlags.normalise("put", "--", "-data_dir", "v"));
        assertThat(out).containsExactly("put", "--", "-data_dir", "v");
    }

    @Test
    void nodesInheritAllFlagsExceptThoseOfWhichEachGetsItsOwn() {
        CommandLineFlags flags =
                new CommandLineFlags(
                        Map.of("cluster-size", "5", "data-dir", "d", "heap", "1g", "sync", "os"),
                        List.of("--server.port=1", "--dynamo.listen=a:1", "--dynamo.secret=s"));

        assertThat(flags.inherited()).containsExactly("--sync=os", "--dynamo.secret=s");
    }

    @Test
    void onlyTheseFlagsAreNotInherited() {
        assertThat(ServerFlag.ALL)
                .filteredOn(flag -> flag.children() == ServerFlag.Children.OWN)
                .extracting(flag -> flag.names().getFirst())
                .containsExactlyInAnyOrder(
                        "id node nodes port port config heap heap local-nodes listen listen join data-dir fault-injection read-only"
                                .split(" "));
    }

    @Test
    void aSwitchDoesNotTakeTheNextPropertyAsItsValue() {
        CommandSpec spec = CommandSpec.create();
        FlagOptions.addTo(spec, ServerFlag.Command.MAIN);
        CommandLine line = new CommandLine(spec).setUnmatchedArgumentsAllowed(true);

        List<String> others =
                line.parseArgs("--insecure", "--server.port=8090", "--ae", "false", "--hints")
                        .unmatched();

        CommandLineFlags flags = CommandLineFlags.of(spec, others);
        assertThat(flags.values())
                .isEqualTo(Map.of("insecure", "true", "ae", "false", "hints", "true"));
        assertThat(flags.properties()).containsExactly("--server.port=8090");
    }
}
