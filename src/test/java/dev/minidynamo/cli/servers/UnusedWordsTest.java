package dev.minidynamo.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;

/** Every word of a command line is obeyed or refused. */
class UnusedWordsTest extends CommandLineFixture {

    @ParameterizedTest
    @CsvSource({
        "--missing import file, --missing, import",
        "--json status, --json, status",
        "--url=http://127.0.0.1:1 get k, --url, get",
        "--port=8090 init, --port, init",
        "--data-dir x agent --node=n1, --data-dir, agent",
        "--insecure console, --insecure, console",
        "--logging.level.root=debug simulate, --logging.level.root, simulate",
        "frob get k, frob, get",
        "nodes --url=127.0.0.1:1 remove n2, --url, remove",
        "nodes --json add, --json, add"
    })
    void aWordBeforeTheCommandIsRefused(String arguments, String word, String command) {
        assertThat(run(arguments.split(" "))).isEqualTo(2);
        assertThat(err.toString())
                .hasLineCount(1)
                .startsWith(
                        "mini-dynamo: "
                                + word
                                + " stands before the command "
                                + command
                                + ", but the command must come first; see ");
    }

    @Test
    void helpMayStandBeforeTheCommand() {
        assertThat(run("--help", "import")).isZero();
        assertThat(out.toString()).contains("Usage: mini-dynamo");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--data.dir=x|unknown flag --data.dir; did you mean --data-dir?",
                "--sever.port=8090|unknown flag --sever.port; see mini-dynamo --help.",
                "console --dynmao.secret=x|unknown flag --dynmao.secret; see mini-dynamo console"
                        + " --help.",
                "--data-dir=x --dynamo.data-dir=y|data-dir is given twice, as --data-dir and as"
                        + " --dynamo.data-dir.",
                "status now|unexpected argument \"now\"; see mini-dynamo status --help.",
                "console now|unexpected argument \"now\"; see mini-dynamo console --help.",
                "start-cache now|unexpected argument \"now\"; see mini-dynamo start-cache --help.",
                "nodes add n4 n5|unexpected argument \"n5\"; see mini-dynamo nodes add" + " --help."
            })
    void anUnusedArgumentIsRefused(String arguments, String sentence) {
        assertThat(run(arguments.split(" "))).isEqualTo(2);
        assertOneSentence(sentence);
    }

    @Test
    void theIdAsAPropertyChoosesANodeToo() throws IOException {
        assertThat(run("--dynamo.id=n9", cluster("127.0.0.1:9001"))).isEqualTo(2);
        assertOneSentence("id is \"n9\"; it must be one of the nodes in nodes.json, [n1].");
    }
}
