package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads that wait, at real nodes, through the dashboard's port, and with the commands. */
class WaitingIT {

    private static final String WAITING = "dynamo_waiting_requests";

    @Test
    void theDashboardHoldsAReadForItsWholeWaitAndPassesAChangeOn() {
        try (RealCluster cluster = RealCluster.hosted(3).startWithDashboard()) {
            assertThat(cluster.put("n1", "chat/1?w=3", "Hello")).isEqualTo(204);
            String list = "/kv?prefix=chat/&values=true";
            String etag =
                    cluster.send("GET", cluster.url("n2") + list, null)
                            .headers()
                            .firstValue("ETag")
                            .orElseThrow();
            String url = cluster.dashboardUrl() + list;

            // This wait is longer than the time for which the dashboard usually tolerates a silent
            // node.
            long began = System.nanoTime();
            HttpResponse<String> unchanged =
                    cluster.send("GET", url + "&timeout=1000&wait=4", null, "If-None-Match", etag);
            assertThat(unchanged.statusCode()).isEqualTo(304);
            assertThat(unchanged.headers().firstValue("Content-Length")).isEmpty();
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(3));

            cluster.await("nobody waits", () -> cluster.metric(WAITING) == 0);
            CompletableFuture<HttpResponse<String>> waiting =
                    CompletableFuture.supplyAsync(
                            () ->
                                    cluster.send(
                                            "GET", url + "&wait=60", null, "If-None-Match", etag),
                            Thread::startVirtualThread);
            cluster.await("a client waits", () -> cluster.metric(WAITING) == 1);
            cluster.put("n1", "chat/2", "again");
            assertThat(waiting.join().body()).contains("Hello", "again");

            aRequestLeavesAPausedNode(cluster);
        }
    }

    /**
     * The request must move because the node is paused: its timeout alone would keep it there for
     * two minutes.
     */
    private static void aRequestLeavesAPausedNode(RealCluster cluster) {
        cluster.await("nobody waits", () -> cluster.metric(WAITING) == 0);
        String url = cluster.dashboardUrl() + "/kv/lamp?wait=60&timeout=60000";
        CompletableFuture<HttpResponse<String>> waiting =
                CompletableFuture.supplyAsync(
                        () -> cluster.send("GET", url, null), Thread::startVirtualThread);
        cluster.await("a client waits", () -> cluster.metric(WAITING) >= 1);
        String holder =
                cluster.ids().stream()
                        .filter(id -> cluster.metric(WAITING, List.of(id)) == 1)
                        .findFirst()
                        .orElseThrow();

        cluster.pause(holder);
        String writer = holder.equals("n2") ? "n3" : "n2";
        cluster.await("the write succeeds", () -> cluster.put(writer, "lamp", "on") == 204);

        assertThat(waiting).succeedsWithin(Duration.ofSeconds(45));
        assertThat(waiting.join().body()).isEqualTo("on");
        cluster.resume(holder);
    }

    @Test
    void theCommandsPrintEachStateAndOutliveTheirNode() throws IOException {
        try (RealCluster cluster = RealCluster.hosted(3).start()) {
            String urls = "--url=" + cluster.url("n1") + "," + cluster.url("n2");
            List<RealProcess> commands =
                    List.of(
                            watch(cluster, "get", "chat/1", "--watch", urls),
                            watch(cluster, "list", "--prefix=chat/", "--watch", urls));
            try {
                cluster.await("both wait", () -> cluster.metric(WAITING, List.of("n1")) == 2);
                cluster.put("n3", "chat/1?w=3", "Hello");
                awaitLine(cluster, "get", "Hello");
                awaitLine(cluster, "list", "chat/1");

                cluster.kill("n1");
                cluster.put("n3", "chat/1", "again");
                cluster.put("n3", "chat/2", "more");
                awaitLine(cluster, "get", "again");
                awaitLine(cluster, "list", "chat/2");

                assertThat(
                                cluster.log("get")
                                        .lines()
                                        .filter(line -> !line.startsWith("mini-dynamo: ")))
                        .containsExactly("Hello", "again");
                assertThat(cluster.log("get")).contains("does not exist");
            } finally {
                commands.forEach(RealProcess::terminate);
            }
            aScriptReadsOneLineOfJsonAndEnds(cluster, urls);
        }
    }

    /**
     * The key does not change again, so the command must notice the closed pipe without writing to
     * it.
     */
    private static void aScriptReadsOneLineOfJsonAndEnds(RealCluster cluster, String urls)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(RealProcess.java()));
        command.addAll(ClusterPlan.JVM_FLAGS);
        command.addAll(RealProcess.unpacked());
        command.addAll(List.of("get", "chat/2", "--watch", "--json", urls));
        Process watch = RealProcess.builder(command).redirectError(Redirect.DISCARD).start();
        try {
            try (BufferedReader pipe = watch.inputReader()) {
                assertThat(pipe.readLine()).startsWith("{\"found\":true,").endsWith("}");
            }
            if (OS.LINUX.isCurrentOs()) {
                cluster.await("the command ends", () -> !watch.isAlive());
                assertThat(watch.exitValue()).isEqualTo(1);
            }
        } finally {
            watch.destroy();
        }
    }

    private static RealProcess watch(RealCluster cluster, String... arguments) {
        return RealProcess.startFast(
                ClusterPlan.JVM_FLAGS,
                List.of(arguments),
                Map.of(),
                cluster.folder().resolve(arguments[0] + ".log"));
    }

    private static void awaitLine(RealCluster cluster, String command, String line) {
        cluster.await(
                command + " prints " + line,
                () -> cluster.log(command).lines().anyMatch(line::equals));
    }
}
