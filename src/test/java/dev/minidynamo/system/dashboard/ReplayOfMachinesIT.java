package dev.minidynamo.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.ReplayReader;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.json.JsonMapper;

import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Replays of five nodes as they run on several machines: their clocks differ, and the dashboard has
 * not started them, so it learns of their end only from their silence.
 */
class ReplayOfMachinesIT {

    /**
     * The margin for errors in the times of a replay. The dashboard corrects each node's clock, but
     * the correction can be wrong by the time that a message takes.
     */
    private static final long CLOCK_ERROR_MILLIS = 1_000;

    private static RealCluster cluster;
    private RunningProgram dashboard;

    /** The time at which the test began; its replay begins shortly before. */
    private long began;

    @BeforeAll
    static void start() {
        cluster = RealCluster.hosted(5).clockOff("n2", -3).clockOff("n3", -60).start();
    }

    /**
     * Starts a new dashboard for each test, because one that has seen a sixth node would include it
     * in the replays of later tests.
     */
    @BeforeEach
    void begin() {
        List<String> arguments =
                List.of(
                        "console",
                        "--config=" + cluster.folder().resolve("nodes.json"),
                        "--listen=" + URI.create(cluster.dashboardUrl()).getAuthority());
        dashboard = HostedProgram.start(arguments, cluster.folder().resolve("console.log"));
        awaitShown("5 of 5 nodes up");
        began = System.currentTimeMillis();
    }

    @AfterEach
    void endDashboard() {
        dashboard.terminate();
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    private static void awaitShown(String text) {
        String url = cluster.dashboardUrl() + "/events/state?page=live";
        cluster.await(
                "the dashboard shows " + text,
                () -> {
                    try {
                        return cluster.send("GET", url, null).body().contains(text);
                    } catch (UncheckedIOException notYet) {
                        return false;
                    }
                });
    }

    private static void control(String action) {
        String url = cluster.dashboardUrl();
        assertThat(cluster.send("POST", url + "/control/" + action, "", "Origin", url).statusCode())
                .isLessThan(400);
    }

    /** Returns a key of which this node stores a copy. */
    private static String keyOf(String node, String prefix) {
        return IntStream.range(0, 100)
                .mapToObj(i -> prefix + i)
                .filter(key -> owners(key).contains(node))
                .findFirst()
                .orElseThrow();
    }

    private static String owners(String key) {
        String place =
                cluster.send("GET", cluster.url("n1") + "/debug/explain/" + key, null).body();
        return JsonMapper.shared().readTree(place).findPath("primaries").toString();
    }

    private static void write(String node, String key, String value) {
        var answer = cluster.send("PUT", cluster.url(node) + "/kv/" + key, value);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
    }

    /** A write is acknowledged by two owners, which can be before the fallback has its hint. */
    private static void awaitHintFor(String owner) {
        List<String> others = cluster.ids().stream().filter(id -> !id.equals(owner)).toList();
        cluster.await("a hint is kept", () -> cluster.metric("dynamo_hints", others) > 0);
    }

    private static void awaitHints() {
        cluster.await("all hints are delivered", () -> cluster.metric("dynamo_hints") == 0);
    }

    private String replay(String key) {
        long from = began - CLOCK_ERROR_MILLIS;
        return String.join("\n", ReplayReader.steps(cluster, "?key=" + key + "&from=" + from));
    }

    @Test
    void writesThroughNodesWithWrongClocksAreInTheirRealOrder() {
        List<String> through = List.of("n3", "n2", "n1", "n3", "n2");
        for (int i = 0; i < through.size(); i++) {
            write(through.get(i), "turn", "v" + i);
        }
        assertThat(replay("turn"))
                .containsSubsequence(
                        "A client writes turn = v0 through n3.",
                        "A client writes turn = v1 through n2.",
                        "A client writes turn = v2 through n1.",
                        "A client writes turn = v3 through n3.",
                        "A client writes turn = v4 through n2.");
    }

    @Test
    void aNodeThatIsKilledGetsItsHintFromTheNodeThatStoodIn() {
        String key = keyOf("n2", "lunch");
        write("n1", key, "soup");
        cluster.kill("n2");
        cluster.awaitDown("n1", "n2");
        write("n1", key, "pizza");
        awaitHintFor("n2");
        awaitShown("4 of 5 nodes up");
        cluster.restart("n2");
        awaitShown("5 of 5 nodes up");
        assertThat(replay(key))
                .containsSubsequence(
                        "A client writes " + key + " = soup through n1.",
                        "n2 no longer answers.",
                        "A client writes " + key + " = pizza through n1.",
                        "n2 has not stored " + key + " = pizza",
                        "n2 answers again.",
                        "delivers its hint to n2");
    }

    @Test
    void aNodeThatIsPausedGetsItsHintLater() {
        String key = keyOf("n3", "tea");
        write("n1", key, "black");
        cluster.pause("n3");
        cluster.awaitDown("n1", "n3");
        write("n1", key, "green");
        awaitHintFor("n3");
        cluster.resume("n3");
        awaitHints();
        assertThat(replay(key))
                .containsSubsequence(
                        "gets no answer from n3 and considers it down.",
                        "A client writes " + key + " = green through n1.",
                        "keeps it as a hint for n3.",
                        "delivers its hint to n3")
                .doesNotContainPattern("green through n1. This is stored on [^.]*n3");
    }

    @Test
    void aCartKeepsTheWritesOfBothSidesOfASplit() {
        control("split");
        cluster.awaitDown("n1", "n5");
        cluster.awaitDown("n5", "n1");
        write("n1", "cart/ann", "milk");
        write("n5", "cart/ann", "bread");
        control("heal");
        awaitHints();
        awaitShown("5 of 5 nodes up");
        cluster.send("GET", cluster.url("n4") + "/kv/cart/ann?r=3", null);
        assertThat(replay("cart/ann"))
                .containsSubsequence(
                        "The network is split: n1 and n2 cannot reach n3, n4 and n5.",
                        "A client writes cart/ann = milk through n1. This is stored on n2, and as a"
                                + " hint on n1.",
                        "A client writes cart/ann = bread through n5. This is stored on n4 and n5",
                        "All links work again.",
                        "delivers its hint to",
                        "n4 answers: cart/ann is milk + bread.");
    }

    @Test
    void aNodeJoinsAndLeaves() {
        write("n1", "guest", "welcome");
        cluster.join("n6");
        awaitShown("6 of 6 nodes up");
        assertThat(cluster.get("n6", "guest")).isEqualTo("welcome");
        cluster.leave("n6", "n1");
        cluster.awaitGone("n6");
        awaitShown("5 of 5 nodes up");
        assertThat(replay("guest"))
                .containsSubsequence(
                        "A client writes guest = welcome through n1. This is stored on n",
                        "n6 joins the ring.",
                        "A client reads guest through n6. n6 answers: guest is welcome.",
                        "n6 is leaving the ring, and hands over its copies.",
                        "n6 is no longer on the ring.");
    }
}
