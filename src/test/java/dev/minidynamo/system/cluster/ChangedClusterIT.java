package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.MembersReport;
import dev.minidynamo.app.members.NodeDataFolders;
import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.StoreFiller;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;
import dev.minidynamo.system.support.TestRequests;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cluster of one command can still be configured after a node has joined and left. */
class ChangedClusterIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final RealFolder folder = RealFolder.create();
    private final TestRequests requests = new TestRequests(null);
    private final int port =
            Stream.generate(() -> RealFolder.freePorts(1).getFirst())
                    .filter(first -> IntStream.range(first, first + 4).allMatch(RealFolder::isFree))
                    .findFirst()
                    .orElseThrow();
    private RunningProgram program;
    private int starts;

    @AfterEach
    void stop() throws IOException {
        program.terminate();
        requests.close();
        folder.remove();
    }

    private void start(String... flags) {
        if (program != null) {
            program.terminate();
        }
        List<String> arguments = new ArrayList<>(List.of(flags));
        arguments.add("--data-dir=" + folder.path().resolve("data"));
        String log = "start" + ++starts + ".log";
        program = HostedProgram.start(arguments, folder.path().resolve(log));
        await().atMost(PATIENCE)
                .until(() -> folder.read(log).contains("Dashboard: ") || !program.isAlive());
        assertThat(folder.read(log)).contains("Dashboard: ");
    }

    private String url(int node) {
        return "http://127.0.0.1:" + (port + node);
    }

    private void press(String path) {
        await().atMost(PATIENCE).until(() -> isAccepted(url(0) + "/control/" + path));
    }

    /**
     * Requests a join, and returns whether it was accepted. A timeout counts as accepted, because a
     * join can take longer than the request waits, and must not be requested twice.
     */
    private boolean isAccepted(String url) {
        try {
            return requests.send("POST", url, "", "Origin", url(0)).statusCode() == 200;
        } catch (UncheckedIOException e) {
            return e.getCause() instanceof HttpTimeoutException;
        }
    }

    private void awaitRing(Predicate<MembersReport> condition) {
        await().atMost(PATIENCE)
                .ignoreException(UncheckedIOException.class)
                .until(
                        () ->
                                JsonMapping.MAPPER.readValue(
                                        requests.send("GET", url(1) + "/admin/ring", null).body(),
                                        MembersReport.class),
                        ring -> ring.settled() && condition.test(ring));
    }

    private boolean n2HasNotedThatItLeft() {
        return new NodeDataFolders(folder.path().resolve("data")).isFree(new NodeId("n2"));
    }

    @Test
    void theClusterGrowsByTheFlagAndTakesTheSettingsOfAFile() {
        start("--config=none", "--port=" + port, "--nodes=1");
        assertThat(requests.send("PUT", url(1) + "/kv/lunch", "soup").statusCode()).isEqualTo(204);
        press("nodes");
        awaitRing(ring -> ring.nodes().size() == 2);
        // After a removal through this route, nodes.json no longer defines the members. After a
        // removal with the dashboard's button, it would.
        String n2 = url(1) + "/admin/ring/nodes/n2";
        await().atMost(PATIENCE).until(() -> requests.send("DELETE", n2, null).statusCode() == 200);
        awaitRing(ring -> ring.nodes().size() == 1);
        // The name n2 is free for a new node only once n2 has recorded that it has left.
        await().atMost(PATIENCE).until(this::n2HasNotedThatItLeft);

        start("--config=none", "--port=" + port, "--nodes=2");
        awaitRing(ring -> ring.nodes().size() == 2);
        assertThat(folder.read("start2.log"))
                .contains("This start changes the cluster: n2 joins.")
                .contains("At the next start with --nodes=2, N goes from 1 to 2");

        folder.write("nodes.json", new DefaultCluster(2, port).json().replace("cart/", "todo/"));
        start("--config=" + folder.path().resolve("nodes.json"), "--listen=127.0.0.1:" + port);
        awaitRing(ring -> ring.n() == 2 && ring.siblings().equals(List.of("todo/")));
        assertThat(requests.send("GET", url(2) + "/kv/lunch?r=2", null).body()).isEqualTo("soup");
        assertThat(folder.read("start3.log")).contains("The settings of the ring have changed");
    }

    @Test
    void theFileStillAddsANodeAfterTheDashboardHasAddedAndRemovedOne() throws IOException {
        String[] flags = {
            "--config=" + folder.path().resolve("nodes.json"), "--listen=127.0.0.1:" + port
        };
        folder.write("nodes.json", new DefaultCluster(1, port).json());
        start(flags);
        assertThat(requests.send("PUT", url(1) + "/kv/lunch", "soup").statusCode()).isEqualTo(204);
        press("nodes");
        awaitRing(ring -> ring.nodes().size() == 2);
        press("nodes/n2/remove");
        awaitRing(ring -> ring.nodes().size() == 1);
        await().atMost(PATIENCE).until(this::n2HasNotedThatItLeft);

        folder.write("nodes.json", new DefaultCluster(2, port).json());
        start(flags);

        awaitRing(ring -> ring.nodes().size() == 2 && ring.n() == 2);
        assertThat(requests.send("GET", url(2) + "/kv/lunch?r=2", null).body()).isEqualTo("soup");
        assertThat(folder.read("start2.log"))
                .contains("nodes.json changes the cluster: n2 joins, N goes from 1 to 2")
                .contains("The members have changed from [n1] to [n1, n2].")
                .doesNotContain("n2 is stopped", "from [n1, n2] to [n1]");

        aNodeThatMayNotJoinKeepsRunningAndTheStartSaysSo(flags);
    }

    /**
     * n3 may not join, because its folder has a key but no record of which tombstones have been
     * removed.
     */
    private void aNodeThatMayNotJoinKeepsRunningAndTheStartSaysSo(String[] flags)
            throws IOException {
        Path ofN3 = folder.path().resolve("data/n3");
        StoreFiller.fill(ofN3, "demo", "n3", 1, 1);
        Files.delete(ofN3.resolve("kv/horizon"));
        folder.write("nodes.json", new DefaultCluster(3, port).json());

        start(flags);

        assertThat(folder.read("start3.log"))
                .contains("is up: 2 nodes, N=2", "have not made this change yet: n3 joins")
                .contains("n3 holds data of an earlier life")
                .doesNotContain("n3 is stopped");
    }
}
