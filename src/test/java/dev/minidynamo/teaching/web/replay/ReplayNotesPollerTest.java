package dev.minidynamo.teaching.web.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import com.sun.net.httpserver.HttpServer;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.node.ReplayNotesJson;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;

import org.junit.jupiter.api.Test;
import org.springframework.scheduling.TaskScheduler;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

class ReplayNotesPollerTest {
    @Test
    void oneReadFetchesAllPagesOfANode() throws IOException {
        Note large =
                new Note.Asked(
                        1, Key.of(new byte[1]), Note.Operation.WRITE, "x".repeat(100_000), false);
        List<ReplayNotePage.Entry> notes =
                LongStream.rangeClosed(1, 25)
                        .mapToObj(i -> new ReplayNotePage.Entry(i, i, large))
                        .toList();
        byte[] first = ReplayNotesJson.write(new ReplayNotePage(7, 100, notes));
        assertThat(ReplayNotesJson.read(first).entries()).hasSizeLessThan(notes.size() / 2);
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext(
                "/notes",
                exchange -> {
                    int after =
                            Integer.parseInt(
                                    exchange.getRequestURI()
                                            .getQuery()
                                            .replaceFirst(".*after=", ""));
                    byte[] page =
                            ReplayNotesJson.write(
                                    new ReplayNotePage(7, 100, notes.subList(after, notes.size())));
                    exchange.sendResponseHeaders(200, page.length);
                    exchange.getResponseBody().write(page);
                    exchange.close();
                });
        node.start();
        String address = "127.0.0.1:" + node.getAddress().getPort();
        ClusterConfig.Member n1 = new ClusterConfig.Member(new NodeId("n1"), address, "", null);
        NodeClient http = new NodeClient(null, null, null);
        ReplayNotesPoller poller =
                new ReplayNotesPoller(
                        ProcessSupervisor.ofAgents(
                                new ClusterConfig("demo", List.of(n1), 8, 1, 1, 1), http),
                        http,
                        mock(TaskScheduler.class));
        try {
            // The first request of a client can take longer than the poller waits.
            var _ =
                    http.send(
                            "GET",
                            address,
                            "/notes?after=25",
                            null,
                            Map.of(),
                            Duration.ofSeconds(20));

            poller.readAll();

            assertThat(poller.collected().processes().getFirst().entries().size()).isEqualTo(25);
        } finally {
            poller.close();
            node.stop(0);
        }
    }
}
