package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.cli.servers.CommandLineFixture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.json.JsonMapper;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;

/** The commands that talk to a node that runs already. */
@Tag("slow")
class ClientCommandsTest extends CommandLineFixture {

    @Test
    void aValueGoesThereAndBackAndAMissingKeyIsExitStatusOne() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            String url = "--url=" + stub.uri();
            assertThat(run("put", url, "a/b c", "v")).isZero();
            assertThat(stub.values()).containsKey("/kv?key=a%2Fb%20c");
            assertThat(run("get", url, "--json", "a/b c")).isZero();
            assertThat(out.toString()).contains("\"valueBase64\" : \"dg==\"", "\"value\" : \"v\"");
            assertThat(run("delete", url, "a/b c")).isZero();
            assertThat(run("get", url, "a/b c")).isEqualTo(1);
            assertOneSentence("the key \"a/b c\" does not exist.");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete a\\x09b", "put a\\x09b v"})
    void aTextWithTwoMeaningsChangesNothingIfTheirKeysCannotBeRead(String command)
            throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> n == 1 ? 503 : 0)) {
            assertThat(run((command + " --url=" + stub.uri()).split(" "))).isNotZero();
            assertThat(stub.asked()).singleElement().asString().startsWith("GET ");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "put k v --ttl=30m, PUT /kv?key=k&ttl=1800 v",
        "put k v --ttl=1500ms, PUT /kv?key=k&ttl=2 v",
        "put k v --ttl=90, PUT /kv?key=k&ttl=90 v",
        "list session/, prefix=session%2F&"
    })
    void anArgumentReachesTheNode(String command, String request) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            run((command + " --url=" + stub.uri()).split(" "));
            assertThat(stub.asked().getLast()).contains(request);
        }
    }

    @ParameterizedTest
    @CsvSource({"strict, sloppy, 1", "strict, strict, 0", "sloppy, sloppy, 0"})
    void aStrictCommandWarnsOfASloppyResponse(String mode, String response, long warnings)
            throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200)) {
            stub.answerWithHeader("Dynamo-Replicas", "n1=ack");
            stub.answerWithHeader("Dynamo-Consistency", response);
            assertThat(run("get", "k", "--r=1", "--mode=" + mode, "--url=" + stub.uri())).isZero();
            assertThat(err.toString().lines().filter(line -> line.contains("was sloppy")).count())
                    .isEqualTo(warnings);
        }
    }

    @Test
    void aStrictBenchWarnsOfSloppyResponses() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200)) {
            stub.answerWithHeader("Dynamo-Consistency", "sloppy");
            run(
                    ("bench --mode=strict --w=1 --keys=1 --connections=1 --warm-up=0"
                                    + " --duration=100ms --url="
                                    + stub.uri())
                            .split(" "));
            assertThat(err.toString()).containsOnlyOnce("was sloppy");
        }
    }

    @ParameterizedTest
    @CsvSource({"kill n2, nodes/n2/kill", "split, split"})
    void faultAsksTheDashboardToWait(String action, String route) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200)) {
            assertThat(run(("fault " + action + " --url=" + stub.uri()).split(" "))).isZero();
            assertThat(stub.asked())
                    .singleElement()
                    .asString()
                    .startsWith("POST /control/" + route + " {")
                    .contains("\"wait\":true");
        }
    }

    @Test
    void benchSendsRWithReadsAndWWithWrites() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            run(
                    "bench",
                    "--url=" + stub.uri(),
                    "--r=1",
                    "--w=3",
                    "--workload=F",
                    "--keys=5",
                    "--connections=1",
                    "--warm-up=0",
                    "--duration=500ms");
            assertThat(
                            stub.asked().stream()
                                    .filter(request -> request.contains(" /kv/user"))
                                    .map(request ->
                                            request.replaceFirst(
                                                    "(?s)^(\\w+) /kv/user\\d+(\\S*).*", "$1$2")))
                    .containsOnly("GET?r=1", "PUT?w=3");
        }
    }

    @Test
    void aNodeThatCannotBeReachedIsPassedOverForTheNext() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            assertThat(run("put", "--url=http://127.0.0.1:1," + stub.uri(), "k", "v")).isZero();
        }
        assertThat(run("get", "--url=http://127.0.0.1:1", "k")).isEqualTo(3);
        assertThat(err.toString())
                .contains("no node answered: http://127.0.0.1:1", "name another node with --url.");
    }

    @Test
    void aFailureIsJsonTooWhereJsonIsWanted() {
        assertThat(run("get", "--json", "--url=http://127.0.0.1:1", "k")).isEqualTo(3);
        assertThat(JsonMapper.shared().readTree(out.toString()).at("/problem/detail").asString())
                .startsWith("no node answered: http://127.0.0.1:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"handle @alice", "h2 @@x", "-- @h @", "n -5", "pattern *"})
    void anArgumentIsTextWhateverItBeginsWith(String given) throws IOException {
        String[] words = given.replace("-- ", "").split(" ");
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            assertThat(run(("put --url=" + stub.uri() + " " + given).split(" "))).isZero();
            assertThat(stub.values())
                    .hasSize(1)
                    .hasEntrySatisfying(
                            "/kv?key=" + words[0].replace("@", "%40"),
                            value -> assertThat(value).asString().isEqualTo(words[1]));
        }
    }

    /**
     * The stub is a web server that answers every request with the same status. Its 404 must not be
     * reported as a missing key.
     */
    @ParameterizedTest
    @ValueSource(ints = {200, 404, 502})
    void aServerThatIsNoNodeIsRecognised(int status) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> status)) {
            stub.answerWith("<html>");
            for (String command : List.of("get", "put", "delete")) {
                assertThat(run(command, "--url=" + stub.uri(), "k")).as(command).isEqualTo(3);
            }
            assertThat(err.toString())
                    .contains("(status " + status + ", but this is not a Mini Dynamo node)")
                    .doesNotContain("does not exist");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--token=ключ", "--content-type=text/ключ"})
    void aValueThatIsInvalidInAHeaderIsRefused(String flag) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            assertThat(run("put", "--url=" + stub.uri(), flag, "k", "v")).isEqualTo(2);
        }
        assertThat(err.toString()).contains("use printable ASCII").doesNotContain("\tat ", "ключ");
    }

    @Test
    void anInputThatCannotBeReadIsOneSentence() {
        InputStream before = System.in;
        System.setIn(
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        throw new IOException("Is a directory");
                    }
                });
        try {
            assertThat(run("put", "--url=http://127.0.0.1:1", "k")).isEqualTo(2);
        } finally {
            System.setIn(before);
        }
        assertOneSentence("the standard input cannot be read: Is a directory.");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
    void anAnswerThatCannotBeWrittenIsAFailure() throws IOException {
        PrintStream before = System.out;
        try (KeyValueStub stub = new KeyValueStub(n -> 0);
                PrintStream full = new PrintStream(new FileOutputStream("/dev/full"))) {
            assertThat(run("put", "--url=" + stub.uri(), "k", "v")).isZero();
            System.setOut(full);
            assertThat(run("get", "--url=" + stub.uri(), "k")).isEqualTo(1);
        } finally {
            System.setOut(before);
        }
        assertOneSentence("the standard output could not be written.");
    }

    @Test
    void aHeaderOutsideAsciiIsRefusedInsteadOfChanged() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            String type = "--content-type=text/plain; name=café";
            assertThat(run("put", "--url=" + stub.uri(), type, "k", "v")).isEqualTo(2);
            assertThat(stub.values()).isEmpty();
        }
        assertOneSentence(
                "the given value is not valid in the header Content-Type; use printable ASCII.");
    }

    @Test
    void aScenarioWithoutADashboardSaysSo() {
        assertThat(run("scenario", "--url=http://127.0.0.1:1", "handoff")).isEqualTo(3);
        assertThat(err.toString())
                .contains(
                        "the dashboard did not answer: http://127.0.0.1:1",
                        "Check that the dashboard is running");
    }

    @Test
    void aFailedWriteOfACartPrintsTheContextForItsRetry() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(_ -> 503)) {
            stub.answerWithHeader("Dynamo-Context", "abc");
            assertThat(run("put", "--url=" + stub.uri(), "cart/a", "v")).isEqualTo(1);
        }
        assertThat(err.toString()).contains("run the command again with --context=abc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get k", "put k v", "list", "bench"})
    void aRefusedTokenNamesItsFlag(String command) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(_ -> 401)) {
            assertThat(run((command + " --url=" + stub.uri()).split(" "))).isEqualTo(1);
        }
        assertThat(err.toString())
                .contains("answered 401", "--token, or else DYNAMO_SECRET", "DYNAMO_API_TOKEN");
    }

    @Test
    void aRefusalIsExitStatusOneWithItsReason() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 503)) {
            assertThat(run("put", "--url=" + stub.uri(), "k", "v")).isEqualTo(1);
            assertThat(err.toString()).contains("answered 503");
            assertThat(run("put", "--json", "--url=" + stub.uri(), "k", "v")).isEqualTo(1);
            assertThat(out.toString()).contains("\"status\" : 503");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 413, 414})
    void aWrongRequestIsExitStatusTwo(int status) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> status)) {
            assertThat(run("put", "--url=" + stub.uri(), "--w=abc", "k", "v")).isEqualTo(2);
            assertThat(run("get", "--url=" + stub.uri(), "--r=0", "k")).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 503, 507})
    void anExplanationIsShownWhateverCameOfTheRead(int status) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> status)) {
            stub.answerWith(
                    "{\"outcome\":\"not found\",\"valueBase64\":\"%s\",\"replicas\":[{\"node\":\"n1\"}]}"
                            .formatted("A".repeat(80_000)));
            assertThat(run("get", "--explain", "--url=" + stub.uri(), "k")).isEqualTo(1);
        }
        assertThat(out.toString())
                .contains("outcome: not found", "valueBase64: AAA", "AAA… (80000 characters)")
                .contains("node=n1")
                .doesNotContain("{")
                .hasSizeLessThan(1_000);
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void anExplanationCannotBeWatched() {
        assertThat(run("get", "--explain", "--watch", "k")).isEqualTo(2);
        assertThat(err.toString()).contains("--explain and --watch exclude each other.");
    }

    @Test
    void aNodeThatAnswersAndTakesNoWritesIsNotCalledUp() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200)) {
            stub.answerWith(
                    """
                    {"nodes": [{"id": "n1", "address": "%s"}], "peers": {"peers": []},
                     "notReadyBecause": "", "standing": "USUAL", "problems": [], "nodesFileDifference": "",
                     "hints": {"count": 3}, "antiEntropy": {}, "store": {"log": {"spaceShort": true}}}
                    """
                            .formatted(stub.uri().getAuthority()));
            assertThat(run("status", "--url=" + stub.uri())).isEqualTo(1);
        }
        assertThat(out.toString()).containsPattern("n1 .* disk full +3 +0 +0");
    }

    @Test
    void aNodeThatLacksDataIsCatchingUpButKeepsItsStateInJson() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 200)) {
            stub.answerWith(
"""
{"nodes": [{"id": "n1", "address": "%s"}], "node": "n1", "synchronised": false,
 "notReadyBecause": "", "standing": "USUAL", "problems": [], "nodesFileDifference": "",
 "peers": {"peers": []}, "hints": {"targets": []}, "antiEntropy": {}, "store": {"log": {}}}
"""
                            .formatted(stub.uri().getAuthority()));
            assertThat(run("status", "--url=" + stub.uri())).isZero();
            assertThat(out.toString()).containsPattern("n1 .* catching up +0");
            assertThat(run("status", "--json", "--url=" + stub.uri())).isZero();
        }
        assertThat(out.toString().replaceAll("\\s", ""))
                .contains("\"state\":\"up\"", "\"catchingUp\":{");
    }

    @Test
    void aStatusThatNeedsTheSecretSaysSo() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 401)) {
            assertThat(run("status", "--url=" + stub.uri())).isNotZero();
        }
        assertOneSentence(
                "a node answered 401: the figures require the secret; set DYNAMO_SECRET or"
                        + " --token.");
    }

    @Test
    void aMeasurementEndsWhenTheKeysWillNeverBeStored() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 413)) {
            assertThat(run("bench", "--url=" + stub.uri(), "--keys=50", "--connections=2"))
                    .isEqualTo(1);
            assertOneSentence(
                    "the keys could not be stored: status 413 from "
                            + stub.uri().getAuthority()
                            + ": as the test says.");
        }
    }

    @Test
    void aMeasurementEndsWithTheNodesSentenceIfEveryWriteFails() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(_ -> 503)) {
            stub.answerWith("{\"why\":\"The write needs 3 nodes, but n2 is down.\"}");
            assertThat(
                            run(
                                    "bench",
                                    "--url=" + stub.uri(),
                                    "--w=3",
                                    "--connections=1",
                                    "--timeout=2s"))
                    .isEqualTo(1);
            assertOneSentence(
                    "the keys could not be stored: status 503 from "
                            + stub.uri().getAuthority()
                            + ": The write needs 3 nodes, but n2 is down.");
        }
    }

    @Test
    void aMeasurementWithAWrongRStoresNoKey() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(_ -> 400)) {
            assertThat(run("bench", "--url=" + stub.uri(), "--r=4")).isEqualTo(2);
            assertThat(stub.asked()).containsExactly("GET /kv/bench?r=4");
            assertThat(err.toString()).contains("as the test says");
        }
    }

    @Test
    void aMeasurementWithAWrongWEndsAtItsFirstWrite() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> n == 1 ? 0 : 400)) {
            assertThat(
                            run(
                                    "bench",
                                    "--url=" + stub.uri(),
                                    "--w=4",
                                    "--no-load",
                                    "--workload=W",
                                    "--connections=1"))
                    .isEqualTo(2);
            assertOneSentence(
                    "the requests are invalid: status 400 from "
                            + stub.uri().getAuthority()
                            + ": as the test says.");
        }
    }

    @Test
    void aMeasurementAsksEachRequestForItsMode() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> 0)) {
            assertThat(
                            run(
                                    "bench",
                                    "--url=" + stub.uri(),
                                    "--mode=strict",
                                    "--keys=50",
                                    "--connections=2",
                                    "--warm-up=0",
                                    "--duration=200ms"))
                    .isZero();
            assertThat(stub.values().keySet())
                    .hasSize(50)
                    .allMatch(request -> request.endsWith("?mode=strict"));
        }
        assertThat(out.toString())
                .contains("closed loop, strict")
                .contains(" 0 reads of missing keys");
        assertOneSentence(
                "the keys stay for runs with --no-load; delete them with bench --remove.");
    }

    @ParameterizedTest
    @CsvSource({"200, 0, true", "0, 200, false"})
    void aMeasurementSaysIfItsRateWasStillRising(int earlyMillis, int laterMillis, boolean rising) {
        // A stall of the machine can change the rates of some runs, but not of all.
        await().atMost(Duration.ofMinutes(1))
                .until(() -> isCalledRising(earlyMillis, laterMillis) == rising);
    }

    private boolean isCalledRising(int earlyMillis, int laterMillis) throws IOException {
        int printedBefore = out.toString().length();
        // The first request only checks the address. The next five requests are delayed by
        // earlyMillis; if that delay is long, they take half of the run.
        IntUnaryOperator changingSpeed =
                n -> {
                    LockSupport.parkNanos((n <= 6 ? earlyMillis : laterMillis) * 1_000_000L);
                    return 0;
                };
        try (KeyValueStub stub = new KeyValueStub(changingSpeed)) {
            String flags = "--no-load --workload=W --connections=1 --warm-up=0 --duration=2s";
            assertThat(run(("bench --url=" + stub.uri() + " " + flags).split(" "))).isZero();
        }
        return out.toString().substring(printedBefore).contains("The rate was still rising");
    }

    @Test
    void theKeysOfMeasurementsAreRemovedAndNoOthers() throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> n == 1 ? 200 : 0)) {
            String key = "user00000000000000000017";
            stub.values().put("/kv?key=" + key, new byte[1]);
            stub.values().put("/kv?key=user007", new byte[1]);
            stub.answerWith(
                    "{\"keys\":[{\"keyEncoded\":\"%s\"},{\"keyEncoded\":\"user007\"}]}"
                            .formatted(key));
            assertThat(run("bench", "--remove", "--url=" + stub.uri())).isZero();
            assertThat(stub.values()).containsOnlyKeys("/kv?key=user007");
        }
    }

    @Test
    void aMeasurementPrintsItsRatesAndRatios() throws IOException {
        try (KeyValueStub ours = new KeyValueStub(n -> 0);
                KeyValueStub peer = new KeyValueStub(n -> 0)) {
            assertThat(
                            run(
                                    "bench",
                                    "--url=" + ours.uri(),
                                    "--peer=" + peer.uri(),
                                    "--runs=1",
                                    "--keys=50",
                                    "--connections=2",
                                    "--warm-up=0",
                                    "--duration=200ms"))
                    .isZero();
        }
        assertThat(out.toString()).contains("ours / peer: throughput ").contains("0 errors");
    }
}
